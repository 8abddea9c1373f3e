// The summaries of the overview: changes, traffic and backups. A user who is limited to some zones gets only those.

import { get, query, seesAll, zonePath } from "./api.js";
import { coverageOf, drillOutcome, restorableText } from "./backup-periods.js";
import { repeat } from "./controls.js";
import { dot, h, svg, zoneName } from "./dom.js";
import { concernsBackups, isFailure, problemId } from "./problems.js";
import { count, number, relative, when } from "./words.js";
import { ownZones } from "./zones.js";

/** @import { Backups, Problem, Zone } from "./api-types.js" */

/**
 * @typedef {{ queries: string, since_millis: string, until_millis: string, responses: Record<string, string>,
 *   intervals: { time_millis: string, queries: string }[], coverage: { missing_nodes: string[] } }} Traffic
 * @typedef {{ origin: string, state: string, rrsets: { owner: string, type: string }[],
 *   timetable: { event: string, time_millis: string, text: string }[] }} TimedChange
 */

const UPCOMING_MAX = 2;
const RECENT_MAX = 4;

/** The cluster's routine changes share the audit log with those of people. */
const AUDIT_ENTRIES = 50;

const TRAFFIC_ZONES_MAX = 5;
const BARS = 48;

const BACKUP_REFRESH_MILLIS = 300_000;

/**
 * @param {string} origin
 * @param {Record<string, unknown>} [more]
 */
const zoneLink = (origin, more) =>
  h("a.link", { href: `#/zone${query({ name: origin, ...more })}` }, zoneName({ origin }));

/**
 * @param {string} millis
 * @param {...unknown} content
 */
const timedRow = (millis, ...content) => h("li", h("span.time", when(millis)), h("div", content));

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
  const rows = steps.slice(0, UPCOMING_MAX).map(({ origin, rrsets: [{ owner, type }, ...others], step }) => {
    const subject = `${relative(owner, origin)} ${type}${others.length > 0 ? ` and ${others.length} more` : ""}`;
    return timedRow(
      step.time_millis,
      zoneLink(origin),
      ` ${step.event === "SWITCH" ? "switches" : "reverts"} ${subject}`,
    );
  });
  return [rows, steps.length > rows.length && h("li.help", count(steps.length - rows.length, "later timed change"))];
}

async function recentInCluster() {
  /** @type {{ entries: { time_millis: string, author: string, routine: boolean, settings: string[],
   *   zones: { origin: string, serial: number, created: boolean, deleted: boolean }[] }[] }} */
  const { entries } = await get(`audit${query({ limit: AUDIT_ENTRIES })}`);
  return entries
    .filter(({ routine, zones, settings }) => !routine && zones.length + settings.length > 0)
    .slice(0, RECENT_MAX)
    .map(({ time_millis, author, zones: [zone, ...others], settings }) => {
      if (!zone) return timedRow(time_millis, `${author}: ${settings[0]}`);
      const name = zone.deleted ? zoneName(zone) : zoneLink(zone.origin, { tab: "history" });
      const verb = zone.deleted ? "deleted" : zone.created ? "created" : "changed";
      return timedRow(
        time_millis,
        name,
        others.length > 0 && ` and ${number(others.length)} more`,
        ` ${verb} by ${author}`,
      );
    });
}

/** @returns {Promise<Zone[] | undefined>} nothing if the user has too many zones */
const lastChangedZones = async () => (await ownZones())?.toSorted((a, b) => b.changed_millis - a.changed_millis);

async function recentInOwnZones() {
  const zones = await lastChangedZones();
  if (!zones) return [h("li", h("a.link", { href: "#/zones?only=changed" }, "Zones that were changed in 24 hours"))];
  return zones
    .slice(0, RECENT_MAX)
    .filter(({ changed_by }) => changed_by)
    .map((zone) =>
      timedRow(zone.changed_millis, zoneLink(zone.origin, { tab: "history" }), ` changed by ${zone.changed_by}`),
    );
}

