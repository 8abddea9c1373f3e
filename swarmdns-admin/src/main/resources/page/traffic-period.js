// Fits the period of the query statistics to the time for which queries have been observed.

import { get, query, zonePath } from "./api.js";

/** @import { Traffic } from "./api-types.js" */

const MINUTE = 60_000;

/**
 * Returns the start of the part of the period that has data. That part is at least a minute long.
 * @param {Traffic} traffic
 */
export function startOf({ since_millis, until_millis, step_seconds, intervals: [first], coverage }) {
  // Some nodes may have counted queries before the observation became complete.
  const isEarlier = first && Number(first.time_millis) + 1000 * step_seconds <= Number(coverage.since_millis);
  const observed = Number(isEarlier ? first.time_millis : coverage.since_millis);
  return Math.min(Math.max(Number(since_millis), observed), Number(until_millis) - MINUTE);
}

/**
 * A long period has long intervals. If most of it has no data, this requests the rest again, in shorter intervals.
 * @param {string | undefined} zone absent for the whole cluster
 * @param {string} since the length of the period, such as 7d
 * @returns {Promise<Traffic>}
 */
export async function loadTraffic(zone, since) {
  const load = (/** @type {string} */ period) =>
    get(`${zone ? `${zonePath(zone)}/` : ""}stats${query({ since: period })}`);
  const traffic = await load(since);
  const observedMillis = traffic.until_millis - startOf(traffic);
  const isCoarse =
    1000 * traffic.step_seconds > MINUTE && 2 * observedMillis < traffic.until_millis - traffic.since_millis;
  return isCoarse ? load(`${Math.ceil(observedMillis / MINUTE) + 1}m`) : traffic;
}
