// The entry point of the page. Shows the view that the URL fragment selects.

import { events, get, listen, me, seesAll, send } from "./api.js";
import { obstacle } from "./banner.js";
import { button, dialog, dot, h, heading, patiently, put, update } from "./dom.js";
import { overview } from "./overview.js";
import { invitation, resume, signIn } from "./sign-in.js";
import { announceSignIn, followOtherTabs, requestSignIn, signOutEverywhere } from "./tabs.js";
import { unicodeName } from "./words.js";

/** Views load on demand, to keep the first view small. */
const VIEWS = new Map(
  Object.entries({
    overview,
    zones: async (context) => (await import("./zones.js")).zones(context),
    swarm: async (context) => (await import("./swarm.js")).swarm(context),
    zone: async (context) => (await import("./zone.js")).zone(context),
    traffic: async (context) => (await import("./traffic.js")).traffic(context),
    views: async (context) => (await import("./views.js")).views(context),
    steering: async (context) => (await import("./steering.js")).steering(context),
    keys: async (context) => (await import("./keys.js")).keys(context),
    backups: async (context) => (await import("./backups.js")).backups(context),
    audit: async (context) => (await import("./audit.js")).audit(context),
    checklist: async () => (await import("./checklist.js")).checklist(),
  }),
);
const PARENT_TABS = { zone: "zones", checklist: "swarm" };
const TABS = {
  overview: "Overview",
  zones: "Zones",
  traffic: "Traffic",
  views: "Views",
  steering: "Steering",
  swarm: "Cluster",
  keys: "Access",
  backups: "Backups",
  audit: "Audit",
};
const main = document.querySelector("main");
const find = document.querySelector(".find input");
const menu = document.querySelector(".menu");
let nodesDown = 0;
const downBadge = () => nodesDown > 0 && [" ", dot("wrong"), h("span", `${nodesDown} down`)];
let shown = new AbortController();

/** @param {string} name the name of the current view */
function showTabs(name) {
  update(
    document.querySelector("nav"),
    (seesAll() ? Object.keys(TABS) : ["overview", "zones", "steering"]).map((tab) =>
      h("a", { href: `#/${tab}`, "aria-current": tab === (PARENT_TABS[name] ?? name) && "page" }, [
        TABS[tab],
        tab === "swarm" && h("span.badge", downBadge()),
      ]),
    ),
  );
}

/**
 * Takes the place of a view that could not be loaded, until the node responds again.
 * @param {Error} error
 * @param {AbortSignal} signal
 */
function failure(error, signal) {
  // The browser does not repeat the failed import of a module, so only a reload helps then.
  const retry = error instanceof TypeError ? () => location.reload() : show;
  events.addEventListener("availability", () => obstacle.isUnknown || retry(), { signal });
  return [heading("This view could not be loaded"), h("p.problem", error.message), button("Try again", retry)];
}

/** Renders the current view. A view receives its parameters, a signal that aborts on leaving, and a redraw function. */
async function show() {
  menu.ariaExpanded = "false";
  const [path, search] = location.hash.slice(2).split("?");
  const name = VIEWS.has(path) ? path : "overview";
  const parameters = Object.fromEntries(new URLSearchParams(search));
  shown.abort();
  shown = new AbortController();
  const { signal } = shown;
  showTabs(name);
  main.ariaBusy = "true";
  const content = await VIEWS.get(name)({ parameters, signal, again: show }).catch((error) => failure(error, signal));
  if (signal.aborted) return;
  // A control with an ID, such as a sort button, keeps the focus when it causes the view to be drawn again.
  const focused = document.activeElement.id;
  put(main, content);
  main.ariaBusy = null;
  document.body.dataset.view = name;
  document.title = `${TABS[name] ?? unicodeName(parameters.name ?? TABS[PARENT_TABS[name]])} · SwarmDNS`;
  if (document.activeElement !== find) {
    find.value = parameters.q ?? "";
    (document.getElementById(focused) ?? main.querySelector("[autofocus]") ?? main.querySelector("h1")).focus();
  }
}

function signOut() {
  const end = () => send("DELETE", "/api/session").finally(signOutEverywhere);
  if (!me.invited_by) return end();
  return dialog("Sign out", h("p", "You will need a new invitation to sign in again."), "Sign out", end);
}

function showAccount() {
  const name = me.purpose === "SESSION" ? me.created_by : me.name;
  put(
    document.querySelector(".account"),
    h("a.soft", { href: "manual/docs/README.md", target: "_blank" }, "Manual"),
    h("span.soft.wide", name),
    button("Sign out", signOut, "bare.soft", `Sign out ${name}`),
  );
}

/** Continues with the credentials of another tab. Does not reload the page, which would discard uncommitted changes. */
async function adoptSignIn() {
  if (!me.name) return isInvitation() || location.reload();
  const user = await get("/api/session").catch(() => me);
  if (user.name === me.name) return;
  Object.assign(me, user);
  showAccount();
  await show();
}

function start() {
  showAccount();
  announceSignIn();
  menu.addEventListener("click", () => {
    menu.ariaExpanded = String(menu.ariaExpanded !== "true");
  });
  find.addEventListener(
    "input",
    patiently(() => {
      location[location.hash.includes("?q=") ? "replace" : "assign"](
        `#/zones?${new URLSearchParams({ q: find.value.trim() })}`,
      );
    }),
  );
  addEventListener("keydown", (event) => {
    if (event.key === "Enter" && event.target === find) main.querySelector("tbody a")?.focus();
    if (event.key === "/" && !event.target.closest("input, textarea, dialog")) {
      event.preventDefault();
      find.select();
    }
  });
  events.addEventListener("swarm", ({ detail }) => {
    nodesDown = detail.status.nodes.filter(({ liveness }) => liveness === "SILENT").length;
    for (const badge of document.querySelectorAll(".top .badge")) update(badge, downBadge());
  });
  document.querySelector("header").hidden = false;
  show();
  listen();
}

const isInvitation = () => location.hash.startsWith("#/invitation/");

addEventListener("hashchange", () =>
  location.hash.startsWith("#/link/") || isInvitation() ? location.reload() : me.name && show(),
);
followOtherTabs(adoptSignIn);

try {
  if (isInvitation()) {
    put(main, invitation());
  } else if (await resume()) {
    start();
  } else {
    requestSignIn();
    put(main, await signIn());
  }
} catch (error) {
  put(main, await signIn(error.message));
}
