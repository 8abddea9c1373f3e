// The audit log, with filters that are kept in the URL.

import { convert, get, query } from "./api.js";
import { button, field, form, h, heading, put, table, zoneName } from "./dom.js";

/** @import { Context, Values } from "./controls.js" */

/**
 * @typedef {{ origin: string, serial: number, serial_before: number, rrsets_changed: number, created: boolean,
 *   deleted: boolean }} ZoneChange
 * @typedef {{ time_millis: string, author: string, node: string, comment: string, zones: ZoneChange[],
 *   settings: string[] }} Entry
 */

const ENTRIES_MIN = 50;

/** The limit of the API. */
const ENTRIES_MAX = 10_000;

/** One entry can describe thousands of zones or settings. */
const LINES_SHOWN_MAX = 5;

const TIME = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeStyle: "long" });

/** @param {ZoneChange} zone */
function zoneChange(zone) {
  if (zone.deleted) return [zoneName(zone), " deleted"];
  const verb = (zone.created && "created") || (zone.rrsets_changed > 0 ? "edited" : "replaced");
  const link = (/** @type {object} */ place, /** @type {unknown} */ text) =>
    h("a.link", { href: `#/zone${query({ name: zone.origin, ...place })}` }, text);
  // Only an edit with a new serial has a diff in the history.
  const hasDiff = verb === "edited" && zone.serial !== zone.serial_before;
  const change = link({ tab: "history", serial: hasDiff ? zone.serial : undefined }, `serial ${zone.serial}`);
  return [link({}, zoneName(zone)), ` ${verb}, `, change];
}

/** @param {Entry} entry */
function row({ time_millis, author, node, comment, zones, settings }) {
  const lines = [...zones.map(zoneChange), ...new Set(settings)].map((line) => h("div", line));
  const rest = lines.splice(LINES_SHOWN_MAX);
  return [
    TIME.format(Number(time_millis)),
    [author, node && h("p.help", `via ${node}`)],
    [
      lines,
      rest.length > 0 && h("details", h("summary", `${rest.length} more`), rest),
      comment && h("p.help", comment),
    ],
  ];
}

/**
 * @param {Values} filters the dates are in the browser's time zone, and both are inclusive
 * @param {number} limit
 * @returns {Promise<{ entries: Entry[], more: boolean }>}
 */
async function read({ zone, author, from, until }, limit) {
  const request = {
    origin: zone?.trim() ? (await convert({ zone })).zone : undefined,
    author: author?.trim() || undefined,
    from_millis: from ? Math.max(0, Date.parse(`${from}T00:00`)) : undefined,
    until_millis: until ? Math.max(1, Date.parse(`${until}T24:00`)) : undefined,
    limit,
  };
  return get(`audit${query(request)}`);
}

/** @param {Context} context */
export async function audit({ parameters, again }) {
  const list = h("div");
  const load = async (/** @type {number} */ limit) => {
    const { entries, more } = await read(parameters, limit);
    const earlier =
      limit < ENTRIES_MAX
        ? button("Earlier entries", () => load(Math.min(2 * limit, ENTRIES_MAX)))
        : "To see earlier entries, narrow the filters.";
    put(
      list,
      entries.length > 0
        ? table(["Time.state.soft", "Author.name", "Change"], entries.map(row), "stacked")
        : h("p.soft", "No matching entries."),
      more && h("p.more", earlier),
    );
  };
  await load(ENTRIES_MIN).catch((error) => put(list, h("p.problem", error.message)));
  const apply = (/** @type {Values} */ values) => {
    history.replaceState(null, "", `#/audit${query(values)}`);
    return again();
  };
  const filters = form(
    "filters",
    apply,
    field("Zone", "zone", { value: parameters.zone, placeholder: "all zones" }),
    field("Author", "author", { value: parameters.author, placeholder: "exact name or TSIG key" }),
    field("From", "from", { value: parameters.from, type: "date" }),
    field("Until", "until", { value: parameters.until, type: "date" }),
    h("button", { id: "filter-audit" }, "Filter"),
  );
  return [h("div.head", heading("Audit log")), filters, list];
}
