// The dialog that creates or changes a view.

import { convert, get, query, send } from "./api.js";
import { changeDialog, checkbox, confirmAccess } from "./controls.js";
import { choice, field, h } from "./dom.js";
import { matchSummary, matchText, parseMatches } from "./view-matches.js";
import { bare, items } from "./words.js";

/** @import { View, ViewMatch } from "./api-types.js" */
/** @import { Redraw, Values } from "./controls.js" */

/** @type {View} */
export const NEW_VIEW = { name: "", clients: [], local_addresses: [], no_inherit: false, references: [] };

/**
 * @param {string} label
 * @param {string} name
 * @param {ViewMatch[]} list
 * @param {string} help
 */
function matchField(label, name, list, help) {
  const element = field(label, name, { rows: 4, help }, "textarea");
  element.querySelector("textarea").value = list.map(matchText).join("\n");
  return element;
}

/**
 * @param {View} view
 * @param {string[]} others the names of the other views, in order
 */
function fields(view, others) {
  const places = Object.fromEntries(others.map((name) => [`before ${name}`, `Before ${name}`]));
  if (view.name) places[`after ${others.at(-1)}`] = "Last";
  const syntax = `One per line: "10.0.0.0/8", "key office", or "10.0.0.0/8 key office" to require both. The first
    matching line decides, so list exclusions such as "not 10.1.0.0/16" first.`;
  return [
    !view.name && field("Name", "name", { required: true, placeholder: "office" }),
    matchField("Clients", "clients", view.clients, syntax),
    others.length > 0 && choice("Position", "place", { "": view.name ? "Unchanged" : "Last", ...places }),
    checkbox("Also serve the zones of the default view", { name: "inherit", checked: !view.no_inherit }),
    h(
      "details",
      { open: view.local_addresses.length + view.references.length > 0 },
      h("summary", "More options"),
      field("Also serve these zones of other views", "references", {
        value: view.references.map(bare).join(", "),
        help: "Such as example.org..lab for example.org in the view lab.",
      }),
      matchField("Local addresses", "local", view.local_addresses, "If set, requests must arrive at these addresses."),
    ),
  ];
}

/**
 * @param {View} old
 * @param {Values} values
 */
async function save(old, values) {
  const name = old.name || values.name.trim();
  const references = [];
  for (const zone of items(values.references)) references.push((await convert({ zone })).zone);
  const clients = parseMatches(values.clients);
  const view = { clients, local_addresses: parseMatches(values.local), no_inherit: !values.inherit, references };
  const isConfirmed = await confirmAccess(
    `The view ${name} will serve its zones to: ${matchSummary(clients)}.`,
    view.local_addresses.length > 0 && `Requests must arrive at: ${matchSummary(view.local_addresses)}.`,
    references.length > 0 && `These clients will also see ${references.map(bare).join(", ")}.`,
    view.no_inherit && "These clients will not see the zones of the default view.",
    Boolean(values.place) && `The view will be matched ${values.place}.`,
    old !== NEW_VIEW && `Its clients until now: ${matchSummary(old.clients)}.`,
  );
  if (!isConfirmed) return false;
  const path = `view-definitions/${encodeURIComponent(name)}`;
  if (old !== NEW_VIEW && JSON.stringify(await get(path)) !== JSON.stringify(old))
    throw new Error(`Another user has changed the view ${name}. Reload the page and try again.`);
  const place = values.place ? Object.fromEntries([values.place.split(" ")]) : {};
  return send("PUT", path + query({ ...place, must_be_new: old === NEW_VIEW }), view);
}

/**
 * @param {View} view
 * @param {string[]} names the names of all views, in order
 * @param {Redraw} again
 */
export function editView(view, names, again) {
  const others = names.filter((name) => name !== view.name);
  const title = view === NEW_VIEW ? "New view" : `Edit view ${view.name}`;
  changeDialog({ title, content: fields(view, others), verb: "Continue", again }, (values) => save(view, values));
}
