// The cluster map: the nodes, the gossip between them, and the pheromone trails of relayed queries. The Cluster view has
// the same data in tables.

import { routeRate } from "./cluster-state.js";
import { dot, h, svg, update } from "./dom.js";
import { DETAILED_NODES_MAX, heightOf, inRingOrder, placesOf, WIDE_PIXELS_MIN } from "./swarm-ring.js";
import { count, number, sentence } from "./words.js";

/** @import { ClusterNode, Route } from "./cluster-state.js" */
/** @import { Place } from "./swarm-ring.js" */

/** In a larger cluster, only the gossip between neighbours is drawn. */
const FULL_MESH_NODES_MAX = 24;

/** More labels would cover each other. */
const LABELLED_ROUTES_MAX = 6;

/** The space that a label needs. */
const LABEL_PIXELS = { x: 100, y: 24 };

const WIDTH_STEPS = 4;

/** The two directions between two nodes bend apart by this distance. */
const BEND_PIXELS = 30;
const CENTRE_PULL = 0.6;

/**
 * @param {Place} start
 * @param {Place} end
 * @param {number} bendPixels
 * @param {{ x: number, y: number }} [centre] attracts the curve, which then avoids the nodes between its ends
 */
function curve(start, end, bendPixels, centre) {
  const [dx, dy] = [end.x - start.x, end.y - start.y];
  const bend = bendPixels / (Math.hypot(dx, dy) || 1);
  let [x, y] = [start.x + dx / 2 + dy * bend, start.y + dy / 2 - dx * bend];
  if (centre) [x, y] = [x + CENTRE_PULL * (centre.x - x), y + CENTRE_PULL * (centre.y - y)];
  return {
    d: `M${start.x} ${start.y}Q${x} ${y} ${end.x} ${end.y}`,
    middle: { x: (start.x + 2 * x + end.x) / 4, y: (start.y + 2 * y + end.y) / 4 },
  };
}

/**
 * The sizes are rounded, so that small changes do not restart the animation.
 * @param {Route} route
 * @param {string} d
 * @param {number} widthMax
 */
function trail({ from, to, state, weight, rate }, d, widthMax) {
  const width = state === "broken" ? 2 : 4 + ((widthMax - 4) * Math.round(WIDTH_STEPS * weight)) / WIDTH_STEPS;
  return svg(
    `g.route.${state}.${state === "busy" && rate < 1 ? "faint" : ""}`,
    { "data-route": `${from} ${to}` },
    svg("path.line", { d, "stroke-width": width }),
    state === "busy" && svg("path.ants", { d }),
  );
}

/**
 * @param {Route} route
 * @param {{ x: number, y: number }} middle
 */
function trailLabel({ state, rate, delayMillis }, { x, y }) {
  const load = state === "busy" ? routeRate(rate) : "idle";
  const text = state === "broken" ? "broken" : `${load} · ${delayMillis < 1 ? "<1" : number(delayMillis)} ms`;
  const width = 18 + 6.4 * text.length;
  return svg(
    "g.route-label",
    svg("rect", { x: x - width / 2, y: y - 10, width, height: 20, rx: 10 }),
    svg("text", { x, y: y + 4 }, text),
  );
}

/**
 * Labels the busiest routes first, and omits a label that would cover another one.
 * @param {{ route: Route, x: number, y: number }[]} candidates
 */
function trailLabels(candidates) {
  /** @type {typeof candidates} */
  const placed = [];
  for (const each of candidates.toSorted((a, b) => b.route.rate - a.route.rate)) {
    const isFree = placed.every(
      ({ x, y }) => Math.abs(x - each.x) > LABEL_PIXELS.x || Math.abs(y - each.y) > LABEL_PIXELS.y,
    );
    if (isFree) placed.push(each);
  }
  return placed.map((each) => trailLabel(each.route, each));
}

/** @param {ClusterNode} node */
function nodeContent({ name, shape, state, region, role, rate }) {
  const load =
    rate === undefined
      ? "Healthy"
      : [number(rate), h("span.long", Math.round(rate) === 1 ? " query" : " queries"), "/s"];
  return [
    h("b.node-name", name),
    " ",
    h(
      "span.label",
      h(`b.${shape}`, shape ? [dot(shape), sentence(state)] : load),
      " ",
      h("span.detail", region, h("span.long", ` · ${role}`)),
    ),
  ];
}

