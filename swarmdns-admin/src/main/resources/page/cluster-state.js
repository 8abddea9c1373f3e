// The nodes and their query routes, derived from the status reports. The reports are collected in every view, because a
// rate needs two of them.

import { events } from "./api.js";
import { obstacle } from "./banner.js";
import { isFailure, isFaultOf } from "./problems.js";
import { count, number, when } from "./words.js";

/** @import { NodeStatus, Problem, Status, Trail } from "./api-types.js" */

/**
 * @typedef {object} ClusterNode
 * @property {string} name
 * @property {string} region
 * @property {string} address
 * @property {string} version
 * @property {string} role
 * @property {string} shape the class of its dot
 * @property {string} state
 * @property {boolean} isLeader
 * @property {boolean} isSilent
 * @property {string} seen when a silent node was last heard, unless that was moments ago
 * @property {number | undefined} lag the committed changes that the node has not applied
 * @property {number | undefined} rate queries per second from clients
 */

/**
 * @typedef {object} Route
 * @property {string} from
 * @property {string} to
 * @property {"idle" | "busy" | "broken"} state
 * @property {string} fault
 * @property {number} weight the pheromone weight, from 0 to 1 for the best route of the same node
 * @property {number} delayMillis
 * @property {number} rate relayed queries per second
 */

const LAG_TOLERATED = 10;

/** A route on which more queries fail is broken. */
const FAILURE_RATE_MAX = 0.5;

/** Rates are averaged over this period, so that a route with few queries does not flicker. */
const RATE_MILLIS = 5000;
const RATE_REPORTS_MAX = 5;

/** @type {Map<string, { now: Status, earlier: Status[] }>} the recent reports of each node, oldest first */
let reports = new Map();

events.addEventListener("swarm", (event) => {
  /** @type {{ status: Status, others: Status[] }} */
  const { status, others } = /** @type {CustomEvent} */ (event).detail;
  reports = new Map(
    [...others, status].map((now) => {
      const known = reports.get(now.asked_node);
      if (!known) return [now.asked_node, { now, earlier: [] }];
      if (known.now.time_millis === now.time_millis) return [now.asked_node, known];
      const recent = known.earlier.filter((each) => Number(now.time_millis) - Number(each.time_millis) <= RATE_MILLIS);
      return [now.asked_node, { now, earlier: [...recent.slice(-RATE_REPORTS_MAX), known.now] }];
    }),
  );
});

/**
 * Calls the listener with each new status, and again when the node's availability changes.
 * @param {Status} first
 * @param {AbortSignal} signal
 * @param {(status: Status) => void} listener
 */
export function followStatus(first, signal, listener) {
  let status = first;
  const changed = (/** @type {Event} */ event) => {
    status = /** @type {CustomEvent} */ (event).detail?.status ?? status;
    listener(status);
  };
  events.addEventListener("swarm", changed, { signal });
  events.addEventListener("availability", changed, { signal });
  listener(status);
}

/**
 * @param {string} name
 * @param {(status: Status) => string | undefined} counter
 */
function rateOf(name, counter) {
  const { now, earlier: [before] = [] } = reports.get(name) ?? {};
  if (!now || !before) return undefined;
  const growth = Number(counter(now) ?? 0) - Number(counter(before) ?? 0);
  return Math.max(0, (1000 * growth) / (Number(now.time_millis) - Number(before.time_millis)));
}

/**
 * A node also counts the queries that its peers relay to it, which those peers have already counted.
 * @param {string} name
 */
function clientRateOf(name) {
  const total = rateOf(name, ({ queries }) => queries);
  if (total === undefined) return undefined;
  const answers = (/** @type {Status} */ { trails }) => trails.find(({ node }) => node === name)?.answers;
  const relayed = [...reports.keys()].reduce((sum, peer) => sum + (rateOf(peer, answers) ?? 0), 0);
  return Math.max(0, total - relayed);
}

/** @param {number} rate relayed queries per second */
export const routeRate = (rate) => `${rate < 1 ? "<1" : number(rate)}/s`;

/**
 * @param {NodeStatus} node
 * @param {number} lag
 * @param {Problem[]} problems
 */
