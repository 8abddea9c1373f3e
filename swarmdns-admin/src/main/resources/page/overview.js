// The first view, which answers whether everything is all right. Each part loads by itself, so a slow one delays no other.

import { events, get, query, seesAll } from "./api.js";
import { obstacle } from "./banner.js";
import { followStatus, nodesOf, routesOf, totalRate } from "./cluster-state.js";
import { repeat } from "./controls.js";
import { dot, h, heading, update, zoneName } from "./dom.js";
import { backupSummary, changeSummary, trafficSummary } from "./overview-parts.js";
import { pendingList, pendingOf } from "./pending-steps.js";
import { isFailure, messageOf, problemId } from "./problems.js";
import { ClusterMap } from "./swarm-map.js";
import { count, zoneSentence } from "./words.js";
import { trouble, troubledZones } from "./zones.js";

/** @import { PendingEntry, Problem, Status, Zone } from "./api-types.js" */
/** @import { Context } from "./controls.js" */

/** @typedef {{ shape: string, subject: unknown, text: string, href: string }} Item */

const PROBLEMS_LISTED_MAX = 4;
const OWN_PENDING_MAX = 1_000;
const REFRESH_MILLIS = 15_000;
const SLOW_REFRESH_MILLIS = 300_000;

/**
 * @param {string} title
 * @param {string | false} view the view with the details
 * @param {unknown} content
 */
const card = (title, view, content) =>
  h(
    "section.card",
    { "aria-label": title },
    h(
      "div.title",
      h("h2", title),
      view && h("a.link", { href: `#/${view}`, "aria-label": `Details: ${title}` }, "Details"),
    ),
    content,
  );

/**
 * @param {Problem} problem
 * @returns {Item}
 */
const clusterItem = (problem) => ({
  shape: isFailure(problem) ? "wrong" : problem.severity === "INFO" ? "unknown" : "waits",
  subject: problem.title || problem.code,
  text: messageOf(problem),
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

/** The problems of the cluster and of the zones' records, and the heading that sums them up. */
class Problems {
  title = heading();
  list = h("div");
  /** @type {Problem[]} */
  #ofCluster = [];
  /** @type {{ zones: Zone[], more?: boolean, note?: string } | undefined} absent until the zones have been checked */
  #ofZones;

  /** @param {Problem[]} problems */
  showCluster(problems) {
    this.#ofCluster = problems;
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
    const urgent = items.filter(({ shape }) => shape !== "unknown");
    if (urgent.length > 0) {
      const amount = `${this.#ofZones?.more ? "At least " : ""}${count(urgent.length, "problem")}`;
      return [dot(urgent[0].shape), `${amount} ${urgent.length === 1 ? "needs" : "need"} attention`];
    }
    if (!this.#ofZones) return [dot("unknown"), "Checking the zones…"];
    return [dot(), this.#ofZones.note ? "No problems are reported" : "Everything is all right"];
  }

  draw() {
    const isReported = (/** @type {Zone} */ zone) =>
      this.#ofCluster.some(
        (problem) => problem.zone === zone.origin || zoneSentence(problem.message, zone.origin) === trouble(zone),
      );
    const zones = this.#ofZones?.zones.filter((zone) => !isReported(zone)) ?? [];
    const order = ["wrong", "waits", "unknown"];
    const items = [...this.#ofCluster.map(clusterItem), ...zones.map(zoneItem)].sort(
      (a, b) => order.indexOf(a.shape) - order.indexOf(b.shape),
    );
    const shown = items.slice(0, PROBLEMS_LISTED_MAX);
    const row = (/** @type {Item} */ { shape, subject, text, href }) =>
      h("li", dot(shape), h("div", h("b", subject), h("p.help", text)), h("a.link", { href }, "Remedy"));
    update(this.title, this.#verdict(items));
    update(
      this.list,
      items.length > 0 ? h("ul.items", shown.map(row)) : this.#ofZones && h("p.soft", "None."),
      items.length > shown.length &&
        h(
          "p.help",
          "There are more. See all problems and notices: ",
          this.#ofCluster.length > 0 && h("a.link", { href: "#/swarm" }, `${this.#ofCluster.length} of the cluster`),
          this.#ofCluster.length > 0 && zones.length > 0 && ", ",
          zones.length > 0 && h("a.link", { href: "#/zones?only=troubled" }, `${zones.length} in zones`),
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
  const facts = h("div.facts");
  const [changes, traffic, backups] = [h("div.loading"), h("div.loading"), h("div.loading")];
  const map = new ClusterMap();
  const body = h(
    "div.overview",
    h("div", problemCard, card("Changes", seesAll() && "audit", changes)),
    h(
      "div",
      first && card("Gossip and pheromone routing", "swarm", map.element),
      h(
        "div.pair",
        card("Traffic", seesAll() && "traffic", traffic),
        first && card("QuantumBackup", "backups", backups),
      ),
    ),
  );
  problems.title.setAttribute("aria-live", "polite");
  problems.draw();
  const checkZones = () => {
    problems.checkZones(first);
    if (!first) pending.checkOwnZones();
  };
  checkZones();
  events.addEventListener("availability", () => problems.draw(), { signal });
  repeat(signal, REFRESH_MILLIS, changes, changeSummary);
  repeat(signal, REFRESH_MILLIS, traffic, trafficSummary);
  const recheck = setInterval(() => document.hidden || checkZones(), SLOW_REFRESH_MILLIS);
  signal.addEventListener("abort", () => clearInterval(recheck));
  if (first) {
    const showBackups = backupSummary(signal, backups);
    followStatus(first, signal, (status) => {
      const nodes = nodesOf(status);
      const rate = totalRate(nodes);
      problems.showCluster(status.problems);
      pending.show(status.pending?.steps ?? []);
      showBackups(status.problems);
      map.show(nodes, routesOf(nodes));
      body.classList.toggle("outdated", Boolean(obstacle.isUnknown));
      update(
        facts,
        h("a.link", { href: "#/zones" }, count(status.zones, "zone")),
        h("span", count(nodes.length, "node")),
        rate !== undefined && h("span", `${count(rate, "query", "queries")} per second`),
      );
    });
  }
  return [h("div.head", problems.title, facts), body];
}
