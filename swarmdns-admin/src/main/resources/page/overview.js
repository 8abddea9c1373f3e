// The first view, which answers whether everything is all right. Each part loads by itself, so a slow one delays no other.

import { events, get, query, seesAll } from "./api.js";
import { obstacle } from "./banner.js";
import { followStatus, nodesOf, routesOf } from "./cluster-state.js";
import { repeat } from "./controls.js";
import { dot, h, heading, update, zoneName } from "./dom.js";
import { changeSummary } from "./overview-changes.js";
import { Figures } from "./overview-figures.js";
import { ClusterTraffic, ownTraffic } from "./overview-traffic.js";
import { pendingList, pendingOf } from "./pending-steps.js";
import { manualOf, problemId, problemSentences, problemTitle, shapeOf, zoneOf } from "./problems.js";
import { ClusterMap } from "./swarm-map.js";
import { count, zoneSentence } from "./words.js";
import { trouble, troubledZones } from "./zone-troubles.js";

/** @import { PendingEntry, Problem, Status, Zone } from "./api-types.js" */
/** @import { Context } from "./controls.js" */

/** @typedef {{ shape: string, subject: unknown, text: unknown, href: string }} Item */

const PROBLEMS_LISTED_MAX = 5;
const OWN_PENDING_MAX = 1_000;
const REFRESH_MILLIS = 15_000;
const SLOW_REFRESH_MILLIS = 300_000;

/**
 * @param {string} title
 * @param {string | false} view the view with the details
 * @param {unknown} content
 * @param {unknown} [caption]
 */
const card = (title, view, content, caption) =>
  h(
    "section.card",
    { "aria-label": title },
    h(
      "div.title",
      h("h2", title),
      caption,
      view && h("a.quiet", { href: `#/${view}`, "aria-label": `Details: ${title}` }, "Details"),
    ),
    content,
  );

/**
 * @param {Problem} problem
 * @returns {Item}
 */
const clusterItem = (problem) => ({
  shape: shapeOf(problem),
  subject: problemTitle(problem),
  text: [problemSentences(problem), " ", manualOf(problem, "Manual")],
  href: `#/swarm${query({ problem: problemId(problem) })}`,
});

/**
 * @param {Zone} zone
 * @returns {Item}
 */
const zoneItem = (zone) => ({
  shape: "waits",
  subject: zoneName(zone),
  text: trouble(zone),
  href: `#/zone${query({ name: zone.origin })}`,
});

/** The Cluster view has the reason. @param {string} tolerance */
const withoutReason = (tolerance) => tolerance.replace(/: .*/, ".");

/** The problems of the cluster and of the zones' records, and the heading that sums them up. */
class Problems {
  title = heading();
  summary = h("p.summary");
  list = h("div");
  /** @type {Status | undefined} absent for a user who is limited to some zones */
  #status;
  /** @type {Problem[]} */
  #ofCluster = [];
  /** @type {{ zones: Zone[], more?: boolean, note?: string } | undefined} absent until the zones have been checked */
  #ofZones;

  /** @param {Status} status */
  showCluster(status) {
    this.#status = status;
    this.#ofCluster = status.problems;
    this.draw();
  }

