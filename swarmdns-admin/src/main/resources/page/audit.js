// The audit log, with filters that are kept in the URL.

import { convert, get, query } from "./api.js";
import { commentOf, HistoryReader } from "./change-text.js";
import { button, field, form, h, heading, news, put, sheet, table, zoneName } from "./dom.js";
import { settingText } from "./words.js";

/** @import { Context, Values } from "./controls.js" */

/**
 * @typedef {{ origin: string, serial: number, serial_before: number, rrsets_changed: number, created: boolean,
 *   deleted: boolean }} ZoneChange
 * @typedef {{ time_millis: string, author: string, node: string, comment: string, request_id: string,
 *   routine: boolean, zones: ZoneChange[], settings: string[] }} AuditEntry
 */

const ENTRIES_MIN = 50;

/** The limit of the API. */
const ENTRIES_MAX = 10_000;

/** One entry can describe thousands of zones or settings. */
const LINES_SHOWN_MAX = 5;

/** The records of a change are read with two requests, so only the newest changes show them. */
const DESCRIBED_MAX = 50;

const DAY = new Intl.DateTimeFormat("en-GB", { dateStyle: "full" });
const TIME = new Intl.DateTimeFormat("en-GB", { timeStyle: "medium" });
const TIME_ZONE = TIME.resolvedOptions().timeZone;

/**
 * @param {ZoneChange} zone
 * @param {(() => Promise<unknown>) | false} describe returns the changed records
 */
function zoneChange(zone, describe) {
  if (zone.deleted) return [zoneName(zone), " deleted"];
  const verb = (zone.created && "created") || (zone.rrsets_changed > 0 ? "changed" : "replaced");
  const href = (/** @type {object} */ place) => `#/zone${query({ name: zone.origin, ...place })}`;
  // Only a change with a new serial has a diff in the history.
  const hasDiff = verb === "changed" && zone.serial !== zone.serial_before;
  const text = h("span", verb);
  if (hasDiff && describe) describe().then((records) => put(text, records));
  return [
    h("a.zone-link", { href: href({}) }, zoneName(zone)),
    " ",
    text,
    " ",
    h(
      "a.serial",
      { href: href({ tab: "history", serial: hasDiff ? zone.serial : undefined }) },
      `serial ${zone.serial}`,
    ),
  ];
}

/**
 * @param {AuditEntry} entry
 * @param {HistoryReader | false} history
 */
function row({ time_millis, author, node, comment, request_id, zones, settings }, history) {
  const changes = zones.map((zone) =>
    zoneChange(zone, history && zones.length === 1 && (() => history.describeAudited(zone, request_id))),
  );
  const lines = [...changes, ...new Set(settings.map(settingText))].map((line) => h("div", line));
  const rest = lines.splice(LINES_SHOWN_MAX);
  return [
    TIME.format(Number(time_millis)),
    [author, node && [" ", h("span.help", `via ${node}`)]],
    [
      lines,
      rest.length > 0 && h("details", h("summary", `${rest.length} more`), rest),
      comment && h("p.help", commentOf({ comment })),
    ],
  ];
}

/** @param {AuditEntry[]} entries */
function entryTable(entries) {
  const history = new HistoryReader(DESCRIBED_MAX);
  const rows = entries.map((entry, i) => row(entry, i < DESCRIBED_MAX && history));
  const list = table(["Time.state.soft", "Author.name", "Change"], rows, "stacked.audit");
  const days = entries.map(({ time_millis }) => DAY.format(Number(time_millis)));
  for (const [i, element] of [...list.tBodies[0].rows].entries())
    if (days[i] !== days[i - 1]) element.before(h("tr.day", h("th", { colspan: 3, scope: "rowgroup" }, days[i])));
  return sheet(list);
}

/**
 * @param {Values} filters the dates are in the browser's time zone, and both are inclusive
 * @param {number} limit
 * @returns {Promise<{ entries: AuditEntry[], more: boolean, unreachable_groups: number[] }>}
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
    const { entries, more, unreachable_groups } = await read(parameters, limit);
    const earlier =
      limit < ENTRIES_MAX
        ? button("Earlier entries", () => load(Math.min(2 * limit, ENTRIES_MAX)))
        : "To see earlier entries, narrow the filters.";
    put(
      list,
      news(
        unreachable_groups.map((group) => `Placement group ${group} is unreachable, so its entries may be missing.`),
      ),
      entries.length > 0 ? entryTable(entries) : h("p.soft", "No matching entries."),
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
    field("Author", "author", { value: parameters.author, placeholder: "name or TSIG key" }),
    field("From", "from", { value: parameters.from, type: "date" }),
    field("Until", "until", { value: parameters.until, type: "date" }),
    h("button", { id: "filter-audit" }, "Filter"),
  );
  return [h("div.head", heading("Audit log"), h("p.summary", `Time zone: ${TIME_ZONE}`)), filters, list];
}