export async function changeSummary() {
  const rows = await Promise.all([upcoming(), seesAll() ? recentInCluster() : recentInOwnZones()]);
  return rows.flat(2).some(Boolean) ? h("ul.items.changes", rows) : h("p.soft", "None.");
}

/** @param {Traffic} traffic */
function bars({ since_millis, until_millis, intervals }) {
  const [since, until] = [Number(since_millis), Number(until_millis)];
  const sums = new Array(BARS).fill(0);
  for (const { time_millis, queries } of intervals) {
    sums[Math.min(BARS - 1, Math.floor((BARS * (Number(time_millis) - since)) / (until - since)))] += Number(queries);
  }
  const highest = Math.max(1, ...sums);
  const d = sums.map((sum, i) => `M${i + 0.1} 1v${-sum / highest}h0.8V1z`).join("");
  return svg(
    "svg.bars",
    { viewBox: `0 0 ${BARS} 1`, preserveAspectRatio: "none", "aria-hidden": "true" },
    svg("path", { d }),
  );
}

/** @param {Traffic} traffic */
function trafficText({ queries, responses, coverage }) {
  const failed = Number(responses.servfail);
  const missing = coverage.missing_nodes.join(", ");
  return [
    h("b", count(queries, "query", "queries")),
    " in 24 hours",
    failed > 0 && h("span.problem", `; ${number(failed)} failed`),
    missing && h("span.soft", `, without ${missing}`),
  ];
}

export async function trafficSummary() {
  if (seesAll()) {
    const traffic = await get("stats?since=1d");
    return [h("p", trafficText(traffic)), bars(traffic)];
  }
  const zones = await lastChangedZones();
  if (!zones) return h("p.help", "For the traffic of a zone, open it and click Traffic.");
  const more = zones.length > TRAFFIC_ZONES_MAX;
  const parts = zones.slice(0, TRAFFIC_ZONES_MAX).map(async (zone) => {
    const traffic = await get(`${zonePath(zone.origin)}/stats?since=1d`);
    const link = h("a.link", { href: `#/traffic${query({ zone: zone.origin })}` }, zoneName(zone));
    return [h("p", link, ": ", trafficText(traffic)), bars(traffic)];
  });
  return [await Promise.all(parts), more && h("p.help", "For another zone, open it and click Traffic.")];
}

/** @param {Problem[]} problems */
async function backupState(problems) {
  /** @type {Backups} */
  const { recipients, drill } = await get("backups");
  if (recipients.length === 0) return h("p", dot("waits"), "Backups are not set up, so nothing can be restored.");
  const outcome = drill && drillOutcome(drill);
  const failure = problems.filter(concernsBackups).find(isFailure);
  const period = await get("backup-history").then(
    (history) => restorableText(coverageOf(history, Date.now()), problems),
    (error) => `The restorable period is unknown: ${error.message}`,
  );
  return [
    failure && h("p.problem", dot("wrong"), `${failure.title}.`),
    h("p", period),
    outcome
      ? h("p.help", dot(outcome.isPassed ? "" : "wrong"), `Drill ${when(drill.time_millis)}: ${outcome.text}.`)
      : h("p.help", dot("waits"), "No drill has tested a restore yet."),
  ];
}

/**
 * The history is read from every vault, so the summary is reloaded rarely, and when the problems of backups change.
 * @param {AbortSignal} signal
 * @param {Element} element
 * @returns {(problems: Problem[]) => void} receives the cluster's problems
 */
export function backupSummary(signal, element) {
  /** @type {string | undefined} */
  let shownKey;
  let reloading = new AbortController();
  return (problems) => {
    const key = problems.filter(concernsBackups).map(problemId).join();
    if (key === shownKey) return;
    shownKey = key;
    reloading.abort();
    reloading = new AbortController();
    repeat(AbortSignal.any([signal, reloading.signal]), BACKUP_REFRESH_MILLIS, element, () => backupState(problems));
  };
}
