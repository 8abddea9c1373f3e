// The cluster view: whether zones can be changed, the problems, the map, and the state of each node and route.

import { get } from "./api.js";
import { obstacle } from "./banner.js";
import { followStatus, leadersOf, nodesOf, routeRate, routesOf, totalRate } from "./cluster-state.js";
import { checkbox, repeat } from "./controls.js";
import { button, copyable, dialog, dot, h, heading, panel, table, update } from "./dom.js";
import { otherPages } from "./other-nodes.js";
import { isFailure, problemPanel } from "./problems.js";
import { ClusterMap } from "./swarm-map.js";
import { count, number, sentence } from "./words.js";

/** @import { Status } from "./api-types.js" */
/** @import { ClusterNode, Route } from "./cluster-state.js" */
/** @import { Context } from "./controls.js" */

/** @typedef {{ group: number, zones: string, nodes: { node: string, ready: boolean, votes: boolean }[] }} Group */

const ROUTES_LISTED_MAX = 30;
const ROUTE_ORDER = ["broken", "busy", "idle"];
const REFRESH_MILLIS = 10_000;

/** @param {ClusterNode[]} nodes */
function nodeTable(nodes) {
  const pages = otherPages();
  const list = table(
    [
      "Node.name",
      "State.state",
      "Role",
      "Region.wide",
      "Address.wide",
      "Version.wide.soft",
      "Lag.num.wide",
      "Queries/s.num",
    ],
    nodes.map((node) => [
      pages.has(node.name)
        ? h("a", { href: pages.get(node.name), title: "Open this node's page" }, node.name)
        : node.name,
      [dot(node.shape), sentence(node.state), node.seen && h("span.soft.wide", `, ${node.seen}`)],
      sentence(node.role),
      node.region,
      node.address,
      node.version,
      node.lag !== undefined && number(node.lag),
      node.rate !== undefined && number(node.rate),
    ]),
  );
  for (const [i, node] of nodes.entries()) list.tBodies[0].rows[i].classList.toggle("down", node.isSilent);
  return list;
}

/**
 * @param {Route[]} routes
 * @param {{ withIdle: boolean }} selection
 */
function routeTable(routes, { withIdle }) {
  if (routes.length === 0) return h("p.soft", "None.");
  const sorted = routes.toSorted((a, b) => ROUTE_ORDER.indexOf(a.state) - ROUTE_ORDER.indexOf(b.state));
  const selected = withIdle ? sorted : sorted.filter(({ state }) => state !== "idle");
  // The routes to one node that have the same fault share a row.
  const alike = Map.groupBy(selected, ({ from, to, fault }) => `${fault || from} ${to}`);
  const listed = [...alike.values()].slice(0, ROUTES_LISTED_MAX);
  const omitted = sorted.length - listed.flat().length;
  const rows = listed.map(([{ from, to, state, fault, weight, delayMillis, rate }, ...others]) => [
    `${others.length > 0 ? count(others.length + 1, "node") : from} → ${to}`,
    fault ? [dot("wrong"), `Broken: ${fault}`] : state === "busy" ? routeRate(rate) : "Idle",
    !fault && `${number(100 * weight)} %`,
    !fault && `${delayMillis.toFixed(1)} ms`,
  ]);
  return [
    rows.length > 0
      ? table(["Route.state", "Relaying", "Weight.num", "Delay.num"], rows)
      : h("p.soft", "No queries are being relayed."),
    h(
      "p.footnote",
      rows.length > 0 && "The weight is the reciprocal of the expected delay, relative to the node's best route. ",
      omitted > 0 && `${count(omitted, "further route is", "further routes are")} not listed.`,
    ),
  ];
}

/** @param {Status} status */
function verdict({ nodes, problems, verdict: { unreachable, changes } }) {
  if (obstacle.isUnknown) return [dot("unknown"), "The state of the cluster is unknown"];
  const isBroken = Boolean(obstacle.problem || unreachable) || problems.some(isFailure);
  const shape = isBroken ? "wrong" : problems.some(({ severity }) => severity !== "INFO") ? "waits" : "";
  return [dot(shape), `${unreachable || count(nodes.length, "node")}; ${(obstacle.problem ?? changes).toLowerCase()}`];
}