export class ClusterMap {
  #gossip = svg("g");
  #trails = svg("g");
  #labels = svg("g");
  #lines = svg("svg.routes", { role: "img" }, this.#gossip, this.#trails, this.#labels);
  #area = h("div.map-area");
  #legend = h("ul.legend");
  element = h("div.map", this.#area, this.#legend);

  /** @type {Map<string, HTMLElement>} The buttons are kept, so that an update does not take the focus from them. */
  #buttons = new Map();
  /** @type {ClusterNode[]} */
  #nodes = [];
  /** @type {Route[]} */
  #routes = [];
  #selected = "";

  constructor() {
    new ResizeObserver(() => this.#draw()).observe(this.#area);
  }

  /**
   * @param {ClusterNode[]} nodes
   * @param {Route[]} routes
   */
  show(nodes, routes) {
    this.#nodes = inRingOrder(nodes);
    this.#routes = routes;
    const names = this.#nodes.map(({ name }) => name);
    if (names.join() !== [...this.#buttons.keys()].join()) this.#arrange(names);
    for (const node of nodes) {
      const button = /** @type {HTMLElement} */ (this.#buttons.get(node.name));
      button.className = `node ${node.shape} ${node.isSilent ? "down" : ""} ${node.isLeader ? "leader" : ""}`;
      const lag = node.lag !== undefined && `lag ${number(node.lag)}`;
      button.title = [node.name, node.address, node.region, node.role, node.state, lag].filter(Boolean).join(", ");
      update(button, nodeContent(node));
    }
    this.#draw();
  }

  /** @param {string[]} names */
  #arrange(names) {
    this.#selected = "";
    this.#buttons = new Map(
      names.map((name) => [
        name,
        h("button", { type: "button", "aria-pressed": "false", onclick: () => this.#select(name) }),
      ]),
    );
    this.#area.replaceChildren(this.#lines, ...this.#buttons.values());
    this.#area.style.height = `${heightOf(names.length)}px`;
    this.element.classList.toggle("large", names.length > DETAILED_NODES_MAX);
    this.element.classList.toggle("single", names.length === 1);
  }

  /** @param {string} name */
  #select(name) {
    this.#selected = name === this.#selected ? "" : name;
    for (const [each, button] of this.#buttons) button.ariaPressed = String(each === this.#selected);
    this.#draw();
  }

  /** @param {Route} route */
  #isShown({ from, to, state }) {
    // The gossip lines already show that a node is unreachable.
    if (this.#nodes.some(({ name, isSilent }) => isSilent && name === to)) return false;
    if (this.#selected) return from === this.#selected || (to === this.#selected && state !== "idle");
    return state !== "idle";
  }

  #draw() {
    const width = this.#area.clientWidth;
    if (width === 0) return;
    const places = placesOf(this.#nodes, width);
    this.element.classList.toggle("compact", width < WIDE_PIXELS_MIN);
    for (const [i, button] of [...this.#buttons.values()].entries()) {
      Object.assign(button.style, { left: `${places[i].x}px`, top: `${places[i].y}px` });
      button.dataset.side = places[i].side;
    }
    const shown = this.#routes.filter((route) => this.#isShown(route));
    this.#drawGossip(places);
    this.#drawTrails(shown, places);
    this.#describe(shown);
  }

  /** @param {Place[]} places */
  #drawGossip(places) {
    const nodes = this.#nodes;
    const lines = { alive: "", silent: "" };
    for (let a = 0; a < nodes.length; a++) {
      for (let b = a + 1; b < nodes.length; b++) {
        if (nodes.length > FULL_MESH_NODES_MAX && b - a > 1 && b - a < nodes.length - 1) continue;
        const kind = nodes[a].isSilent || nodes[b].isSilent ? "silent" : "alive";
        lines[kind] += `M${places[a].x} ${places[a].y}L${places[b].x} ${places[b].y}`;
      }
    }
    update(
      this.#gossip,
      Object.entries(lines).map(([kind, d]) => d && svg(`path.gossip.${kind}`, { d })),
    );
  }

  /**
   * @param {Route[]} routes
   * @param {Place[]} places
   */
  #drawTrails(routes, places) {
    const placeOf = new Map(this.#nodes.map(({ name }, i) => [name, places[i]]));
    const pairs = new Set(routes.map(({ from, to }) => `${from} ${to}`));
    const isLarge = places.length > DETAILED_NODES_MAX;
    const centre = isLarge ? { x: this.#area.clientWidth / 2, y: this.#area.clientHeight / 2 } : undefined;
    const curves = routes.map(({ from, to }) => {
      const [start, end] = /** @type {Place[]} */ ([placeOf.get(from), placeOf.get(to)]);
      return curve(start, end, pairs.has(`${to} ${from}`) ? BEND_PIXELS : 0, centre);
    });
    const isSparse = routes.length <= LABELLED_ROUTES_MAX;
    update(
      this.#trails,
      routes.map((route, i) => trail(route, curves[i].d, isSparse && !isLarge ? 12 : 8)),
    );
    const hasRoom = !isLarge && this.#area.clientWidth >= WIDE_PIXELS_MIN;
    const labelled = isSparse && (hasRoom || this.#selected !== "") ? routes : [];
    update(this.#labels, trailLabels(labelled.map((route, i) => ({ route, ...curves[i].middle }))));
  }

  /** @param {Route[]} shown */
  #describe(shown) {
    const amount = (/** @type {string} */ wanted) => this.#routes.filter(({ state }) => state === wanted).length;
    const entry = (/** @type {string} */ kind, /** @type {string} */ text) => h("li", h(`i.key.${kind}`), text);
    this.#lines.ariaLabel = `${count(this.#routes.length, "route")}: ${amount("busy")} relaying queries, ${amount("broken")} broken`;
    update(
      this.#legend,
      this.#nodes.length === 1
        ? h("li", "A single node has no peers to gossip with, or to relay queries to.")
        : [
            entry("gossip", "Gossip"),
            entry(
              "trail",
              shown.length > 0 ? "Relayed queries, wider with more pheromone" : "No queries are being relayed",
            ),
            (amount("broken") > 0 || this.#nodes.some(({ isSilent }) => isSilent)) && entry("broken", "No contact"),
            h("li", "Select a node to see its routes"),
          ],
    );
  }
}
