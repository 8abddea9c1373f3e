// A stacked chart of query rates over time, with the zone's changes on its time axis.

import { h, put, svg, table } from "./dom.js";
import { count, moment, number, rate } from "./words.js";

const HEIGHT = 260;
const MARGIN = { top: 24, right: 8, bottom: 38, left: 44 };
const MINUTE = 60_000;
const DAY = 1440 * MINUTE;
const COLUMN_PIXELS_MIN = 2;
const TICK_PIXELS_MIN = 72;
const TICK_MINUTES = [5, 10, 15, 30, 60, 120, 180, 360, 720, ...[1, 2, 4, 7, 14, 28].map((n) => n * 1440)];
const TABLE_ROWS_MAX = 60;

/** The layers from the bottom up, each with the responses that it includes. */
const LAYERS = [
  { id: "answered", label: "Answered", responses: ["noerror", "referral", "truncated"] },
  { id: "nodata", label: "No such type", responses: ["nodata"] },
  { id: "nxdomain", label: "No such name", responses: ["nxdomain"] },
  { id: "failed", label: "Refused, failed or dropped", responses: ["refused", "servfail", "other", "dropped"] },
];

const sum = (numbers) => numbers.reduce((total, each) => total + each, 0);
const byLayer = (counts) => LAYERS.map(({ responses }) => sum(responses.map((name) => Number(counts[name]))));
const format = (millis, options) => new Date(Number(millis)).toLocaleString("en-GB", options);

/** Divides the period into at most `max` columns of whole intervals. Rates are per minute. */
function columnsOf(traffic, max) {
  const [since, until, step] = [traffic.since_millis, traffic.until_millis, traffic.step_seconds * 1000].map(Number);
  const first = since - (since % step);
  const length = step * Math.ceil((until - first + 1) / step / max);
  const columns = Array.from({ length: Math.floor((until - first) / length) + 1 }, (_, i) => ({
    from: Math.max(since, first + i * length),
    to: Math.min(until, first + (i + 1) * length),
    counts: LAYERS.map(() => 0),
    changes: [],
  }));
  const at = (millis) => columns[Math.floor((millis - first) / length)] ?? columns.at(-1);
  for (const { time_millis, responses } of traffic.intervals) {
    const column = at(time_millis);
    column.counts = byLayer(responses).map((queries, i) => queries + column.counts[i]);
  }
  for (const change of traffic.changes) at(change.time_millis).changes.push(change);
  return columns.map((column) => ({
    ...column,
    isObserved: column.to > traffic.coverage.since_millis || sum(column.counts) > 0,
    rates: column.counts.map((queries) => queries / Math.max(1, (column.to - column.from) / MINUTE)),
  }));
}

/** Returns up to six round values, from zero to at least the peak. */
function rateTicks(peak) {
  const magnitude = 10 ** Math.floor(Math.log10(peak / 5));
  const step = [1, 2, 5, 10].map((factor) => factor * magnitude).find((each) => 5 * each >= peak);
  return Array.from({ length: Math.ceil(peak / step) + 1 }, (_, i) => i * step);
}

function monthTicks(from, to, max) {
  const start = new Date(from);
  const months = Math.ceil((to - from) / (30 * DAY) / max);
  return Array.from({ length: max + 1 }, (_, i) =>
    new Date(start.getFullYear(), start.getMonth() + 1 + i * months).getTime(),
  )
    .filter((time) => time <= to)
    .map((time) => [time, format(time, { month: "short", year: "numeric" })]);
}

/** Returns round local times with their labels. */
function timeTicks(from, to, max) {
  if (to - from > 100 * DAY) return monthTicks(from, to, max);
  const step = MINUTE * (TICK_MINUTES.find((minutes) => minutes * MINUTE * max >= to - from) ?? TICK_MINUTES.at(-1));
  const offset = (millis) => new Date(millis).getTimezoneOffset() * MINUTE;
  const ticks = [];
  for (let local = Math.ceil((from - offset(from)) / step) * step; local + offset(local) <= to; local += step) {
    const time = local + offset(local);
    ticks.push([time, format(time, local % DAY === 0 ? { day: "numeric", month: "short" } : { timeStyle: "short" })]);
  }
  return ticks;
}

function details({ from, to, counts, rates, isObserved }, changes) {
  const layer = ({ id, label }, i) => h("div.value", h(`i.swatch.${id}`), label, h("b", `${rate(rates[i])}/min`));
  return [
    h("b", `${moment(from)} to ${to - from < DAY ? format(to, { timeStyle: "short" }) : moment(to)}`),
    h("div.soft", isObserved ? count(sum(counts), "query", "queries") : "Not observed"),
    isObserved && LAYERS.map(layer),
    changes
      .slice(0, 3)
      .map((each) => h("div", `▲ Serial ${each.serial} by ${each.author}`, each.comment && `: ${each.comment}`)),
    changes.length > 3 && h("div.soft", `and ${count(changes.length - 3, "more change")}`),
  ];
}