async function secondaryServers() {
  /** @type {{ secondaries: { setting: { address: string }, zones_behind: number, problem: string }[] }} */
  const { secondaries } = await get("secondaries");
  const rows = secondaries.map(({ setting, zones_behind, problem }) => [
    [dot(zones_behind > 0 || problem ? "waits" : ""), setting.address],
    [zones_behind > 0 ? `${count(zones_behind, "zone")} behind` : "up to date", problem && `: ${problem}`],
  ]);
  return rows.length > 0 && panel("Secondary servers", table(["Server.state", "State"], rows));
}

/**
 * Explains the relayed queries. Without further groups, every node holds all zones.
 * @param {Group[]} groups
 * @param {Status} status
 */
function groupTable(groups, status) {
  const names = (/** @type {string[]} */ votes) =>
    status.nodes.filter(({ vote }) => votes.includes(vote)).map(({ metadata }) => metadata.name);
  const leaderless = [dot("wrong"), "None"];
  const rows = groups.map(({ group, zones, nodes }) => {
    if (group === 0)
      return [
        ["0 ", h("span.soft.wide", "(settings)")],
        number(zones),
        names(["LEADER"])[0] ?? leaderless,
        names(["LEADER", "VOTER"]).join(", "),
        "All nodes",
      ];
    const voters = nodes.filter(({ votes }) => votes).map(({ node }) => node);
    const leader = leadersOf(status, group).join(", ");
    return [
      group,
      number(zones),
      leader || (status.groups_without_leader.includes(group) ? leaderless : h("span.soft", "Unknown")),
      voters.join(", "),
      nodes.map(({ node, ready }) => (ready ? node : `${node} (not ready)`)).join(", "),
    ];
  });
  return (
    groups.some(({ group }) => group > 0) &&
    panel("Placement groups", [
      table(["Group.state", "Zones", "Leader.state", "Voters", "Held by"], rows),
      h(
        "p.footnote",
        "The other nodes relay a group's queries to its holders. The roles of the nodes refer to group 0.",
      ),
    ])
  );
}

function addNode() {
  dialog("Add a node", [
    h("p", "Create a join token on a primary node:"),
    copyable("swarmctl token create"),
    h("p", "Then run this command on the new machine, before starting the node:"),
    copyable("swarmdnsd join TOKEN"),
  ]);
}

/** @param {Context} context */
export async function swarm({ parameters, signal }) {
  const [title, summary, map] = [heading(), h("p.summary"), new ClusterMap()];
  const [list, routeList, source] = [h("div"), h("div"), h("p.help.source")];
  const [alerts, groups, others] = [h("div.panel"), h("div.panel"), h("div.panel")];
  const idle = checkbox("Show idle routes", { name: "idle" });
  const body = h(
    "div",
    h("section.panel", h("div.title", h("h2", "Nodes"), source, button("Add a node", addNode)), list),
    alerts,
    h(
      "div.swarm",
      panel("Gossip and pheromone routing", map.element),
      h("div", groups, h("section.panel", h("div.title", h("h2", "Routes"), idle), routeList)),
    ),
    others,
  );
  title.setAttribute("aria-live", "polite");
  /** @type {Status} */
  let latest = await get("swarm");
  /** @type {Group[]} */
  let placement = [];
  const showRoutes = () =>
    update(routeList, routeTable(routesOf(nodesOf(latest)), { withIdle: idle.querySelector("input").checked }));
  idle.addEventListener("change", showRoutes);
  followStatus(latest, signal, (status) => {
    latest = status;
    const nodes = nodesOf(status);
    const [routes, rate] = [routesOf(nodes), totalRate(nodes)];
    update(title, verdict(status));
    update(summary, !obstacle.isUnknown && status.verdict.tolerance);
    update(
      source,
      rate !== undefined && `${count(rate, "query", "queries")} per second, `,
      `as ${obstacle.isUnknown ? "last " : ""}seen by ${status.asked_node}`,
    );
    body.classList.toggle("outdated", Boolean(obstacle.isUnknown));
    update(alerts, problemPanel(status.problems, parameters.problem));
    update(list, nodeTable(nodes));
    showRoutes();
    if (placement.length > 0) update(groups, groupTable(placement, status));
    map.show(nodes, routes);
  });
  repeat(signal, REFRESH_MILLIS, groups, async () => {
    placement = []; // An error then stays visible.
    placement = (await get("groups")).groups;
    return groupTable(placement, latest);
  });
  repeat(signal, REFRESH_MILLIS, others, secondaryServers);
  const checklist = h("a.button.push", { href: "#/checklist" }, "Production checklist");
  return [h("div.head", title, summary, checklist), body];
}
