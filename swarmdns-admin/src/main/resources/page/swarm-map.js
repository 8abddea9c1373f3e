// The cluster map. The regions stand in two columns, and the query routes run between them. The Cluster view has the
// same data in tables.

import { dot, h, svg, update } from "./dom.js";
import { count, number } from "./words.js";

/** @import { ClusterNode, Route } from "./cluster-state.js" */

/** @typedef {{ x: number, y: number, inward: number }} Port */

/** In a larger cluster, idle routes would hide the others, so they appear only for a selected node. */
const FULL_MESH_NODES_MAX = 6;

const WIDTH_STEPS = 4;

/** Routes leave a node this far above its middle, and arrive this far below it. */
const LANE_PIXELS = 7;

const ARROW_PIXELS = 9;

/**
 * Distributes the regions to the two columns. A region is divided only if it has most of the nodes.
 * @param {ClusterNode[]} nodes
 */
function columnsOf(nodes) {
  const half = Math.ceil(nodes.length / 2);
  const regions = [...Map.groupBy(nodes, ({ region }) => region).values()]
    .flatMap((all) => (all.length > Math.ceil(nodes.length * 0.6) ? [all.slice(0, half), all.slice(half)] : [all]))
    .sort((a, b) => b.length - a.length || a[0].region.localeCompare(b[0].region));
  /** @type {ClusterNode[][][]} */
  const columns = [[], []];
  for (const region of regions) columns[Number(columns[1].flat().length < columns[0].flat().length)].push(region);
  return columns;
}

/**
 * The sizes are rounded, so that small changes do not restart the animation.
 * @param {Route} route
 * @param {Port} start
 * @param {Port} end
 * @param {number} gap the distance between the columns
 */
function routeLine({ from, to, state, weight }, start, end, gap) {
  const isInColumn = start.inward === end.inward;
  const [y1, y2] = [start.y - LANE_PIXELS, end.y + LANE_PIXELS];
  const reach = isInColumn ? Math.min(0.55 * gap, 0.75 * Math.abs(y2 - y1)) : 0.45 * gap;
  const tail = end.x + end.inward * ARROW_PIXELS;
  const d = `M${start.x} ${y1}C${start.x + start.inward * reach} ${y1} ${tail + end.inward * reach} ${y2} ${tail} ${y2}`;
  const width = state === "broken" ? 1.5 : 1 + 1.5 * Math.round(WIDTH_STEPS * weight);
  const head =
    state === "broken"
      ? `M${tail - 4} ${y2 - 4}l8 8m0 -8l-8 8`
      : `M${tail} ${y2 - 6}L${end.x} ${y2}L${tail} ${y2 + 6}z`;
  return svg(
    `g.route.${state}`,
    { "data-route": `${from} ${to}` },
    svg("path.line", { d, "stroke-width": width }),
    state === "busy" && svg("path.ants", { d, "stroke-width": Math.max(1.5, width - 3) }),
    svg("path.tip", { d: head }),
  );
}

/**
 * @param {Route["state"]} state
 * @param {string} text
 */
function legendEntry(state, text) {
  const route = { from: "", to: "", state, fault: "", weight: 0.75, delayMillis: 0, rate: 0 };
  const line = routeLine(route, { x: 1, y: 7 + LANE_PIXELS, inward: 1 }, { x: 44, y: 7 - LANE_PIXELS, inward: -1 }, 0);
  line.removeAttribute("data-route");
  return h("li", svg("svg", { width: 44, height: 14, "aria-hidden": "true" }, line), text);
}

/** @param {ClusterNode} node */
function nodeText({ name, shape, state, gossip, role, address, lag, rate }) {
  const facts = [gossip, lag !== undefined && `lag ${number(lag)}`, shape && state];
  return [
    h("span.first", dot(shape), h("b", name), rate !== undefined && h("span.load", `${number(rate)}/s`)),
    h("span.detail", `${address}, ${role}`),
    h(`span.detail.${shape}`, facts.filter(Boolean).join(", ")),
  ];
}

