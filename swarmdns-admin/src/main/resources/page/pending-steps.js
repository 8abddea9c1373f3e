// The steps that wait for a person. They do no harm at present, so they are listed apart from the problems.

import { query } from "./api.js";
import { dot, h, zoneName } from "./dom.js";
import { count, sentence } from "./words.js";

/** @import { PendingEntry, Zone } from "./api-types.js" */

const NAMED_ZONES_MAX = 3;

/**
 * Groups zones by their steps, for a user who cannot read the summary in the cluster's status.
 * @param {Zone[]} zones
 * @returns {PendingEntry[]}
 */
export function pendingOf(zones) {
  /** @type {Map<string, PendingEntry>} */
  const entries = new Map();
  for (const { origin, pending } of zones) {
    for (const { code, title } of pending) {
      const entry = entries.get(code) ?? { code, title, zone_count: 0, first_zones: [] };
      if (entry.zone_count++ < NAMED_ZONES_MAX) entry.first_zones.push(origin);
      entries.set(code, entry);
    }
  }
  return [...entries.values()];
}

/** @param {string} origin */
const zoneLink = (origin) =>
  h("a.link", { href: `#/zone${query({ name: origin, tab: "dnssec" })}` }, zoneName({ origin }));

/**
 * @param {PendingEntry[]} entries
 * @param {string} [qualifier] precedes the counts if they are incomplete
 */
export function pendingList(entries, qualifier = "") {
  const row = (/** @type {PendingEntry} */ { title, zone_count, first_zones }) => {
    const more = zone_count - first_zones.length;
    const zones = first_zones.map((origin, i) => [i > 0 && ", ", zoneLink(origin)]);
    const others = h("a.link", { href: "#/zones?only=pending" }, `${qualifier}${count(more, "more zone")}`);
    return h(
      "li",
      dot("unknown"),
      h("div", h("b", sentence(title)), h("p.help", zones, more > 0 && [" and ", others])),
    );
  };
  return h("ul.items", entries.map(row));
}
