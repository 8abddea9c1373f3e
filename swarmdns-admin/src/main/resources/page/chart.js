// A stacked chart of query rates over time, with the zone's changes on its time axis.
// @ts-nocheck

import { h, put, svg, table } from "./dom.js";
import { startOf } from "./traffic-period.js";
import { bare, count, moment, number, rate } from "./words.js";

const HEIGHT = 260;
const MARGIN = { top: 28, right: 4, bottom: 22, left: 40 };
const MINUTE = 60_000;
const DAY = 1440 * MINUTE;
const COLUMN_PIXELS_MIN = 6;
const TICK_PIXELS_MIN = 84;
const RATE_TICK_PIXELS_MIN = 45;
const TICK_MINUTES = [1, 2, 5, 10, 15, 30, 60, 120, 180, 360, 720, ...[1, 2, 4, 7, 14, 28].map((n) => n * 1440)];
const MARK_PIXELS_MIN = 12;
const TABLE_ROWS_MAX = 60;

/** The rate of a shorter interval would appear as a peak or as an outage. */
const RATE_MILLIS_MIN = 15_000;

/** From this peak of queries per minute, the chart shows queries per second. */
const PER_SECOND_PEAK_MIN = 300;

/** The layers from the top down, each with the responses that it includes. */
const LAYERS = [
  { id: "answered", label: "Answered", responses: ["noerror", "referral", "truncated"] },
  { id: "nodata", label: "NODATA", responses: ["nodata"] },
  { id: "nxdomain", label: "NXDOMAIN", responses: ["nxdomain"] },
  { id: "dropped", label: "Dropped", responses: ["dropped"] },
  { id: "failed", label: "Refused or failed", responses: ["refused", "servfail", "other"] },
];

const sum = (numbers) => numbers.reduce((total, each) => total + each, 0);
const byLayer = (counts) => LAYERS.map(({ responses }) => sum(responses.map((name) => Number(counts[name]))));
const format = (millis, options) => new Date(Number(millis)).toLocaleString("en-GB", options);

const changesOf = (traffic) => traffic.changes.filter(({ time_millis }) => time_millis >= startOf(traffic));

/** Divides the period into at most `max` columns of whole intervals. Rates are per minute. */
function columnsOf(traffic, max) {
  const [since, until, step] = [startOf(traffic), traffic.until_millis, traffic.step_seconds * 1000].map(Number);
  const first = since - (since % step);
  const length = step * Math.ceil((until - first + 1) / step / max);
  const columns = Array.from({ length: Math.floor((until - first) / length) + 1 }, (_, i) => ({
    from: Math.max(since, first + i * length),
    to: Math.min(until, first + (i + 1) * length),
    counts: LAYERS.map(() => 0),
    changes: [],
  }));
  const at = (millis) => columns[Math.floor((millis - first) / length)] ?? columns.at(millis < first ? 0 : -1);
  for (const { time_millis, responses } of traffic.intervals) {
    const column = at(time_millis);
    column.counts = byLayer(responses).map((queries, i) => queries + column.counts[i]);
  }
  for (const change of changesOf(traffic)) at(change.time_millis).changes.push(change);
  return columns.map((column, i) => ({
    ...column,
    isObserved: column.to > traffic.coverage.since_millis || sum(column.counts) > 0,
    rates: ratesOf(i > 0 && column.to - column.from < RATE_MILLIS_MIN ? [columns[i - 1], column] : [column]),
  }));
}

/** Returns the average rate of each layer over adjacent columns. */
function ratesOf(columns) {
  const millis = Math.max(RATE_MILLIS_MIN, columns.at(-1).to - columns[0].from);
  return LAYERS.map((_, layer) => (sum(columns.map(({ counts }) => counts[layer])) * MINUTE) / millis);
}

