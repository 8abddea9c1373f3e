// Decides whether a grant or a secondary server applies to a zone, with the rules of the node's ZoneSelection.

import { splitZone } from "./words.js";

/**
 * @param {{ zones: string[], include_private: boolean, exception?: boolean }} selection
 * @param {{ origin: string, private: boolean }} zone
 */
export function covers({ zones, include_private, exception }, zone) {
  const { origin, view } = splitZone(zone.origin);
  if (zone.private && !include_private && !exception) return origin !== "." && zones.includes(zone.origin);
  return (zones.length > 0 ? zones : ["."])
    .map(splitZone)
    .some((listed) => listed.view === view && (listed.origin === "." || `.${origin}`.endsWith(`.${listed.origin}`)));
}
