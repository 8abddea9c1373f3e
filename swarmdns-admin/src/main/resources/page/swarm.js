// The cluster view: whether zones can be changed, the state and load of each node, and warnings.

import { events, get } from "./api.js";
import { obstacle } from "./banner.js";
import { button, copyable, dialog, dot, h, heading, news, panel, table, update } from "./dom.js";
import { drawMap, emptyMap } from "./swarm-map.js";
import { count, number, sentence, when } from "./words.js";

/** The last two status reports of each node. Collected in every view. */
let heard = new Map();

events.addEventListener("swarm", ({ detail: { status, others } }) => {
  heard = new Map(
    [...others, status].map((now) => {
      const known = heard.get(now.asked_node);
      return [now.asked_node, known?.now.time_millis === now.time_millis ? known : { now, before: known?.now }];
    }),
  );
});

function rateOf(name) {
  const { now, before } = heard.get(name) ?? {};
  return before && Math.max(0, (1000 * (now.queries - before.queries)) / (now.time_millis - before.time_millis));
}

function standing(node, status) {
  const lag = status.committed_index - node.applied_index;
  if (node.liveness === "SILENT") return ["wrong", "unreachable"];
  if (obstacle.isUnknown) return ["waits", "unknown"];
  if (node.digest_differs) return ["wrong", "zone data differs"];
  if (node.metadata.phase !== "READY")
    return ["waits", node.draining || node.metadata.phase === "DRAINING" ? "draining" : "catching up"];
  if (lag > 10) return ["waits", `${count(lag, "change")} behind`];
  return node.metadata.troubles.length === 0 ? ["", "healthy"] : ["waits", "has warnings"];
}

function nodesOf(status) {
  return status.nodes.map((node) => {
    const { name, region, version } = node.metadata;
    const [state, doing] = standing(node, status);
    const vote = { LEADER: "leader", VOTER: "voter" }[node.vote] ?? "non-voting";
    const role = node.role === "PRIMARY" ? vote : `${node.role.toLowerCase()}, ${vote}`;
    const isSilent = node.liveness === "SILENT";
    const seen =
      isSilent &&
      !node.never_heard &&
      node.last_heard_millis_ago > 60_000 &&
      `last seen ${when(Date.now() - node.last_heard_millis_ago)}`;
    return { name, region: region || "unknown", version, state, doing, role, seen, isSilent, rate: rateOf(name) };
  });
}

function nodeTable(nodes) {
  const list = table(
    ["Node.name", "State.state", "Role", "Region.wide", "Version.wide.soft", "Queries/s.num"],
    nodes.map((node) => [
      node.name,
      [dot(node.state), sentence(node.doing), node.seen && h("span.soft.wide", `, ${node.seen}`)],
      sentence(node.role),
      node.region,
      node.version,
      node.rate !== undefined && number(node.rate),
    ]),
  );
  for (const [i, node] of nodes.entries()) list.tBodies[0].rows[i].classList.toggle("down", node.isSilent);
  return list;
}

/** Puts the remedy, the nodes and the start time of a problem on lines of their own. */
function describe({ message, remedy, nodes, since_millis }) {
  const source = nodes.length > 0 ? ` on ${nodes.join(", ")}` : "";
  return [
    sentence(message),
    remedy && h("p.help", sentence(remedy)),
    h("p.help", `First reported ${when(Number(since_millis))}${source}`),
  ];
}

function problems(status) {
  const failures = status.problems.filter(({ severity }) => severity === "CRITICAL");
  const warnings = status.problems.filter(({ severity }) => severity !== "CRITICAL");
  return [
    failures.length > 0 && panel("Failures", news(failures.map(describe), "wrong")),
    panel("Warnings", news(warnings.map(describe)) || h("p.soft", "None.")),
  ];
}

