// Describes a change of a zone in one line, such as "www A 192.0.2.80 → 192.0.2.99".

import { get, query, zonePath } from "./api.js";
import { h } from "./dom.js";
import { count, localTimes, relative, unicodeName } from "./words.js";

/**
 * @typedef {{ kind: string, sign: string, owner: string, type: string, data: string }} DiffEntry
 * @typedef {{ lines: string[], summary: { entries: DiffEntry[] } }} Plan
 * @typedef {{ serial: number, serial_before: number, time_millis: string, request_id: string, comment: string,
 *   created: boolean, deleted: boolean, whole_zone: boolean, rrsets_changed: number,
 *   rrsets_authored?: number }} HistoryEntry
 */

/** A history entry that changes at most this many RRsets is described in detail; a larger one shows only a count. */
const DETAILED_RRSETS_MAX = 8;

const DATA_CHARACTERS_MAX = 60;

/**
 * Omits the SOA record if only its serial has changed.
 * @template {Partial<DiffEntry> & { ttl_seconds?: number }} T
 * @param {T[]} entries
 */
function withoutSerial(entries) {
  const soa = entries.filter(({ kind, type }) => kind === "RECORD" && type === "SOA");
  const rest = new Set(soa.map(({ ttl_seconds, data = "" }) => `${ttl_seconds} ${data.split(" ").toSpliced(2, 1)}`));
  return soa.length === 2 && rest.size === 1 ? entries.filter((entry) => !soa.includes(entry)) : entries;
}

/**
 * Returns the diff lines of a plan, each with the fields of its entry if it has one.
 * @param {Plan} plan
 */
export const linesOf = ({ lines, summary }) =>
  withoutSerial(
    lines.map((line, i) => ({ ...summary.entries[i], text: line.replace(/ +(\d+) +IN (\S+) +/, " $1 $2 ") })),
  );

/** @type {Map<string, Promise<Plan[]>>} */
const differences = new Map();

/**
 * @param {string} origin
 * @param {HistoryEntry} entry
 * @returns {Promise<Plan>}
 */
export function differenceOf(origin, { serial, request_id }) {
  const id = `${origin} ${serial} ${request_id}`;
  const plans = differences.get(id) ?? get(`${zonePath(origin)}/diff?to_serial=${serial}`);
  differences.set(id, plans);
  return plans.then(
    ([plan]) => plan,
    (error) => {
      differences.delete(id);
      throw error;
    },
  );
}

/**
 * A change of privacy keeps the serial, so a diff of that serial would refer to an earlier change.
 * @param {HistoryEntry} entry
 */
export const keepsSerial = (entry) => entry.serial === entry.serial_before;

/**
 * Returns nothing if the entries contain no records.
 * @param {string} origin
 * @param {DiffEntry[]} entries
 */
export function describeRecords(origin, entries) {
  const records = withoutSerial(entries).filter(({ kind }) => kind === "RECORD");
  const sets = [...new Set(records.map(({ owner, type }) => `${unicodeName(relative(owner, origin))} ${type}`))];
  if (sets.length === 0) return undefined;
  const [gone, added] = ["-", "+"].map((sign) =>
    records
      .filter((each) => each.sign === sign)
      .map((each) => each.data)
      .join(", "),
  );
  const isShort = sets.length === 1 && gone !== added && gone.length + added.length < DATA_CHARACTERS_MAX;
  if (isShort && gone && added) return h("code", `${sets[0]} ${gone} → ${added}`);
  const verb = (!gone && "added") || (!added && "removed") || "changed";
  return [h("code", sets.join(", ")), ` ${verb}`, isShort && [": ", h("code", gone || added)]];
}

/**
 * @param {string} origin
 * @param {HistoryEntry} entry
 */
export async function describeChange(origin, entry) {
  if (entry.deleted) return "deleted";
  if (entry.whole_zone) return entry.created ? "created" : "whole zone replaced";
  if (keepsSerial(entry)) return "changed without a new serial";
  // An entry from an older release has only the total, which includes the SOA record.
  const authored = entry.rrsets_authored ?? entry.rrsets_changed - 1;
  const plan = authored <= DETAILED_RRSETS_MAX && (await differenceOf(origin, entry).catch(() => undefined));
  const entries = plan ? plan.summary.entries : [];
  if (entries.length === 0) return `${count(authored, "RRset")} changed`;
  const records = describeRecords(origin, entries);
  if (records) return records;
  if (entries.some(({ kind }) => kind === "PTR_SOURCE")) return "automatic PTR records configured";
  const hasNotes = withoutSerial(entries).length > 0 && !entry.comment.startsWith("timed change ");
  return hasNotes ? "comments or disabled records changed" : "no records changed";
}

/**
 * The cluster writes the start of a timed change's comment, which can have a time.
 * @param {{ comment: string }} entry
 */
export const commentOf = ({ comment }) => (comment.startsWith("timed change ") ? localTimes(comment) : comment);

/** Reads changes from the histories of zones, which decide whether the user may see the records. */
export class HistoryReader {
  /** @type {Map<string, Promise<{ entries: HistoryEntry[] }>>} */
  #histories = new Map();
  #length;

  /** @param {number} length the number of a zone's newest changes that can be described */
  constructor(length) {
    this.#length = length;
  }

  /**
   * @param {string} origin
   * @param {(entry: HistoryEntry) => boolean} isWanted
   */
  async describe(origin, isWanted) {
    const path = `${zonePath(origin)}/history${query({ page_size: this.#length })}`;
    const history = this.#histories.get(origin) ?? get(path).catch(() => ({ entries: [] }));
    this.#histories.set(origin, history);
    const entry = (await history).entries.find(isWanted);
    if (!entry) return "changed";
    return describeChange(origin, entry);
  }

  /**
   * A serial alone may identify a change of a later zone with the same name.
   * @param {{ origin: string, serial: number }} zone
   * @param {string} requestId
   */
  describeAudited({ origin, serial }, requestId) {
    return this.describe(origin, (each) => each.serial === serial && each.request_id === requestId);
  }
}
