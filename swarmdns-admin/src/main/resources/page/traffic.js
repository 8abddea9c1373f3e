// The traffic view, for the whole cluster or for one zone: a chart and the top lists.
// @ts-nocheck

import { query, seesAll } from "./api.js";
import { chart } from "./chart.js";
import { button, h, heading, put, table, zoneName } from "./dom.js";
import { liveQueries } from "./live-queries.js";
import { loadTraffic, startOf } from "./traffic-period.js";
import { bare, count, moment, number, sentence, when } from "./words.js";
import { showChange } from "./zone-panels.js";

const PERIODS = { "1h": "Hour", "1d": "Day", "7d": "Week", "30d": "Month", "396d": "Year" };
const EXACT_LISTS = ["Nodes", "Responses"];
const ESTIMATE = new Intl.NumberFormat("en", { maximumSignificantDigits: 2 });
const ROWS_MAX = 6;
const REFRESH_MILLIS = 10_000;

const placeOf = (zone, since) =>
  zone ? `#/zone${query({ name: zone, tab: "traffic", since })}` : `#/traffic${query({ since })}`;

/** Anybody can choose a queried name, so it is shown in its escaped ASCII form, and never as a link. */
const queriedName = ({ name }) => h("code", { title: name }, bare(name));

function missingName(entry) {
  const change = entry.deleted_by;
  if (!change) return queriedName(entry);
  const show = () => showChange(change.origin, change.serial);
  return [
    queriedName(entry),
    h("div.hint", `Deleted by ${change.author} ${when(change.time_millis)}. `, button("Show the change", show, "bare")),
  ];
}

/** @param expanded the titles of the lists that show all their entries */
function topList(expanded, title, column, entries, label = ({ name }) => name) {
  if (entries.length === 0) return false;
  const isExact = EXACT_LISTS.includes(title);
  const amount = ({ queries }) => (isExact ? number(queries) : ESTIMATE.format(Number(queries)));
  const content = h("div");
  const bar = ({ queries }) => {
    const element = h("i.bar");
    element.style.width = `${(100 * queries) / entries[0].queries}%`;
    return element;
  };
  const draw = () => {
    const shown = entries.filter((entry, i) => i < ROWS_MAX || entry.deleted_by || expanded.has(title));
    const rows = shown.map((entry) => [[label(entry), bar(entry)], amount(entry)]);
    const expand = () => expanded.add(title) && draw();
    return put(
      content,
      table([column, "Queries.num"], rows),
      shown.length < entries.length && button("Show more", expand, "bare", `Show more: ${title}`),
    );
  };
  return h("section.panel", h("div.title", h("h2", title), !isExact && h("span.help", "estimated")), draw());
}

function report(traffic, since, expanded) {
  const { missing_nodes, since_millis, warnings } = traffic.coverage;
  const list = (...parts) => topList(expanded, ...parts);
  const zoneLink = ({ name }) => h("a", { href: placeOf(name, since) }, zoneName({ origin: name }));
  const responses = Object.entries(traffic.responses)
    .map(([name, queries]) => ({ name: name.toUpperCase(), queries }))
    .filter(({ queries }) => queries > 0)
    .sort((one, other) => other.queries - one.queries);
  return [
    h(
      "div.chart.card",
      h(
        "p.total",
        h("b", count(traffic.queries, "query", "queries")),
        h("span.soft", ` since ${moment(startOf(traffic))}`),
      ),
      chart(traffic),
    ),
    missing_nodes.length > 0 && h("p.footnote", `These figures lack the queries of ${missing_nodes.join(", ")}.`),
    h(
      "div.lists",
      list("Busiest zones", "Zone.name", traffic.zones, zoneLink),
      list("Nodes", "Node", traffic.nodes ?? []),
      list("Top names", "Name", traffic.names, queriedName),
      list("Missing names", "Name", traffic.missing_names, missingName),
      list("Client networks", "Network.data", traffic.networks),
      list("Query types", "Type", traffic.types),
      list("Responses", "Response", responses),
      list("Transports", "Transport", traffic.transports),
      list("Answers per pool target", "Pool and target.data", traffic.targets),
    ),
    h(
      "details.footnote.more",
      h("summary", "About these figures"),
      h(
        "p",
        `Queries have been observed since ${moment(since_millis)}. The chart, the nodes and the responses are exact. `,
        `The other lists start at ${moment(Math.max(traffic.lists_since_millis, startOf(traffic)))}, and come from samples, so their sums can differ from the total. Times are local.`,
      ),
      warnings.map((warning) => h("p", `${sentence(warning)}.`)),
    ),
  ];
}

/** @param {string | undefined} zone absent for the whole cluster */
export async function trafficReport(zone, signal, since = "1d") {
  const content = h("div");
  const problem = h("p.problem", { role: "alert" });
  const expanded = new Set();
  const load = async () => {
    put(content, report(await loadTraffic(zone, since), since, expanded));
    put(problem);
  };
  await load();
  const refresh = async () => {
    if (signal.aborted) return;
    // Redrawing would take the focus, the selection or the open table from the reader.
    const isInUse = content.querySelector(":focus-visible, .tip > *, [open]") || !getSelection().isCollapsed;
    if (!document.hidden && !isInUse) await load().catch((error) => put(problem, error.message));
    setTimeout(refresh, REFRESH_MILLIS);
  };
  setTimeout(refresh, REFRESH_MILLIS);
  const live = seesAll() ? liveQueries(zone, signal) : {};
  const chip = ([period, label]) => {
    const onclick = () => location.replace(placeOf(zone, period));
    return h(
      "button",
      { type: "button", id: `since-${period}`, "aria-pressed": `${period === since}`, onclick },
      label,
    );
  };
  return [
    h(
      "div.periods",
      h("div.chips", { role: "group", "aria-label": "Period" }, Object.entries(PERIODS).map(chip)),
      live.toggle,
    ),
    live.element,
    problem,
    content,
  ];
}

export async function traffic({ parameters, signal }) {
  return [h("div.head", heading("Traffic")), await trafficReport(undefined, signal, parameters.since)];
}