const trailsNow = () =>
  [...heard]
    .sort(([a], [b]) => a.localeCompare(b))
    .flatMap(([from, { now, before }]) =>
      now.trails
        .filter(({ connected, ejected, node }) => connected && !ejected && heard.has(node))
        .map((each) => ({
          ...each,
          from,
          isUsed: Number(each.answers) > before?.trails.find(({ node }) => node === each.node)?.answers,
        })),
    );

function verdict(status) {
  if (obstacle.isUnknown) return "The state of the cluster is unknown";
  const silent = status.nodes.filter(({ liveness }) => liveness === "SILENT").map(({ metadata }) => metadata.name);
  const nodes =
    silent.length > 0
      ? `${silent.join(", ")} ${silent.length === 1 ? "is" : "are"} unreachable`
      : count(status.nodes.length, "node");
  const isSealed = status.problems.some(({ code }) => code === "key-seal");
  return `${nodes}; ${obstacle.problem?.toLowerCase() ?? `${isSealed ? "only unsigned" : "all"} zones can be changed`}`;
}

async function followers() {
  const rows = (await get("secondaries")).secondaries.map(({ setting, zones_behind, problem }) => [
    [dot(zones_behind > 0 || problem ? "waits" : ""), setting.address],
    [zones_behind > 0 ? `${count(zones_behind, "zone")} behind` : "up to date", problem && `: ${problem}`],
  ]);
  return rows.length > 0 && panel("Secondary servers", table(["Server", "State"], rows));
}

function addNode() {
  dialog("Add a node", [
    h("p", "Create a join token on a primary node:"),
    copyable("swarmctl token create"),
    h("p", "Then run this command on the new machine, before starting the node:"),
    copyable("swarmdnsd join TOKEN"),
  ]);
}

const routeTable = (trails) =>
  table(
    ["Route", "Relayed.num", "Delay.num"],
    trails.map((each) => [
      `${each.from} → ${each.node}`,
      number(each.answers),
      `${(each.expected_micros / 1000).toFixed(1)} ms`,
    ]),
  );

export async function swarm({ signal }) {
  const [title, facts, map] = [heading(), h("div.facts"), emptyMap()];
  const [list, alerts, routes, others] = [h("div"), h("div.panel"), h("div.panel"), h("div.panel")];
  const nodePanel = h("section.panel", h("div.title", h("h2", "Nodes"), button("Add a node", addNode)), list);
  const body = h("div", nodePanel, alerts, h("div.swarm", panel("Map", map), h("div", routes, others)));
  title.setAttribute("aria-live", "polite");
  let status = await get("swarm");
  const draw = () => {
    const [nodes, trails] = [nodesOf(status), trailsNow()];
    const rates = [...heard.keys()].map(rateOf).filter((rate) => rate !== undefined);
    const total = Math.round(rates.reduce((sum, rate) => sum + rate, 0));
    update(title, verdict(status));
    update(
      facts,
      rates.length > 0 && h("span", `${count(total, "query", "queries")} per second`),
      h("span", count(status.zones, "zone")),
      h("span", `as ${obstacle.isUnknown ? "last " : ""}seen by ${status.asked_node}`),
    );
    body.classList.toggle("outdated", Boolean(obstacle.isUnknown));
    update(list, nodeTable(nodes));
    update(alerts, problems(status));
    drawMap(map, nodes, trails);

    update(routes, panel("Query routing between nodes", trails.length > 0 ? routeTable(trails) : h("p.soft", "None.")));
  };
  const ask = () =>
    followers()
      .catch((error) => h("p.problem", error.message))
      .then((content) => update(others, content));
  let seconds = 0;
  draw();
  ask();
  events.addEventListener("availability", draw, { signal });
  events.addEventListener(
    "swarm",
    ({ detail }) => {
      status = detail.status;
      draw();
      if (++seconds % 10 === 0) ask();
    },
    { signal },
  );
  const checklist = h("a.link.push", { href: "#/checklist" }, "Production checklist");
  return [h("div.head", title, checklist, facts), body];
}
