// Selects the forward zones from which a reverse zone derives its PTR records.

import { convert, get, mayEdit, send, zonePath } from "./api.js";
import { changeDialog, confirmAccess, section } from "./controls.js";
import { button, field, h, news } from "./dom.js";
import { bare, items, problemText, splitZone, warnings } from "./words.js";

/** @import { Zone } from "./api-types.js" */
/** @import { Redraw, Values } from "./controls.js" */

const TITLE = "Automatic PTR records";

/** @param {string[]} zones */
const list = (zones) => zones.map(bare).join(", ");

/**
 * @param {Zone} zone
 * @param {Values} values
 */
async function save(zone, { sources, network }) {
  const zones = [];
  for (const typed of items(sources)) zones.push((await convert({ zone: typed })).zone);
  const added = zones.filter((each) => !zone.ptr_sources.includes(each));
  // The cluster accepts a missing zone, because a followed zone can be deleted. These requests detect a typing error.
  await Promise.all(added.map((each) => get(`${zonePath(each)}/info`)));
  const ptr_sources = { zones, network: zones.length > 0 ? network.trim() : "" };
  const changeset = { zones: [{ origin: zone.origin, operations: { operations: [{ ptr_sources }] } }] };
  const [plan] = await send("POST", "changesets?dry_run", changeset);
  const consequence = `Every client of this reverse zone will be able to discover the host names of ${list(added)}.`;
  if (added.length > 0 && !(await confirmAccess(consequence))) return false;
  const reply = await send("POST", "changesets", changeset);
  return { warnings: [...new Set([...(plan ? warnings(plan.summary) : []), ...reply.warnings.map(problemText)])] };
}

/**
 * @param {Zone} zone
 * @param {Redraw} again
 */
export function automaticPtr(zone, again) {
  if (!/(^|\.)(in-addr|ip6)\.arpa\.$/.test(splitZone(zone.origin).origin)) return false;
  const open = () => {
    const content = [
      field("Forward zones", "sources", {
        value: list(zone.ptr_sources),
        help: "Such as example.org, example.net. Leave empty to remove all automatic PTR records.",
      }),
      field("Network (optional)", "network", {
        value: zone.ptr_network,
        help: "Only for a classless zone (RFC 2317) without a range in its name, such as 192.0.2.128/26.",
      }),
    ];
    changeDialog({ title: TITLE, content, verb: "Save", again }, (values) => save(zone, values));
  };
  const isEligible = zone.primaries.length === 0 && !zone.follows_node && !zone.overlay;
  return section(
    TITLE,
    mayEdit() && isEligible && button("Choose zones", open),
    zone.ptr_sources.length > 0
      ? h("p", `PTR records follow the addresses in ${list(zone.ptr_sources)}. The list of records omits them.`)
      : h("p.soft", isEligible ? "Off." : "Not available for secondary zones, overlays and zones that follow a file."),
    news(zone.ptr_withheld.map((each) => `${bare(each)} has become private, so it yields no PTR records here.`)),
  );
}
