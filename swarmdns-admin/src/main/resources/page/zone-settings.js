// The Settings tab of a zone. Each section loads separately, so one failed request does not hide the others.

import { get, isOwner, query, seesAll, zonePath } from "./api.js";
import { button, h, news, update } from "./dom.js";
import { protection } from "./guards.js";
import { newTsigKey } from "./keys.js";
import { zoneSentence } from "./words.js";
import { delegation } from "./zone-delegation.js";
import { grantSections } from "./zone-grants.js";
import { dangerousActions, secondaries } from "./zone-panels.js";
import { privacy } from "./zone-privacy.js";
import { automaticPtr } from "./zone-ptr.js";
import { secondaryServers } from "./zone-secondaries.js";
import { trouble } from "./zone-troubles.js";

/** @import { Zone } from "./api-types.js" */
/** @import { GuardedZone } from "./guards.js" */

/** @param {string} subject */
const failure = (subject) => (/** @type {Error} */ error) =>
  h("p.panel.problem", `The ${subject} could not be loaded: ${error.message}`);

export class ZoneSettings {
  #sections = h("div");
  #serials = h("div");
  #danger = h("div");
  element = h("div", this.#sections, this.#serials, this.#danger);
  #loads = 0;
  #isQuerying = false;

  /**
   * @param {Zone} shown the zone as the view shows it, with its first problem
   * @param {() => Promise<void>} again
   */
  async load(shown, again) {
    const turn = ++this.#loads;
    /** @type {Zone & GuardedZone} */
    const zone = await get(`${zonePath(shown.origin)}/info?warnings`);
    const sections = await Promise.all([
      privacy(zone, again),
      !zone.awaited && protection(zone, again),
      delegation(zone, again),
      automaticPtr(zone, again),
      seesAll() && grantSections(zone, again).catch(failure("grants")),
      seesAll() && secondaryServers(zone, again).catch(failure("secondary servers")),
    ]);
    if (turn !== this.#loads) return;
    const actions = [
      seesAll() && button("Audit log", () => location.assign(`#/audit${query({ zone: zone.origin })}`), "bare"),
      isOwner() && button("New TSIG key", () => newTsigKey(again), "bare"),
    ];
    const note = isOwner()
      ? "Settings take effect without Commit."
      : "Only owners can change grants and secondary servers.";
    update(
      this.#sections,
      news(zone.warnings.map(({ text }) => zoneSentence(text, zone.origin)).filter((text) => text !== trouble(shown))),
      h("div.title.intro", h("p.soft", note), h("div.push", actions)),
      sections,
      !seesAll() && h("p.footnote", "Grants and secondary servers are visible only with access to all zones."),
    );
    update(this.#danger, dangerousActions(zone, again));
    if (!zone.awaited) this.#querySerials(zone.origin);
  }

  /**
   * A silent server delays the reply, so the other sections do not wait for it.
   * @param {string} origin
   */
  async #querySerials(origin) {
    if (this.#isQuerying) return;
    this.#isQuerying = true;
    update(this.#serials, await secondaries(origin).catch(failure("serials of the secondary servers")));
    this.#isQuerying = false;
  }
}
