// Keeps all tabs of the browser signed in as the same user. A session is in localStorage, which tabs share. An API key
// may never expire, so it is kept in sessionStorage, and passed from tab to tab.

import { keep, me, SECRET } from "./api.js";

const channel = new BroadcastChannel("swarmdns-tabs");

export const announceSignIn = () => channel.postMessage({ type: "signed-in", key: sessionStorage.getItem(SECRET) });

export const requestSignIn = () => channel.postMessage({ type: "request" });

export function signOutEverywhere() {
  keep(null);
  sessionStorage.clear();
  channel.postMessage({ type: "signed-out" });
  location.reload();
}

/** @param signedIn called when another tab has signed in, possibly as another user */
export function followOtherTabs(signedIn) {
  channel.onmessage = ({ data: { type, key } }) => {
    if (type === "request") return me.name && announceSignIn();
    if (key) sessionStorage.setItem(SECRET, key);
    else sessionStorage.removeItem(SECRET);
    return type === "signed-in" ? signedIn() : location.reload();
  };
}
