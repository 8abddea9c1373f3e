// The list of DNS views, with the clients and the zones of each view.

import { convert, get, isOwner, mayEdit, query, send } from "./api.js";
import { changeDialog, none, removeButton } from "./controls.js";
import { button, choice, dialog, field, h, heading, news, sheet, table } from "./dom.js";
import { newZone } from "./new-zone.js";
import { editView, NEW_VIEW } from "./view-form.js";
import { matchSummary } from "./view-matches.js";
import { bare, count, inView } from "./words.js";
import { importZone, openZone } from "./zones.js";

/** @import { View } from "./api-types.js" */
/** @import { Context, Redraw, Values } from "./controls.js" */

/** @param {string} view */
function newOverlay(view) {
  let origin = "";
  const help = "A zone of the default view. The overlay inherits all records that you do not change.";
  const content = field("Base zone", "base", { required: true, placeholder: "example.org", help });
  const again = async () => openZone(origin);
  changeDialog({ title: `New overlay in view ${view}`, content, verb: "Create", again }, async ({ base }) => {
    origin = inView((await convert({ zone: base })).zone, view);
    return send("POST", "changesets", { zones: [{ origin, overlay: true }] });
  });
}

/** @param {string} view */
function addZone(view) {
  const kinds = choice("Kind of zone", "kind", {
    overlay: "Overlay: change some records of a zone",
    empty: "Separate zone, empty",
    imported: "Separate zone, imported",
  });
  dialog(`Add a zone to view ${view}`, kinds, "Next", (/** @type {Values} */ { kind }) => {
    if (kind === "overlay") return newOverlay(view);
    return kind === "empty" ? newZone(undefined, openZone, view) : importZone(view);
  });
}

/**
 * @param {string} name
 * @param {Redraw} again
 */
function deleteView(name, again) {
  const content = h("p", "Its clients will get the zones of the next view that matches them, or of the default view.");
  changeDialog({ title: `Delete view ${name}`, content, verb: "Delete view", again }, () =>
    send("DELETE", `view-definitions/${name}`),
  );
}

/** @param {Context} context */
export async function views({ again }) {
  /** @type {{ view: View, zones: number, warnings: string[] }[]} */
  const all = (await get("view-definitions")).views;
  const names = all.map(({ view }) => view.name);
  const rows = all.map(({ view, zones, warnings }) => [
    view.name,
    [
      matchSummary(view.clients),
      view.local_addresses.length > 0 && h("p.help", `Local addresses: ${matchSummary(view.local_addresses)}`),
      news(warnings),
    ],
    [
      h("a.link", { href: `#/zones${query({ view: view.name })}` }, count(zones, "zone")),
      view.references.length > 0 && h("p.help", `Also serves ${view.references.map(bare).join(", ")}`),
      view.no_inherit && h("p.help", "Does not inherit the zones of the default view"),
    ],
    [
      mayEdit() && button("Add zone", () => addZone(view.name), "bare", `Add zone to ${view.name}`),
      isOwner() && button("Edit", () => editView(view, names, again), "bare", `Edit ${view.name}`),
      isOwner() && removeButton("Delete", view.name, () => deleteView(view.name, again)),
    ],
  ]);
  const create = isOwner() && button("New view", () => editView(NEW_VIEW, names, again), "main");
  const defaultView = ["Default view", "All other clients", h("a.link", { href: "#/zones" }, "All other zones"), false];
  const summary = rows.length > 0 ? "A client is in the first view that matches." : "All clients see the same zones.";
  return [
    h("div.head", heading("Views"), h("p.summary", summary), h("div.push", create)),
    rows.length > 0
      ? sheet(table(["View.name", "Clients", "Zones", ".actions"], [...rows, defaultView], "stacked"))
      : h("div.card", none("A view gives some clients their own answers", "office: 192.168.0.0/16")),
  ];
}
