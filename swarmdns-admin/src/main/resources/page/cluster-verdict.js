// States what still works in the cluster, and whether a node may fail.

import { count } from "./words.js";

/** @import { Status } from "./api-types.js" */

/**
 * Returns an empty text if all nodes respond.
 * @param {Status} status
 */
export function unreachableText({ nodes }) {
  const names = nodes.filter(({ liveness }) => liveness === "SILENT").map(({ metadata }) => metadata.name);
  if (names.length === 0) return "";
  return `${names.length > 3 ? count(names.length, "node") : names.join(", ")} ${names.length === 1 ? "is" : "are"} unreachable`;
}

/**
 * Returns the limits of changes that the banner does not show, or an empty text.
 * @param {Status} status
 */
export function changeLimit({ problems }) {
  const cutOff = problems.filter(({ code }) => code === "leader-link").flatMap((problem) => problem.nodes);
  if (cutOff.length > 0) return `some changes fail at ${[...new Set(cutOff)].join(", ")}`;
  return problems.some(({ code }) => code === "key-seal") ? "only unsigned zones can be changed" : "";
}

/**
 * Returns an empty text if some zones are not answered.
 * @param {Status} status
 */
function answeredZones({ zones, expired_zones, groups_without_leader, nodes, problems }) {
  const has = (/** @type {string} */ wanted) => problems.some(({ code }) => code === wanted);
  const served = nodes
    .filter(({ liveness, role }) => liveness !== "SILENT" && role !== "WITNESS")
    .flatMap(({ metadata }) => metadata.groups.filter(({ ready }) => ready).map(({ group }) => group));
  const isGroupLost = groups_without_leader.some((group) => group > 0 && !served.includes(group));
  if (Number(expired_zones) > 0 || isGroupLost || has("no-holder")) return "";
  // A secondary zone that cannot be refreshed may have expired.
  if (has("primaries")) return "All primary zones are";
  return Number(zones) === 1 ? "The zone is" : `All ${count(zones, "zone")} are`;
}

/**
 * @param {Status} status
 * @param {{ problem?: string }} obstacle
 */
export function serviceText(status, obstacle) {
  if (Number(status.zones) === 0) return "There are no zones yet.";
  const zones = answeredZones(status);
  if (!zones) return "Some zones are not answered.";
  const answered = `${zones} ${obstacle.problem || unreachableText(status) ? "still " : ""}answered`;
  if (obstacle.problem) return `${answered}.`;
  return changeLimit(status) ? `${answered}, but ${changeLimit(status)}.` : `${answered}, and can be changed.`;
}

/** @param {Status} status */
export function toleranceText(status) {
  const { verdict, reason } = status.failure_tolerance ?? {};
  const isDegraded = Boolean(unreachableText(status));
  if (verdict === "TOLERANT") return `Any one ${isDegraded ? "further " : ""}node may fail.`;
  if (verdict === "NOT_TOLERANT") return `${isDegraded ? "Another" : "A"} node failure is not tolerated: ${reason}.`;
  return reason ? `It is unknown whether a node may fail: ${reason}.` : "";
}
