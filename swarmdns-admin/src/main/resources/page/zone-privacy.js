// Makes a zone private or public.

import { mayEdit, send, zonePath } from "./api.js";
import { changeDialog, section } from "./controls.js";
import { button, h } from "./dom.js";
import { bare, splitZone } from "./words.js";

/** @import { Zone } from "./api-types.js" */
/** @import { Redraw } from "./controls.js" */

/**
 * @param {Zone} zone
 * @param {Redraw} again
 */
export function privacy(zone, again) {
  const { view } = splitZone(zone.origin);
  const everyone = view ? `Every client of the view ${view}` : "Everyone";
  const target = zone.private ? "public" : "private";
  const consequences = zone.private
    ? `${everyone} will be able to query all records. Grants, secondary servers, catalogs and API keys for enclosing
      zones will also apply. Copies that others make cannot be recalled.`
    : `Clients without a query grant will be answered as if the zone did not exist. Grants and secondary servers will
      apply only if they name this zone or include private zones. The zone's automatic PTR records in public reverse
      zones will be removed.`;
  const change = async () => {
    const { warnings, secondaries } = await send("POST", `${zonePath(zone.origin)}/make-${target}`);
    const copies = `These secondary servers may still serve a copy; remove the zone there: ${secondaries.join(", ")}`;
    return { warnings, advice: secondaries.length > 0 ? copies : "" };
  };
  const verb = `Make ${target}`;
  const open = () =>
    changeDialog({ title: `${verb}: ${bare(zone.origin)}`, content: h("p", consequences), verb, again }, change);
  return section(
    "Privacy",
    mayEdit() && button(verb, open),
    h("p", `${zone.private ? "Only clients with a query grant" : everyone} can query this zone.`),
  );
}
