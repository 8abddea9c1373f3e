// Starts or ends the maintenance of a zone's delegation in its parent zone.

import { mayEdit, query, send, zonePath } from "./api.js";
import { changeDialog, section } from "./controls.js";
import { button, h, news } from "./dom.js";
import { bare } from "./words.js";

/** @import { Zone } from "./api-types.js" */
/** @import { Redraw } from "./controls.js" */

/**
 * Previews the change of the parent zone, and asks for a confirmation.
 * @param {Zone} zone
 * @param {Redraw} again
 */
async function start(zone, again) {
  const path = `${zonePath(zone.origin)}/delegation`;
  /** @type {{ parent: string, removed: string[], added: string[], warnings: string[] }} */
  const { parent, removed, added, warnings } = await send("POST", `${path}?dry_run`);
  const lines = [
    ...removed.map((line) => h("div.minus", `- ${line}`)),
    ...added.map((line) => h("div.plus", `+ ${line}`)),
  ];
  const content = [
    h(
      "p",
      lines.length > 0
        ? `These records of ${bare(parent)} will change:`
        : `${bare(parent)} already has the right records.`,
    ),
    lines.length > 0 && h("div.lines.data", lines),
    news(warnings),
  ];
  changeDialog({ title: `Delegate ${bare(zone.origin)}`, content, verb: "Delegate", again }, () => send("POST", path));
}

/**
 * @param {Zone} zone
 * @param {Redraw} again
 */
function end(zone, again) {
  const content = h(
    "p",
    `The records stay in ${bare(zone.delegated_in)}, but no longer follow this zone. Each rollover of its KSK will
      wait until you replace the DS record.`,
  );
  changeDialog({ title: `Stop managing ${bare(zone.origin)}`, content, verb: "Stop managing", again }, () =>
    send("DELETE", `${zonePath(zone.origin)}/delegation`),
  );
}

/**
 * Returns nothing for a zone whose parent is not in the cluster.
 * @param {Zone} zone
 * @param {Redraw} again
 */
export function delegation(zone, again) {
  const parent = zone.delegated_in || zone.parent;
  if (!parent || zone.overlay) return false;
  const link = h("a", { href: `#/zone${query({ name: parent })}` }, bare(parent));
  return zone.delegated_in
    ? section(
        "Delegation",
        mayEdit() && button("Stop managing", () => end(zone, again)),
        h("p", "The cluster keeps the NS, glue and DS records in ", link, " current."),
      )
    : section(
        "Delegation",
        mayEdit() && button("Delegate", () => start(zone, again)),
        h("p", "The NS, glue and DS records in ", link, " are maintained by hand. The cluster can keep them current."),
      );
}
