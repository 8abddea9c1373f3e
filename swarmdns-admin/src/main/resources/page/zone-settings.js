// The view of a zone's settings. Each section loads separately, so one failed request does not hide the others.

import { get, isOwner, query, seesAll, zonePath } from "./api.js";
import { button, h, heading, news, zoneName } from "./dom.js";
import { newTsigKey } from "./keys.js";
import { zoneSentence } from "./words.js";
import { delegation } from "./zone-delegation.js";
import { grantSections } from "./zone-grants.js";
import { signingKeys } from "./zone-keys.js";
import { privacy } from "./zone-privacy.js";
import { automaticPtr } from "./zone-ptr.js";
import { secondaryServers } from "./zone-secondaries.js";

/** @import { Zone } from "./api-types.js" */
/** @import { Context } from "./controls.js" */

/** @param {string} subject */
const failure = (subject) => (/** @type {Error} */ error) =>
  h("p.panel.problem", `The ${subject} could not be loaded: ${error.message}`);

/** @param {Context} context */
export async function zoneSettings({ parameters, again }) {
  /** @type {Zone} */
  const zone = await get(`${zonePath(parameters.name)}/info?warnings`);
  const sections = await Promise.all([
    privacy(zone, again),
    seesAll() && grantSections(zone, again).catch(failure("grants")),
    seesAll() && secondaryServers(zone, again).catch(failure("secondary servers")),
    automaticPtr(zone, again),
    delegation(zone, again),
    signingKeys(zone, again).catch(failure("DNSSEC keys")),
  ]);
  const actions = [
    button("Records", () => location.assign(`#/zone${query({ name: zone.origin })}`)),
    seesAll() && button("Audit log", () => location.assign(`#/audit${query({ zone: zone.origin })}`)),
    isOwner() && button("New TSIG key", () => newTsigKey(again)),
  ];
  return [
    h("div.head", heading("Settings of ", zoneName(zone)), h("div.push", actions)),
    news(zone.warnings.map(({ text }) => zoneSentence(text, zone.origin))),
    sections,
    !isOwner() && h("p.soft.more", "Only owners can change grants, secondary servers and DNSSEC keys."),
    !seesAll() && h("p.soft", "Grants and secondary servers are visible only with access to all zones."),
  ];
}
