// The queries that the nodes are answering now, as swarmctl tail shows them.

import { get, query } from "./api.js";
import { button, h, put, table } from "./dom.js";
import { bare, count } from "./words.js";

/**
 * @typedef {{ time_millis: string, node: string, client: string, transport: string, name: string, type: string,
 *   response: string }} LiveQuery
 */

const ROWS_MAX = 15;
const POLL_MILLIS = 1000;
const TIME = new Intl.DateTimeFormat("en-GB", { timeStyle: "medium" });

/** Anybody can choose a queried name, so it is shown in its escaped ASCII form. @param {LiveQuery} each */
const row = ({ time_millis, node, client, transport, name, type, response }) => [
  TIME.format(Number(time_millis)),
  h("code", bare(name)),
  type,
  response.toUpperCase(),
  `${client} (${transport})`,
  node,
];

/**
 * The nodes record queries only while a client is subscribed, so the list starts on request.
 * @param {string | undefined} origin
 * @param {AbortSignal} signal
 */
export function liveQueries(origin, signal) {
  const list = h("div");
  const element = h("section.live", { hidden: true }, h("h2", "Live queries"), list);
  const toggle = button("Live queries", () => (running ? stop() : start()));
  /** @type {AbortController | undefined} */
  let running;

  function stop() {
    running?.abort();
    running = undefined;
    put(toggle, "Live queries");
  }

  async function start() {
    running = new AbortController();
    const stopped = AbortSignal.any([signal, running.signal]);
    /** @type {LiveQuery[]} */
    let shown = [];
    let cursor = "";
    put(toggle, "Stop");
    element.hidden = false;
    while (!stopped.aborted) {
      const reply = await get(`tail${query({ origin, cursor })}`).catch((error) => error);
      if (stopped.aborted) return;
      // A hidden tab polls too slowly for the cursor, which expires.
      if (reply instanceof Error || document.hidden) {
        list.append(h("p.problem", reply.message ?? "The list has stopped, because the tab was hidden."));
        return stop();
      }
      cursor = reply.cursor;
      shown = [...reply.queries.toReversed(), ...shown].slice(0, ROWS_MAX);
      put(
        list,
        shown.length > 0
          ? table(["Time.wide.soft", "Name", "Type.type", "Response.type", "Client.wide", "Node.wide"], shown.map(row))
          : h("p.soft", "Waiting for queries…"),
        reply.skipped > 0 && h("p.help", `${count(reply.skipped, "query", "queries")} of the last second are omitted.`),
        reply.missing_nodes.length > 0 && h("p.hint", `No queries of ${reply.missing_nodes.join(", ")} are available.`),
      );
      await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
    }
  }

  return { toggle, element };
}