/** Returns round values from zero to at least the peak, in at most `max` steps. */
function rateTicks(peak, max) {
  const magnitude = 10 ** Math.floor(Math.log10(peak / max));
  const step = [1, 2, 2.5, 5, 10, 20].map((factor) => factor * magnitude).find((each) => max * each >= peak);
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

function details({ from, to, counts, rates, isObserved }, changes, unit) {
  const layer = ({ id, label }, i) =>
    h("div.value", h(`i.swatch.${id}`), label, h("b", `${rate(rates[i] / unit.divisor)}/${unit.symbol}`));
  return [
    h("b", `${moment(from)} to ${to - from < DAY ? format(to, { timeStyle: "short" }) : moment(to)}`),
    h("div.soft", isObserved ? count(sum(counts), "query", "queries") : "Not observed"),
    isObserved && LAYERS.map(layer),
    changes
      .slice(0, 3)
      .map((each) =>
        h(
          "div",
          `● Serial ${each.serial} of ${bare(each.origin)} by ${each.author}`,
          each.comment && `: ${each.comment}`,
        ),
      ),
    changes.length > 3 && h("div.soft", `and ${count(changes.length - 3, "more change")}`),
  ];
}

/** @param points the outline of a layer. Its stroke omits the parts without queries, which would cover the layer below. */
function band(id, points) {
  const upper = points.map(({ x, top }) => `${x} ${top}`);
  const lower = points.map(({ x, bottom }) => `${x} ${bottom}`).reverse();
  const isDrawn = (i) => i > 0 && !(points[i].isEmpty && points[i - 1].isEmpty);
  return svg(
    `g.${id}`,
    svg("path.area", { d: `M${upper.join("L")}L${lower.join("L")}Z` }),
    svg("path.outline", { d: upper.map((point, i) => `${isDrawn(i) ? "L" : "M"}${point}`).join("") }),
  );
}

/** Lets one mark stand for the changes that follow it closely. */
function spaced(positions) {
  const kept = [];
  for (const x of positions.toSorted((a, b) => a - b))
    if (kept.length === 0 || x - kept.at(-1) >= MARK_PIXELS_MIN) kept.push(x);
  return kept;
}

export class Plot {
  #traffic;
  #height;
  #columns = [];
  #selected = 0;
  #unit;
  #x;
  #cursor = svg("line.cursor", { y1: MARGIN.top, visibility: "hidden" });
  #tip = h("div.tip", { role: "status" });
  #image = svg("svg", {
    role: "img",
    tabindex: 0,
    "aria-label": "Queries over time. The arrow keys select an interval.",
    onpointermove: (event) => this.#point(event),
    onpointerdown: (event) => this.#point(event),
    onpointerleave: ({ pointerType }) => pointerType === "mouse" && this.#hide(),
    onblur: () => this.#hide(),
    onkeydown: ({ key }) => this.#press(key),
  });
  element = h("div.plot", this.#image, this.#tip);

  constructor(height) {
    this.#height = height;
    this.#image.setAttribute("height", height);
    this.#cursor.setAttribute("y2", height - MARGIN.bottom);
    // The chart is drawn in pixels, so that its text keeps its size on a phone.
    new ResizeObserver(() => this.#draw()).observe(this.element);
  }

  show(traffic) {
    this.#traffic = traffic;
    this.#draw();
    return this.element;
  }

  #draw() {
    const [right, bottom] = [this.element.clientWidth - MARGIN.right, this.#height - MARGIN.bottom];
    if (!this.#traffic || right <= MARGIN.left) return;
    const columns = columnsOf(this.#traffic, (right - MARGIN.left) / COLUMN_PIXELS_MIN);
    const [from, to] = [columns[0].from, columns.at(-1).to];
    const peak = Math.max(...columns.map(({ rates }) => sum(rates))) || 1;
    const unit =
      peak < PER_SECOND_PEAK_MIN
        ? { name: "minute", symbol: "min", divisor: 1 }
        : { name: "second", symbol: "s", divisor: 60 };
    const ticks = rateTicks(peak / unit.divisor, Math.floor((bottom - MARGIN.top) / RATE_TICK_PIXELS_MIN));
    const x = (millis) => MARGIN.left + ((millis - from) / (to - from)) * (right - MARGIN.left);
    const y = (value) => bottom - (value / ticks.at(-1)) * (bottom - MARGIN.top);
    const area = ({ id }, layer) => {
      const points = columns.map(({ from, to, rates }) => ({
        x: x((from + to) / 2),
        top: y(sum(rates.slice(layer)) / unit.divisor),
        bottom: y(sum(rates.slice(layer + 1)) / unit.divisor),
        isEmpty: rates[layer] === 0,
      }));
      return band(id, [{ ...points[0], x: MARGIN.left }, ...points, { ...points.at(-1), x: right }]);
    };
    if (columns.length !== this.#columns.length) this.#selected = columns.length;
    this.#columns = columns;
    this.#unit = unit;
    this.#x = x;
    put(
      this.#image,
      svg("text", { x: 0, y: 11 }, `Queries per ${unit.name}`),
      ticks.map((value) => [
        svg("line.grid", { x1: MARGIN.left, x2: right, y1: y(value), y2: y(value) }),
        svg(
          "text.end",
          { x: MARGIN.left - 6, y: y(value) + 4 },
          value.toLocaleString("en", { notation: "compact", maximumSignificantDigits: 3 }),
        ),
      ]),
      LAYERS.map(area),
      timeTicks(from, to, (right - MARGIN.left) / TICK_PIXELS_MIN)
        .filter(([time]) => x(time) < right - 22)
        .map(([time, label]) => [
          svg("line.tick", { x1: x(time), x2: x(time), y1: bottom, y2: bottom + 4 }),
          svg("text.middle", { x: x(time), y: bottom + 18 }, label),
        ]),
      spaced(changesOf(this.#traffic).map(({ time_millis }) => Math.min(x(time_millis), right))).map((cx) =>
        svg(
          "g.change",
          svg("line", { x1: cx, x2: cx, y1: MARGIN.top, y2: bottom }),
          svg("circle", { cx, cy: MARGIN.top, r: 3.5 }),
        ),
      ),
      this.#cursor,
    );
  }

  #point({ clientX }) {
    if (!this.#x) return;
    const left = clientX - this.#image.getBoundingClientRect().left;
    this.#select(this.#columns.findLastIndex(({ from }) => this.#x(from) <= left));
  }

  #press(key) {
    const distance = { ArrowLeft: -1, ArrowRight: 1 }[key];
    if (distance && this.#x) this.#select(this.#selected + distance);
    if (key === "Escape") this.#hide();
  }

  #select(index) {
    this.#selected = Math.max(0, Math.min(index, this.#columns.length - 1));
    const column = this.#columns[this.#selected];
    const x = this.#x((column.from + column.to) / 2);
    // A mark is wider than a narrow column.
    const isNear = (change) =>
      column.changes.includes(change) || Math.abs(this.#x(change.time_millis) - x) <= MARK_PIXELS_MIN;
    put(this.#tip, details(column, changesOf(this.#traffic).filter(isNear), this.#unit));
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

export function legend(traffic) {
  const totals = byLayer(traffic.responses);
  return h(
    "ul.legend",
    LAYERS.map(
      ({ id, label }, i) => totals[i] > 0 && h("li", h(`i.swatch.${id}`), `${label} `, h("b", number(totals[i]))),
    ),
    changesOf(traffic).length > 0 && h("li", h("i.swatch.change"), "Change"),
  );
}

export const chart = (traffic) => [new Plot(HEIGHT).show(traffic), legend(traffic), asTable(traffic)];