function condition({ liveness, digest_differs, draining, metadata }, lag, problems) {
  if (liveness === "SILENT") return ["wrong", "unreachable"];
  if (obstacle.isUnknown) return ["waits", "unknown"];
  if (digest_differs) return ["wrong", "zone data differs"];
  if (metadata.phase !== "READY")
    return ["waits", draining || metadata.phase === "DRAINING" ? "draining" : "catching up"];
  const faults = problems.filter((problem) => isFaultOf(problem, metadata.name));
  if (faults.some(isFailure)) return ["wrong", "reports a failure"];
  if (lag > LAG_TOLERATED) return ["waits", `${count(lag, "change")} behind`];
  return faults.length === 0 ? ["", "healthy"] : ["waits", "has warnings"];
}

/** @param {NodeStatus} node */
function roleOf({ role, vote }) {
  const voting = { LEADER: "leader", VOTER: "voter" }[vote];
  // A node without a vote in group 0 may still vote in other placement groups.
  if (!voting) return role === "WITNESS" ? "witness" : `${role.toLowerCase()} node`;
  return role === "PRIMARY" ? voting : `${role.toLowerCase()}, ${voting}`;
}

/**
 * @param {Status} status
 * @returns {ClusterNode[]}
 */
export const nodesOf = (status) =>
  status.nodes.map((node) => {
    const { name, region, version, swarm_host } = node.metadata;
    const lag = Math.max(0, Number(status.committed_index) - Number(node.applied_index));
    const [shape, state] = condition(node, lag, status.problems);
    const isSilent = node.liveness === "SILENT";
    const silentMillis = node.never_heard ? 0 : Number(node.last_heard_millis_ago);
    return {
      name,
      region: region || "unknown",
      address: swarm_host,
      version,
      role: roleOf(node),
      shape,
      state,
      isLeader: node.vote === "LEADER",
      isSilent,
      seen: isSilent && silentMillis > 60_000 ? `last seen ${when(Date.now() - silentMillis)}` : "",
      lag: isSilent ? undefined : lag,
      rate: clientRateOf(name),
    };
  });

/**
 * Returns the nodes that report that they lead a placement group. There can be two for a moment after an election.
 * @param {Status} status
 * @param {number} group
 */
export function leadersOf(status, group) {
  const others = [...reports.values()]
    .map(({ now }) => now)
    .filter(({ asked_node }) => asked_node !== status.asked_node);
  return [status, ...others]
    .filter(({ led_groups }) => led_groups?.includes(group))
    .map(({ asked_node }) => asked_node);
}

/** @param {Trail} trail */
function faultOf({ connected, ejected, failure_rate }) {
  if (!connected) return "not connected";
  return ejected || failure_rate > FAILURE_RATE_MAX ? "queries fail" : "";
}

/**
 * Returns the routes of the nodes that report. A node drops its route to a silent peer, which counts as broken here.
 * A living peer has no route while it holds no zones, as is the case for a witness.
 * @param {ClusterNode[]} nodes
 * @returns {Route[]}
 */
export function routesOf(nodes) {
  return nodes.flatMap(({ name: from }) => {
    const trails = reports.get(from)?.now.trails;
    if (!trails) return [];
    const bestMicros = Math.min(...trails.filter((each) => !faultOf(each)).map((each) => each.expected_micros));
    return nodes.flatMap(({ name: to, isSilent }) => {
      const trailOf = (/** @type {Trail[]} */ all) => all.find(({ node }) => node === to);
      const trail = trailOf(trails);
      if (to === from || (!trail && !isSilent)) return [];
      const fault = isSilent || !trail ? `${to} is unreachable` : faultOf(trail);
      const rate = fault ? 0 : (rateOf(from, (status) => trailOf(status.trails)?.answers) ?? 0);
      const micros = trail?.expected_micros ?? 0;
      const weight = fault ? 0 : bestMicros / micros || 1;
      const state = fault ? "broken" : rate > 0 ? "busy" : "idle";
      return [{ from, to, state, fault, weight, delayMillis: micros / 1000, rate }];
    });
  });
}

/**
 * Returns the queries per second of all nodes, or nothing until two reports have arrived.
 * @param {ClusterNode[]} nodes
 */
export function totalRate(nodes) {
  const rates = nodes.map(({ rate }) => rate).filter((rate) => rate !== undefined);
  return rates.length > 0 ? Math.round(rates.reduce((sum, rate) => sum + rate, 0)) : undefined;
}
