// The problems that the zone check finds, in a list beside the tabs of a zone and as hints beside the records.

import { get, mayEdit, query, zonePath } from "./api.js";
import { button, dot, h, put } from "./dom.js";
import { count, problemText, relative, zoneSentence } from "./words.js";
import { CHECKED_RECORDS_MAX } from "./zone-troubles.js";

/**
 * @typedef {{ severity: string, owner: string, type: string, data: string, message: string,
 *   advice: string }} Finding
 * @typedef {{ origin: string, serial: number, records: number }} CheckedZone
 * @typedef {{ owner: string, type: string, data: string, rrset: { entries: { data: string }[] } }} StoredRecord
 */

/**
 * @param {Finding} finding
 * @param {string} zone
 */
const hint = ({ severity, message, advice }, zone) =>
  h(severity === "ERROR" ? "div.hint.problem" : "div.hint", zoneSentence(problemText({ message, advice }), zone));

/** @type {(a: { data?: string }, b: { data?: string }) => boolean} */
export const isSameData = (a, b) => a.data?.toLowerCase() === b.data?.toLowerCase();

/**
 * A finding about a whole RRset, or about a record that the page spells differently, goes to the RRset's first row.
 * @param {{ owner: string, type: string, data: string }} finding
 * @param {StoredRecord} record
 */
export const isAbout = (finding, { owner, type, data, rrset: { entries } }) =>
  finding.owner === owner &&
  finding.type === type &&
  (entries.find((entry) => isSameData(entry, finding)) ?? entries[0]).data === data;

export class Findings {
  element = h("details.findings");
  /** @type {Finding[]} */
  #all = [];
  #origin = "";
  #serial = -1;
  #checks = 0;
  #changed;

  /** @param {() => void} changed redraws the records */
  constructor(changed) {
    this.#changed = changed;
  }

  /** @param {StoredRecord} record */
  hints(record) {
    return this.#all.filter((each) => isAbout(each, record)).map((each) => hint(each, this.#origin));
  }

  /** @param {CheckedZone} zone */
  async show(zone) {
    if (zone.serial === this.#serial) return;
    this.#serial = zone.serial;
    if (zone.records > CHECKED_RECORDS_MAX) this.#draw(zone, [], "Checked only on request");
    else await this.#check(zone, {});
  }

  /**
   * @param {CheckedZone} zone
   * @param {{ external?: true }} options
   */
  async #check(zone, options) {
    const turn = ++this.#checks;
    this.element.classList.add("pending");
    const { findings, more, message } = await get(`${zonePath(zone.origin)}/findings${query(options)}`).catch(
      (error) => error,
    );
    if (turn !== this.#checks) return;
    this.element.classList.remove("pending");
    const scope = options.external ? ", including other servers" : "";
    this.#draw(
      zone,
      findings ?? [],
      message ??
        `${more ? "At least " : ""}${findings.length > 0 ? count(findings.length, "finding") : "No findings"}${scope}`,
    );
  }

  /**
   * @param {CheckedZone} zone
   * @param {Finding[]} findings
   * @param {string} summary
   */
  #draw(zone, findings, summary) {
    const differs = JSON.stringify(findings) !== JSON.stringify(this.#all);
    this.#all = findings;
    this.#origin = zone.origin;
    const items = findings.map((each) =>
      h("div.finding", h("code", `${relative(each.owner, zone.origin)} ${each.type}`), hint(each, zone.origin)),
    );
    const shape = findings.some(({ severity }) => severity === "ERROR") ? "wrong" : "waits";
    this.element.classList.toggle("found", findings.length > 0);
    put(
      this.element,
      h("summary", findings.length > 0 && dot(shape), summary),
      h(
        "div.card",
        items,
        h(
          "div.push",
          button("Check now", () => this.#check(zone, {})),
          mayEdit() && button("Check with other servers", () => this.#check(zone, { external: true })),
        ),
      ),
    );
    if (differs) this.#changed();
  }
}
