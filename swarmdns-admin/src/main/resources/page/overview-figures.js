// The four large figures of the overview.

import { get } from "./api.js";
import { coverageOf, drillOutcome, restorableSince } from "./backup-periods.js";
import { totalRate } from "./cluster-state.js";
import { repeat } from "./controls.js";
import { dot, h, update } from "./dom.js";
import { concernsBackups, isFailure, problemId } from "./problems.js";
import { startOf } from "./traffic-period.js";
import { count, moment, number, sentence, when } from "./words.js";

/** @import { Backups, Problem, Traffic } from "./api-types.js" */
/** @import { ClusterNode } from "./cluster-state.js" */

const HOUR = 3_600_000;
const BACKUP_REFRESH_MILLIS = 300_000;
const UNKNOWN = "–";

const COMPACT = new Intl.NumberFormat("en", {
  notation: "compact",
  compactDisplay: "long",
  maximumSignificantDigits: 3,
});

/**
 * @param {string} title
 * @param {string} view
 * @param {...unknown} content
 */
const tile = (title, view, ...content) =>
  h("section.card.tile", { "aria-label": title }, h("h2", h("a", { href: `#/${view}` }, title)), content);

/**
 * @param {unknown} value
 * @param {...unknown} note
 */
const figure = (value, ...note) => [h("p.figure", value), h("p.help", note)];

/** @param {Traffic} traffic */
const sinceStart = (traffic) =>
  `since ${new Date(startOf(traffic)).toLocaleTimeString("en-GB", { timeStyle: "short" })}`;

/** @param {Traffic} traffic */
function totalText(traffic) {
  const total = Number(traffic.queries);
  const isWholeDay = startOf(traffic) === Number(traffic.since_millis);
  return `${total < 1e6 ? count(total, "query", "queries") : `${COMPACT.format(total)} queries`} ${isWholeDay ? "in 24 hours" : sinceStart(traffic)}`;
}

/** @param {Traffic} traffic */
function failureFigure(traffic) {
  const { intervals, until_millis, step_seconds } = traffic;
  const period = Number(until_millis) - startOf(traffic) < HOUR ? sinceStart(traffic) : "in the last hour";
  let [queries, failed] = [0, 0];
  for (const { time_millis, responses, queries: all } of intervals) {
    if (Number(time_millis) + 1000 * step_seconds <= Number(until_millis) - HOUR) continue;
    queries += Number(all);
    failed += Number(responses.refused) + Number(responses.servfail) + Number(responses.other);
  }
  if (queries === 0) return figure(UNKNOWN, `no queries ${period}`);
  const percent = (100 * failed) / queries;
  const text =
    failed > 0 && percent < 0.01
      ? "<0.01"
      : percent.toLocaleString("en", { maximumFractionDigits: percent < 1 ? 2 : 1 });
  return figure(`${text} %`, `${number(failed)} of ${number(queries)} ${period}`);
}

/** @param {ClusterNode[]} nodes */
function nodeFigure(nodes) {
  const unhealthy = nodes.filter(({ shape }) => shape).sort((a, b) => Number(b.isSilent) - Number(a.isSilent));
  const leader = nodes.find(({ isLeader }) => isLeader);
  const regions = count(new Set(nodes.map(({ region }) => region)).size, "region");
  const [first, ...others] = unhealthy;
  return figure(
    `${nodes.filter(({ isSilent }) => !isSilent).length} of ${nodes.length}`,
    first
      ? [dot(first.shape), `${first.name}: ${first.state}`, others.length > 0 && `, and ${others.length} more`]
      : `in ${regions}; ${leader ? `${leader.name} is the leader` : "there is no leader"}`,
  );
}

async function restorableNote() {
  try {
    const groups = coverageOf(await get("backup-history"), Date.now());
    return groups.length > 0
      ? `restorable since ${moment(restorableSince(groups))}`
      : [dot("wrong"), "no backup is reachable"];
  } catch (error) {
    return `The restorable period is unknown: ${/** @type {Error} */ (error).message}`;
  }
}

/** @param {Problem[]} problems the problems of backups */
async function backupFigure(problems) {
  /** @type {Backups} */
  const { recipients, groups, drill } = await get("backups");
  if (recipients.length === 0) return figure("Not set up", dot("waits"), "nothing can be restored");
  const times = groups.flatMap(({ saved, journal }) => [saved, journal].map((each) => Number(each?.time_millis ?? 0)));
  const failure = problems.find(isFailure) ?? problems.find(({ code }) => code === "journal");
  const newest = Math.max(0, ...times);
  const outcome = drill && drillOutcome(drill);
  return [
    figure(newest > 0 ? sentence(when(newest)) : "None yet", await restorableNote()),
    failure && h("p.help", dot(isFailure(failure) ? "wrong" : "waits"), failure.title),
    outcome
      ? h(
          "p.help.drill",
          { title: `${sentence(when(drill.time_millis))}: ${outcome.text}` },
          dot(outcome.isPassed ? "" : "wrong"),
          `drill ${outcome.isPassed ? "passed" : "failed"}`,
        )
      : h("p.help.drill", dot("waits"), "no drill yet"),
  ];
}

export class Figures {
  #rate = h("p.figure", UNKNOWN);
  #total = h("p.help");
  #failures = h("div", figure(UNKNOWN));
  #nodes = h("div");
  #backups = h("div", figure(UNKNOWN));
  element = h(
    "div.figures",
    tile("Queries per second", "traffic", this.#rate, this.#total),
    tile("Refused or failed", "traffic?since=1h", this.#failures),
    tile("Nodes", "swarm", this.#nodes),
    tile("QuantumBackup", "backups", this.#backups),
  );

  #signal;
  /** @type {string | undefined} */
  #backupKey;
  #backupLoads = new AbortController();

  /** @param {AbortSignal} signal */
  constructor(signal) {
    this.#signal = signal;
  }

  /** @param {Traffic} traffic */
  showTraffic(traffic) {
    update(this.#total, totalText(traffic));
    update(this.#failures, failureFigure(traffic));
  }

  /** @param {ClusterNode[]} nodes */
  showNodes(nodes) {
    const rate = totalRate(nodes);
    update(this.#rate, rate === undefined ? UNKNOWN : number(rate));
    update(this.#nodes, nodeFigure(nodes));
  }

  /**
   * The history is read from every vault, so the figure is reloaded rarely, and when the problems of backups change.
   * @param {Problem[]} all
   */
  showBackups(all) {
    const problems = all.filter(concernsBackups);
    const key = problems.map(problemId).join();
    if (key === this.#backupKey) return;
    this.#backupKey = key;
    this.#backupLoads.abort();
    this.#backupLoads = new AbortController();
    const signal = AbortSignal.any([this.#signal, this.#backupLoads.signal]);
    repeat(signal, BACKUP_REFRESH_MILLIS, this.#backups, () => backupFigure(problems));
  }
}
