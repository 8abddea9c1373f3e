// The cluster map. The data in the map is also available in tables.

import { svg, update } from "./dom.js";
import { number } from "./words.js";

const WIDTH = 760;
const ROW = 130;

/** Arranges the nodes in one column per region, or in a ring if there is only one region. */
function layOut(nodes) {
  const regions = [...Map.groupBy(nodes, ({ region }) => region)].sort(([a], [b]) => a.localeCompare(b));
  const most = Math.max(...regions.map(([, some]) => some.length));
  const height = Math.max(380, (regions.length === 1 ? most / 2 : most) * ROW + 70);
  const width = (WIDTH - 20) / regions.length;
  const places = new Map();
  const lands = regions.map(([region, some], column) => {
    const x = 10 + width * (column + 0.5);
    some.forEach(({ name }, i) => {
      const angle = (2 * Math.PI * i) / some.length;
      const ring = [x + 250 * Math.sin(angle), height / 2 - (height / 2 - 85) * Math.cos(angle)];
      const line = [
        x,
        30 +
          ((height - 60) * (i + 0.5)) / some.length +
          (some.length === 1 && regions.length > 2 ? 45 - 90 * (column % 2) : 0),
      ];
      places.set(name, regions.length === 1 && some.length > 1 ? ring : line);
    });
    return [
      svg("rect.land", { x: x - width / 2 + 10, y: 40, width: width - 20, height: height - 60, rx: 18 }),
      svg("text.region", { x, y: 28 }, region),
    ];
  });
  return { height, lands, places };
}

/** Draws a query route. Its width and speed are rounded, so that small changes do not restart the animation. */
function trail({ from, node, expected_micros, isUsed }, places, best) {
  const [[x1, y1], [x2, y2]] = [places.get(from), places.get(node)];
  const path = `M${x1} ${y1}Q${(x1 + x2) / 2 + (y2 - y1) / 8} ${(y1 + y2) / 2 + (x1 - x2) / 8} ${x2} ${y2}`;
  const dur = `${Math.max(1, Math.round(Math.log10(expected_micros + 1)) - 1)}s`;
  return [
    svg("path.trail", { d: path, "stroke-width": 1 + 2 * Math.round((3 * best) / (expected_micros || 1)) }),
    isUsed && svg("circle.ant", { r: 4 }, svg("animateMotion", { path, dur, repeatCount: "indefinite" })),
  ];
}

export const emptyMap = () =>
  svg(
    "svg.map",
    { role: "img", "aria-label": "Map of nodes by region and their query routes. The tables show the same data." },
    svg("g"),
    svg("g"),
    svg("g"),
  );

export function drawMap(map, nodes, trails) {
  const { height, lands, places } = layOut(nodes);
  const best = Math.min(...trails.map(({ expected_micros }) => expected_micros));
  map.setAttribute("viewBox", `0 0 ${WIDTH} ${height}`);
  update(map.children[0], lands);
  update(
    map.children[1],
    trails.filter(({ from, node }) => places.has(from) && places.has(node)).map((each) => trail(each, places, best)),
  );
  update(
    map.children[2],
    nodes.map(({ name, state, doing, role, rate }) => {
      const [x, y] = places.get(name);
      return [
        svg(`circle.node.${state}`, { cx: x, cy: y, r: 34 }),
        svg("text", { x, y }, name),
        svg("text.small.wide", { x, y: y + 17 }, rate !== undefined && `${number(rate)}/s`),
        svg(`text.small.${state}`, { x, y: y < height / 2 - 40 ? y - 42 : y + 54 }, state ? doing : role),
      ];
    }),
  );
}
