// The periods that the backups and their journals can restore.

import { count, moment } from "./words.js";

/** @import { Problem } from "./api-types.js" */

/**
 * @typedef {{ group: number, node: string, time_millis: string, holders: string[], has_successor: boolean }} KeptBackup
 * @typedef {{ time_millis: string, node: string, zones: string, differing: number[], failure: string,
 *   vaults?: { vault: string, zones: string, failure: string }[] }} Drill
 * @typedef {{ backups: KeptBackup[], damaged: { holders: string[], failure: string }[], drills: Drill[] }} BackupHistory
 * @typedef {{ from: number, until: number }} Period every moment between the two times can be restored
 * @typedef {{ group: number, backups: number[], periods: Period[] }} Coverage both lists start with the newest entry
 */

/**
 * The journal of the newest backup is assumed to reach the present. If it does not, the cluster reports a problem.
 * @param {BackupHistory} history
 * @param {number} now
 * @returns {Coverage[]}
 */
export function coverageOf({ backups }, now) {
  const ofGroups = backups.filter(({ node }) => !node);
  return [...new Set(ofGroups.map(({ group }) => group))]
    .sort((a, b) => a - b)
    .map((group) => {
      const kept = ofGroups.filter((backup) => backup.group === group);
      /** @type {Period[]} */
      const periods = [];
      for (const { time_millis, has_successor } of kept) {
        const [time, later] = [Number(time_millis), periods.at(-1)];
        if (later && has_successor) later.from = time;
        else periods.push({ from: time, until: later ? time : now });
      }
      return { group, backups: kept.map(({ time_millis }) => Number(time_millis)), periods };
    });
}

/** @param {Coverage[]} groups at least one */
export const oldestBackup = (groups) => Math.min(...groups.flatMap(({ backups }) => backups.slice(-1)));

/** @param {Coverage[]} groups at least one */
export const restorableSince = (groups) => Math.max(...groups.map(({ periods }) => periods[0].from));

/**
 * @param {Coverage[]} groups
 * @param {Problem[]} problems the cluster's problems, which show whether the journal is behind
 */
export function restorableText(groups, problems) {
  if (groups.length === 0) return "No backup is reachable, so nothing can be restored.";
  const since = restorableSince(groups);
  const older = groups.flatMap(({ backups, periods }) => backups.filter((time) => time < periods[0].from));
  const rest =
    older.length > 0 ? `, and ${count(older.length, "older backup")} since ${moment(oldestBackup(groups))}` : "";
  const moments = problems.some(({ code }) => code === "journal")
    ? `moments since ${moment(since)} without the most recent changes`
    : `any moment since ${moment(since)}`;
  return `You can restore ${moments}${rest}.`;
}

/** @param {Drill} drill */
export function drillOutcome({ failure, differing, zones }) {
  // Version 0.1.0 stored a stack trace after the first line.
  const problem = failure.split("\n")[0] || (differing.length > 0 ? "the restored data differs" : "");
  return { isPassed: !problem, text: problem || `${count(zones, "zone")} restored` };
}

/** @param {number} group */
export const groupName = (group) => (group === 0 ? "Settings and group 0" : `Placement group ${group}`);
