// The upcoming and recent changes on the overview. A user who is limited to some zones gets only those.

import { get, query, seesAll } from "./api.js";
import { commentOf, describeRecords, HistoryReader } from "./change-text.js";
import { h, zoneName } from "./dom.js";
import { count, number, relative, settingText, when } from "./words.js";
import { ownZones } from "./zone-troubles.js";

/** @import { ChangeMark, Zone } from "./api-types.js" */
/** @import { AuditEntry } from "./audit.js" */

/**
 * @typedef {{ origin: string, entries: import("./change-text.js").DiffEntry[],
 *   rrsets: { owner: string, type: string }[],
 *   timetable: { event: string, time_millis: string }[] }} TimedChange
 */

const UPCOMING_MAX = 2;
const ROWS_MAX = 5;

/** The cluster's routine changes share the audit log with those of people. */
const AUDIT_ENTRIES = 50;
const HISTORY_ENTRIES = 20;

/** The audit log records these steps, but they change nothing that a reader of the overview looks for. */
const INCIDENTAL = /^(signed in to the web page|(created )?a sign-in link|zone \S+ is in placement group)/;

/**
 * @param {string} origin
 * @param {string} [tab]
 */
const zoneLink = (origin, tab) =>
  h("a.zone-link", { href: `#/zone${query({ name: origin, tab })}` }, zoneName({ origin }));

/**
 * @param {string} note
 * @param {...unknown} content
 */
const row = (note, ...content) => h("li", h("div", content), " ", h("span.time", note));

async function upcoming() {
  /** @type {{ changes: TimedChange[] }} */
  const { changes } = await get("timed-changes").catch((error) => {
    if (error.status !== 403) throw error; // A key for single names has no timed changes.
    return { changes: [] };
  });
  const steps = changes
    .flatMap((change) =>
      change.timetable
        .filter(({ event }) => event === "SWITCH" || event === "REVERT")
        .slice(0, 1)
        .map((step) => ({ ...change, step })),
    )
    .sort((a, b) => Number(a.step.time_millis) - Number(b.step.time_millis));
  const rows = steps.slice(0, UPCOMING_MAX).map(({ origin, entries, rrsets: [{ owner, type }, ...others], step }) => {
    const subject = `${relative(owner, origin)} ${type}${others.length > 0 ? ` and ${others.length} more` : ""}`;
    const text =
      step.event === "SWITCH" ? (describeRecords(origin, entries) ?? `switches ${subject}`) : `reverts ${subject}`;
    return row(`due ${when(step.time_millis)}`, zoneLink(origin), " ", text);
  });
  return steps.length > rows.length
    ? [...rows, h("li.help", count(steps.length - rows.length, "later timed change"))]
    : rows;
}

/**
 * @param {AuditEntry} entry
 * @param {HistoryReader} history
 */
async function auditRow({ time_millis, author, comment, request_id, zones: [zone, ...others], settings }, history) {
  const note = `${author}, ${when(time_millis)}`;
  if (!zone)
    return row(
      note,
      settingText(settings[0]),
      settings.length > 1 && h("span.soft", ` and ${number(settings.length - 1)} more`),
    );
  const name = zone.deleted ? zoneName(zone) : zoneLink(zone.origin, "history");
  const verb = zone.deleted ? "deleted" : zone.created ? "created" : "changed";
  if (others.length > 0) return row(note, name, ` and ${number(others.length)} more ${verb}`);
  if (verb !== "changed") return row(note, name, ` ${verb}`);
  const text = await history.describeAudited(zone, request_id);
  // Scheduling changes no records, but the cluster describes it in the comment.
  const isScheduling = text === "no records changed" && comment.startsWith("timed change ");
  return row(note, name, " ", isScheduling ? commentOf({ comment }) : text);
}

/** @param {(marks: ChangeMark[]) => void} mark */
async function recentInCluster(mark) {
  /** @type {{ entries: AuditEntry[] }} */
  const { entries } = await get(`audit${query({ limit: AUDIT_ENTRIES })}`);
  const manual = entries.filter(
    ({ routine, zones, settings }) => !routine && (zones.length > 0 || settings.some((text) => !INCIDENTAL.test(text))),
  );
  const history = new HistoryReader(HISTORY_ENTRIES);
  mark(manual.flatMap((entry) => entry.zones.slice(0, 1).map((zone) => ({ ...entry, ...zone }))));
  return Promise.all(manual.slice(0, ROWS_MAX).map((entry) => auditRow(entry, history)));
}

/** @returns {Promise<Zone[] | undefined>} nothing if the user has too many zones */
export const lastChangedZones = async () =>
  (await ownZones())?.toSorted((a, b) => Number(b.changed_millis) - Number(a.changed_millis));

async function recentInOwnZones() {
  const zones = await lastChangedZones();
  if (!zones) return [h("li", h("a.link", { href: "#/zones?only=changed" }, "Zones that were changed in 24 hours"))];
  const rows = zones
    .slice(0, ROWS_MAX)
    .filter(({ changed_by }) => changed_by)
    .map(async ({ origin, changed_by, changed_millis }) => {
      const text = await new HistoryReader(HISTORY_ENTRIES).describe(
        origin,
        ({ time_millis }) => Number(time_millis) === Number(changed_millis),
      );
      return row(`${changed_by}, ${when(changed_millis)}`, zoneLink(origin, "history"), " ", text);
    });
  return Promise.all(rows);
}

/** @param {(marks: ChangeMark[]) => void} mark receives the recent changes of all zones, for the chart */
export async function changeSummary(mark) {
  const [later, recent] = await Promise.all([upcoming(), seesAll() ? recentInCluster(mark) : recentInOwnZones()]);
  const rows = [...later, ...recent.slice(0, ROWS_MAX - Math.min(later.length, UPCOMING_MAX))];
  return rows.length > 0 ? h("ul.items.changes", rows) : h("p.soft", "None.");
}