export class ClusterMap {
  #columns = [h("div.column"), h("div.column")];
  #lines = svg("svg.routes", { role: "img" });
  #area = h("div.map-area", this.#columns, this.#lines);
  #note = h("p.help");
  element = h(
    "div.map",
    this.#area,
    h(
      "ul.legend",
      legendEntry("busy", "relaying queries"),
      legendEntry("idle", "idle"),
      legendEntry("broken", "broken"),
    ),
    this.#note,
  );

  /** @type {Map<string, HTMLElement>} The buttons are kept, so that an update does not take the focus from them. */
  #buttons = new Map();
  /** @type {Route[]} */
  #routes = [];
  #layout = "";
  #selected = "";

  constructor() {
    new ResizeObserver(() => this.#drawRoutes()).observe(this.#area);
  }

  /**
   * @param {ClusterNode[]} nodes
   * @param {Route[]} routes
   */
  show(nodes, routes) {
    const layout = JSON.stringify(nodes.map(({ name, region }) => [name, region]));
    if (layout !== this.#layout) this.#arrange(nodes);
    this.#layout = layout;
    this.#routes = routes;
    for (const node of nodes) {
      this.#buttons.get(node.name)?.classList.toggle("down", node.isSilent);
      update(this.#buttons.get(node.name), nodeText(node));
    }
    this.#drawRoutes();
  }

  /** @param {ClusterNode[]} nodes */
  #arrange(nodes) {
    this.#selected = "";
    this.#buttons = new Map(
      nodes.map(({ name }) => [
        name,
        h("button.node", { type: "button", "aria-pressed": "false", onclick: () => this.#select(name) }),
      ]),
    );
    const region = (/** @type {ClusterNode[]} */ members) =>
      h(
        "div.region",
        h("span.label", members[0].region),
        members.map(({ name }) => this.#buttons.get(name)),
      );
    for (const [i, regions] of columnsOf(nodes).entries()) this.#columns[i].replaceChildren(...regions.map(region));
    const isLarge = nodes.length > FULL_MESH_NODES_MAX;
    this.element.classList.toggle("large", isLarge);
    this.element.classList.toggle("single", nodes.length === 1);
    const selection = isLarge ? "Select a node to see its idle routes too." : "Select a node to see only its routes.";
    update(
      this.#note,
      nodes.length === 1
        ? "A single node has no peers to gossip with, or to relay queries to."
        : `A node relays queries for zones that it does not hold. A wider route has a higher pheromone weight, and attracts more of them. ${selection}`,
    );
  }

  /** @param {string} name */
  #select(name) {
    this.#selected = name === this.#selected ? "" : name;
    for (const [each, button] of this.#buttons) button.ariaPressed = String(each === this.#selected);
    this.#drawRoutes();
  }

  /** @param {Route} route */
  #isShown({ from, to, state }) {
    if (this.#selected) return from === this.#selected || (to === this.#selected && state !== "idle");
    return state !== "idle" || this.#buttons.size <= FULL_MESH_NODES_MAX;
  }

  #drawRoutes() {
    const area = this.#area.getBoundingClientRect();
    const [left, right] = this.#columns.map((column) => column.getBoundingClientRect());
    /** @returns {Port} */
    const port = (/** @type {string} */ name) => {
      const button = /** @type {HTMLElement} */ (this.#buttons.get(name));
      const box = button.getBoundingClientRect();
      const inward = this.#columns[0].contains(button) ? 1 : -1;
      const x = (inward > 0 ? box.right : box.left) - area.left;
      return { x: Math.round(x), y: Math.round(box.top + box.height / 2 - area.top), inward };
    };
    const byState = (/** @type {string} */ wanted) => this.#routes.filter(({ state }) => state === wanted);
    const [idle, busy, broken] = ["idle", "busy", "broken"].map(byState);
    this.#lines.ariaLabel = `${count(this.#routes.length, "route")}: ${busy.length} relaying queries, ${broken.length} broken`;
    update(
      this.#lines,
      [...idle, ...busy, ...broken]
        .filter((route) => this.#isShown(route))
        .map((route) => routeLine(route, port(route.from), port(route.to), right.left - left.right)),
    );
  }
}
