// The web pages of the other nodes. Their addresses are remembered, because they are needed once this node has failed.

import { events } from "./api.js";

/** @import { NodeStatus } from "./api-types.js" */

/** @type {NodeStatus[]} */
let nodes = [];

events.addEventListener("swarm", (event) => {
  const { status } = /** @type {CustomEvent} */ (event).detail;
  nodes = status.nodes.filter((/** @type {NodeStatus} */ { metadata }) => metadata.name !== status.asked_node);
});

/**
 * Returns the URL of the current view at each other node, by node name. Omits the nodes that share this page's URL. A
 * backup node or a witness is less trusted, so the page does not send its users there to sign in.
 */
export function otherPages() {
  /** @type {Map<string, string>} */
  const pages = new Map();
  for (const { role, liveness, metadata } of nodes) {
    const url = URL.parse(`${metadata.web_url}/`);
    if (role !== "PRIMARY" || liveness === "SILENT" || !url || !/^https?:$/.test(url.protocol)) continue;
    if (url.href !== location.origin + location.pathname) pages.set(metadata.name, url.href + location.hash);
  }
  return pages;
}