  /** @param {Status | false} status */
  async checkZones(status) {
    this.#ofZones = await troubledZones(status).catch((error) => ({
      zones: [],
      note: `The zones could not be checked: ${error.message}`,
    }));
    this.draw();
  }

  /** @param {Item[]} items */
  #verdict(items) {
    if (obstacle.isUnknown) return [dot("unknown"), "The state of the cluster is unknown"];
    if (obstacle.problem) return [dot("wrong"), obstacle.problem];
    const unreachable = this.#status?.verdict.unreachable;
    if (unreachable) return [dot("wrong"), unreachable];
    const urgent = items.filter(({ shape }) => shape !== "unknown");
    if (urgent.length > 0) {
      const amount = `${this.#ofZones?.more ? "At least " : ""}${count(urgent.length, "problem")}`;
      return [dot(urgent[0].shape), `${amount} ${urgent.length === 1 ? "needs" : "need"} attention`];
    }
    if (!this.#ofZones) return [dot("unknown"), "Checking the zones…"];
    return [dot(), this.#ofZones.note ? "No problems are reported" : "All systems are working"];
  }

  draw() {
    const isReported = (/** @type {Zone} */ zone) =>
      this.#ofCluster.some(
        (problem) => zoneOf(problem) === zone.origin || zoneSentence(problem.message, zone.origin) === trouble(zone),
      );
    const zones = this.#ofZones?.zones.filter((zone) => !isReported(zone)) ?? [];
    const order = ["wrong", "waits", "unknown"];
    const items = [...this.#ofCluster.map(clusterItem), ...zones.map(zoneItem)].sort(
      (a, b) => order.indexOf(a.shape) - order.indexOf(b.shape),
    );
    const shown = items.slice(0, PROBLEMS_LISTED_MAX);
    const row = (/** @type {Item} */ { shape, subject, text, href }) =>
      h("li", dot(shape), h("div", h("b", subject), h("p.soft", text)), h("a.button", { href }, "Show"));
    const status = !obstacle.isUnknown && this.#status;
    update(this.title, this.#verdict(items));
    update(this.summary, status && `${status.verdict.service} ${withoutReason(status.verdict.tolerance)}`);
    update(
      this.list,
      items.length > 0
        ? h("ul.items", shown.map(row))
        : this.#ofZones &&
            h(
              "p.soft",
              "Nothing needs your attention. ",
              this.#status && h("a.link", { href: "#/checklist" }, "Production checklist"),
            ),
      items.length > shown.length &&
        h(
          "p.help",
          `${count(items.length - shown.length, "more problem")}. See `,
          this.#ofCluster.length > 0 && h("a.link", { href: "#/swarm" }, "Cluster"),
          this.#ofCluster.length > 0 && zones.length > 0 && " and ",
          zones.length > 0 && h("a.link", { href: "#/zones?only=troubled" }, "the zones with problems"),
          ".",
        ),
      this.#ofZones?.note && h("p.help", this.#ofZones.note),
    );
  }
}

/** The card of the pending steps, which is absent while there are none. */
class Pending {
  #list = h("div");
  #card = card("Pending steps", "zones?only=pending", this.#list);
  #previous;

  /** @param {Element} previous the card above this one */
  constructor(previous) {
    this.#previous = previous;
  }

  #insert() {
    if (!this.#card.parentNode) this.#previous.after(this.#card);
  }

  /**
   * @param {PendingEntry[]} entries
   * @param {string} [qualifier]
   */
  show(entries, qualifier) {
    if (entries.length > 0) this.#insert();
    else this.#card.remove();
    update(this.#list, pendingList(entries, qualifier));
  }

  async checkOwnZones() {
    try {
      const { zones, more } = await get(`overview${query({ only: "pending", limit: OWN_PENDING_MAX })}`);
      this.show(pendingOf(zones), more ? "at least " : "");
    } catch (error) {
      this.#insert();
      update(this.#list, h("p.help", `The pending steps are unknown: ${/** @type {Error} */ (error).message}`));
    }
  }
}

/** @param {Context} context */
export async function overview({ signal }) {
  /** @type {Status | false} */
  const first = seesAll() && (await get("swarm"));
  const problems = new Problems();
  const problemCard = card("Problems", false, problems.list);
  const pending = new Pending(problemCard);
  const [changes, caption] = [h("div.loading"), h(first ? "div.loading.caption" : "div.loading")];
  const [figures, map, traffic] = [new Figures(signal), new ClusterMap(), new ClusterTraffic()];
  const changeCard = card("Changes", seesAll() && "audit", changes);
  const body = first
    ? h(
        "div.overview",
        figures.element,
        h("div.problem-cell", problemCard),
        h("div.change-cell", changeCard),
        h("div.map-cell", card("Gossip and pheromone routing", "swarm", map.element)),
        card("Traffic", "traffic", traffic.plot.element, caption),
      )
    : h("div.overview.limited", h("div", problemCard), h("div", changeCard), card("Traffic", false, caption));
  problems.title.setAttribute("aria-live", "polite");
  problems.draw();
  const checkZones = () => {
    problems.checkZones(first);
    if (!first) pending.checkOwnZones();
  };
  checkZones();
  events.addEventListener("availability", () => problems.draw(), { signal });
  repeat(signal, REFRESH_MILLIS, changes, () => changeSummary((marks) => traffic.mark(marks)));
  repeat(signal, REFRESH_MILLIS, caption, first ? () => traffic.load((each) => figures.showTraffic(each)) : ownTraffic);
  const recheck = setInterval(() => document.hidden || checkZones(), SLOW_REFRESH_MILLIS);
  signal.addEventListener("abort", () => clearInterval(recheck));
  if (first) {
    followStatus(first, signal, (status) => {
      const nodes = nodesOf(status);
      problems.showCluster(status);
      pending.show(status.pending?.steps ?? []);
      figures.showNodes(nodes);
      figures.showBackups(status.problems);
      map.show(nodes, routesOf(nodes));
      body.classList.toggle("outdated", Boolean(obstacle.isUnknown));
    });
  }
  return [h("div.head", problems.title, problems.summary), body];
}