class Plot {
  #traffic;
  #columns = [];
  #selected = 0;
  #x;
  #cursor = svg("line.cursor", { y1: MARGIN.top, y2: HEIGHT - MARGIN.bottom, visibility: "hidden" });
  #tip = h("div.tip", { role: "status" });
  #image = svg("svg", {
    height: HEIGHT,
    role: "img",
    tabindex: 0,
    "aria-label": "Queries per minute over time. The arrow keys select an interval; a table follows.",
    onpointermove: (event) => this.#point(event),
    onpointerdown: (event) => this.#point(event),
    onpointerleave: ({ pointerType }) => pointerType === "mouse" && this.#hide(),
    onblur: () => this.#hide(),
    onkeydown: ({ key }) => this.#press(key),
  });
  element = h("div.plot", this.#image, this.#tip);

  constructor(traffic) {
    this.#traffic = traffic;
    // The chart is drawn in pixels, so that its text keeps its size on a phone.
    new ResizeObserver(([{ contentRect }]) => contentRect.width > 0 && this.#draw(contentRect.width)).observe(
      this.element,
    );
  }

  #draw(width) {
    const [right, bottom] = [width - MARGIN.right, HEIGHT - MARGIN.bottom];
    const columns = columnsOf(this.#traffic, (right - MARGIN.left) / COLUMN_PIXELS_MIN);
    const [from, to] = [columns[0].from, columns.at(-1).to];
    const ticks = rateTicks(Math.max(...columns.map(({ rates }) => sum(rates))) || 1);
    const x = (millis) => MARGIN.left + ((millis - from) / (to - from)) * (right - MARGIN.left);
    const y = (value) => bottom - (value / ticks.at(-1)) * (bottom - MARGIN.top);
    const area = ({ id }, layer) => {
      const steps = columns.map(
        (each) => `H${Math.min(x(each.from), right - COLUMN_PIXELS_MIN)}V${y(sum(each.rates.slice(0, layer + 1)))}`,
      );
      const isEmpty = columns.every(({ counts }) => counts[layer] === 0);
      return !isEmpty && svg(`path.${id}`, { d: `M${MARGIN.left} ${bottom}${steps.join("")}H${right}V${bottom}Z` });
    };
    const unobserved = x(columns.find(({ isObserved }) => isObserved)?.from ?? to) - MARGIN.left;
    this.#columns = columns;
    this.#selected = columns.length;
    this.#x = x;
    put(
      this.#image,
      svg("text", { x: 0, y: 11 }, "Queries per minute"),
      svg("rect.unobserved", { x: MARGIN.left, y: MARGIN.top, width: unobserved, height: bottom - MARGIN.top }),
      ticks.map((value) => [
        svg("line.grid", { x1: MARGIN.left, x2: right, y1: y(value), y2: y(value) }),
        svg("text.end", { x: MARGIN.left - 6, y: y(value) + 4 }, value.toLocaleString("en", { notation: "compact" })),
      ]),
      unobserved > 100 && svg("text.middle", { x: MARGIN.left + unobserved / 2, y: MARGIN.top + 22 }, "Not observed"),
      LAYERS.map(area).reverse(),
      timeTicks(from, to, (right - MARGIN.left) / TICK_PIXELS_MIN).map(([time, label]) => [
        svg("line.tick", { x1: x(time), x2: x(time), y1: bottom, y2: bottom + 5 }),
        x(time) < right - 22 && svg("text.middle", { x: x(time), y: bottom + 28 }, label),
      ]),
      this.#traffic.changes.map(({ time_millis }) =>
        svg("path.change", { d: `M${x(time_millis)} ${bottom + 2}l5 9h-10z` }),
      ),
      this.#cursor,
    );
  }

  #point({ clientX }) {
    const left = clientX - this.#image.getBoundingClientRect().left;
    this.#select(this.#columns.findLastIndex(({ from }) => this.#x(from) <= left));
  }

  #press(key) {
    const distance = { ArrowLeft: -1, ArrowRight: 1 }[key];
    if (distance) this.#select(this.#selected + distance);
    if (key === "Escape") this.#hide();
  }

  #select(index) {
    this.#selected = Math.max(0, Math.min(index, this.#columns.length - 1));
    const column = this.#columns[this.#selected];
    const x = this.#x((column.from + column.to) / 2);
    // A mark is wider than a narrow column.
    const isNear = (change) => column.changes.includes(change) || Math.abs(this.#x(change.time_millis) - x) <= 5;
    put(this.#tip, details(column, this.#traffic.changes.filter(isNear)));
    const [width, room] = [this.#tip.offsetWidth, this.element.clientWidth];
    this.#tip.style.left = `${Math.max(0, Math.min(x > room / 2 ? x - 12 - width : x + 12, room - width))}px`;
    for (const [name, value] of Object.entries({ x1: x, x2: x, visibility: "visible" }))
      this.#cursor.setAttribute(name, value);
  }

  #hide() {
    put(this.#tip);
    this.#cursor.setAttribute("visibility", "hidden");
  }
}

function asTable(traffic) {
  const rows = columnsOf(traffic, TABLE_ROWS_MAX)
    .filter(({ isObserved }) => isObserved)
    .map(({ from, counts, changes }) => [moment(from), ...counts.map(number), changes.length]);
  const columns = ["From.state", ...LAYERS.map(({ label }) => `${label}.num`), "Changes.num"];
  const shown = (cells) => (traffic.origin ? cells : cells.slice(0, -1));
  const region = { role: "region", tabindex: 0, "aria-label": "Queries in each interval" };
  return h(
    "details",
    h("summary", "Show as a table"),
    h("div.scrolls", region, table(shown(columns), rows.map(shown))),
  );
}

export function chart(traffic) {
  const totals = byLayer(traffic.responses);
  const legend = LAYERS.map(({ id, label }, i) => h("li", h(`i.swatch.${id}`), `${label} `, h("b", number(totals[i]))));
  return h(
    "div.chart",
    new Plot(traffic).element,
    h("ul.legend", legend, traffic.changes.length > 0 && h("li", "▲ Change to the zone")),
    asTable(traffic),
  );
}
