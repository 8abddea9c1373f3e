// The geometry of the cluster map: the nodes stand on a ring, ordered by region.

/** @import { ClusterNode } from "./cluster-state.js" */

/** @typedef {{ x: number, y: number, side: "left" | "right" | "above" | "below" }} Place the side is that of the label */

/** A larger cluster has smaller nodes and shorter labels. */
export const DETAILED_NODES_MAX = 8;

/** A narrower map has no room for labels beside the nodes. */
export const WIDE_PIXELS_MIN = 600;

/** @param {number} size the number of nodes */
export function heightOf(size) {
  if (size <= 2) return 220;
  return size <= DETAILED_NODES_MAX ? 330 : Math.max(400, 20 * size);
}

/** @param {ClusterNode[]} nodes */
export const inRingOrder = (nodes) =>
  nodes.toSorted((a, b) => a.region.localeCompare(b.region) || a.name.localeCompare(b.name, "en", { numeric: true }));

/**
 * Returns the angles, clockwise from the top. In a large cluster, a gap separates the regions.
 * @param {ClusterNode[]} nodes in ring order
 */
function anglesOf(nodes) {
  if (nodes.length === 2) return [-Math.PI / 2, Math.PI / 2];
  const gap = nodes.length > DETAILED_NODES_MAX ? 0.5 : 0;
  let slots = 0;
  const starts = nodes.map(({ region }, i) => {
    const start = slots;
    slots += region === nodes[(i + 1) % nodes.length].region ? 1 : 1 + gap;
    return start;
  });
  return starts.map((start) => (2 * Math.PI * start) / slots);
}

/**
 * @param {ClusterNode[]} nodes in ring order
 * @param {number} width
 * @returns {Place[]}
 */
export function placesOf(nodes, width) {
  const height = heightOf(nodes.length);
  if (nodes.length === 1) return [{ x: width / 2, y: height / 2 - 20, side: "below" }];
  const [isWide, isLarge] = [width >= WIDE_PIXELS_MIN, nodes.length > DETAILED_NODES_MAX];
  const angles = anglesOf(nodes);
  const narrowMargin = isLarge ? 24 : 48;
  const radius = isWide ? Math.min(width / 2 - (isLarge ? 110 : 160), isLarge ? 300 : 230) : width / 2 - narrowMargin;
  // With an odd number of nodes, none stands at the bottom of the ring, and all labels fit beside their nodes.
  const areAllBeside = isWide && !isLarge && nodes.length % 2 === 1;
  const margin = areAllBeside ? 46 : isLarge ? 54 : 72;
  const lowest = Math.min(...angles.map(Math.cos));
  return angles.map((angle) => {
    const [sin, cos] = [Math.sin(angle), Math.cos(angle)];
    const y = nodes.length === 2 ? height / 2 : margin + ((1 - cos) / (1 - lowest)) * (height - 2 * margin);
    const isBeside = isWide && (Math.abs(sin) > (isLarge ? 0.68 : 0.1) || areAllBeside);
    const side = isBeside ? (sin < 0 ? "left" : "right") : cos > 0.1 ? "above" : "below";
    return { x: Math.round(width / 2 + radius * sin), y: Math.round(y), side };
  });
}
