// The sign-in view and the sign-in methods: link, invitation, OpenID Connect, client certificate and API key.

import { get, keep, me, secret, send } from "./api.js";
import { button, copyable, field, form, h, heading } from "./dom.js";

const FLOW = "swarmdns-openid";

const base64 = (bytes) =>
  btoa(String.fromCharCode(...bytes)).replace(/[+/=]/g, (odd) => ({ "+": "-", "/": "_" })[odd] ?? "");
const random = () => base64(crypto.getRandomValues(new Uint8Array(32)));
const begin = async (proof) => keep((await send("POST", "/api/session", proof)).secret);

/** Completes a pending sign-in by link or OpenID Connect, and returns whether a user is signed in. */
export async function resume() {
  const link = location.hash.match(/^#\/link\/(\w+)/)?.[1];
  const answer = new URLSearchParams(location.search);
  if (link) {
    history.replaceState(null, "", "#/overview");
    await begin({ link }).catch((error) => {
      if (error.status !== 401) throw error;
      if (!secret()) throw new Error("This sign-in link was already used, or is more than ten minutes old.");
    });
  } else if (answer.has("state")) {
    await returnFromProvider(answer);
  }
  if (secret()) Object.assign(me, await get("/api/session").catch(forget));
  return Boolean(me.name);
}

function forget(error) {
  if (error.status !== 401) throw error;
  keep(null);
  throw new Error("Your session has ended, or the API key is not valid.");
}

async function goToProvider() {
  const { url, client_id, scope } = await get("/api/sign-in/openid");
  const [state, nonce, code_verifier] = [random(), random(), random()];
  const redirect_uri = location.origin + location.pathname;
  sessionStorage.setItem(FLOW, JSON.stringify({ state, nonce, code_verifier, redirect_uri, hash: location.hash }));
  const code_challenge = base64(
    new Uint8Array(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(code_verifier))),
  );
  const asked = new URLSearchParams({
    response_type: "code",
    client_id,
    scope,
    state,
    nonce,
    redirect_uri,
    code_challenge,
    code_challenge_method: "S256",
  });
  location.assign(`${url}${url.includes("?") ? "&" : "?"}${asked}`);
}

async function returnFromProvider(answer) {
  const flow = JSON.parse(sessionStorage.getItem(FLOW));
  sessionStorage.removeItem(FLOW);
  history.replaceState(null, "", location.pathname + (flow?.hash ?? ""));
  if (flow?.state !== answer.get("state")) throw new Error("This sign-in was not started in this tab. Try again.");
  if (answer.has("error"))
    throw new Error(`The OpenID provider reported an error: ${answer.get("error_description") ?? answer.get("error")}`);
  await begin({ ...flow, code: answer.get("code") });
}

const card = (title, ...content) =>
  h("div.narrow", h("img", { src: "logo.svg", width: 36, height: 36, alt: "" }), heading(title), content);

/** Asks before using an invitation, because mail scanners open links, and an invitation works only once. */
export function invitation() {
  const accept = async () => {
    await begin({ link: location.hash.split("/")[2] }).catch((error) => {
      if (error.status !== 401) throw error;
      throw new Error("This invitation was already used, has expired or was revoked. Request a new one.");
    });
    history.replaceState(null, "", "#/overview");
    location.reload();
  };
  return card(
    "You are invited to SwarmDNS",
    h("p", "The invitation works once, so accept it in the browser that you want to use."),
    secret() && h("p", "This browser is already signed in. Accepting the invitation replaces that session."),
    form("more", accept, h("button.main", "Accept invitation")),
    secret() && h("p", h("a", { href: "." }, "Keep the current session")),
  );
}

export async function signIn(problem) {
  const ways = await get("/api/sign-in");
  const byKey = ({ key }) => {
    if (!/^\w+$/.test(key.trim())) throw new Error("An API key starts with swk and has only letters and digits.");
    keep(key.trim(), sessionStorage);
    location.reload();
  };
  return card(
    "Sign in to SwarmDNS",
    h("p.problem", { role: "alert" }, problem),
    ways.openid && h("p", button("Sign in with OpenID Connect", goToProvider, "main")),
    ways.certificate &&
      h(
        "p",
        button("Sign in with your certificate", () => begin({}).then(() => location.reload())),
      ),
    h("p.more", "Ask a colleague for an invitation, or run this command to get a sign-in link:"),
    copyable("swarmctl web"),
    form(
      "more",
      byKey,
      field("Or an API key", "key", { type: "password", required: true }),
      h(ways.openid ? "button" : "button.main", "Sign in"),
    ),
  );
}
