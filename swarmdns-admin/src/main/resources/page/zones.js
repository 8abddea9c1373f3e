// The zone list, with search, filters and sorting, and the dialog for importing zones.
// @ts-nocheck

import { convert, events, get, isOwner, mayEdit, query, seesAll, send } from "./api.js";
import { isBlocked, obstacle } from "./banner.js";
import { button, dialog, dot, field, h, heading, panel, put, sheet, table, zoneName } from "./dom.js";
import { newZone, privacyField } from "./new-zone.js";
import { importText, textFields } from "./review.js";
import { count, inView, items, number, splitZone, when } from "./words.js";
import { SCANNED_MAX, trouble, troubledZones } from "./zone-troubles.js";

const PAGE_SIZE = 100;

/** For each sortable column, the order that the first click selects. */
const ORDERS = { Zone: "name", Records: "-records", "Last change": "-changed" };

const FILTERS = {
  "": "All",
  troubled: "With problems",
  pending: "With pending steps",
  changed: "Changed in 24 h",
  unsigned: "Unsigned",
  secondary: "Secondary",
};

const address = (name, filter) => `#/zone${query({ name, filter })}`;
export const openZone = (origin) => location.assign(address(origin));

export const source = (zone) => zone.primaries.join(", ") || (zone.follows_node && `a file on ${zone.follows_node}`);

function status(zone) {
  if (obstacle.isUnknown) return h("span.soft", "Unknown");
  if (zone.unreachable) return [dot("wrong"), "Unreachable"];
  if (zone.failure) return [dot(zone.awaited ? "wrong" : "waits"), zone.awaited ? "Not loaded" : "Out of date"];
  if (zone.awaited) return [dot("waits"), "Loading"];
  if (isBlocked(zone.group)) return [dot("waits"), "Read-only"];
  return zone.warnings.length > 0 ? [dot("waits"), "Has problems"] : [dot(), "Live"];
}

function row(zone) {
  const isLoaded = !zone.unreachable && !zone.awaited;
  return [
    h("a", { href: address(zone.origin) }, zoneName(zone)),
    status(zone),
    isLoaded && number(zone.records),
    isLoaded && (zone.is_signed ? "Signed" : h("span.soft", "Unsigned")),
    source(zone) || "This cluster",
    zone.changed_by && `${when(zone.changed_millis)} by ${zone.changed_by}`,
    zone.group,
  ];
}

export function importZone(view) {
  const fields = [
    field("Name", "name", { required: true, placeholder: "example.org" }),
    textFields(),
    privacyField(),
    isOwner() && [
      field("Or transfer the zone from these primary servers (IP addresses)", "primaries"),
      field("TSIG key for the transfer (optional)", "key"),
    ],
    h("p.help", "To import all zones of another server, use ", h("code", "swarmctl import-config"), "."),
  ];
  dialog(view ? `Import zone into view ${view}` : "Import zone", fields, "Continue", async (values) => {
    const name = inView((await convert({ zone: values.name })).zone, view);
    if (!values.primaries) return importText(name, values, () => openZone(name));
    await send("POST", "zones?rrsets=false", {
      name,
      kind: "Slave",
      private: Boolean(values.private),
      masters: items(values.primaries),
      slave_tsig_key_ids: items(values.key),
    });
    return openZone(name);
  });
}

async function found(text) {
  const hits = await get(`search-data${query({ q: `*${text}*`, object_type: "record", max: 50 })}`);
  const rows = hits.map((hit) => [
    h(
      "a",
      { href: address(hit.zone, text) },
      zoneName({ origin: hit.zone.replace(splitZone(hit.zone).origin, () => hit.name) }),
    ),
    hit.type,
    hit.content,
  ]);
  return panel(
    hits.length === 50 ? "First 50 matching records" : "Matching records",
    hits.length > 0
      ? table(["Name.name", "Type.type", "Data.data"], rows, "stacked")
      : h("p.soft", "No records found."),
  );
}

async function deleted(contains) {
  const undelete = ({ origin, group }) =>
    send("POST", "changesets", { zones: [{ origin, group, undelete: true }] }).then(() => openZone(origin));
  const rows = (await get(`deleted-zones${query({ contains })}`)).zones
    .slice(0, 100)
    .map((zone) => [
      zoneName(zone),
      `${zone.deleted_by}, ${when(zone.deleted_millis)}`,
      zone.recoverable ? mayEdit() && button("Undelete", () => undelete(zone), "bare") : "only in backups",
    ]);
  return rows.length > 0
    ? sheet(table(["Zone.name", "Deleted by", ".actions"], rows, "stacked"))
    : h("p.soft", "No deleted zones.");
}

function sortButton(cell, current, go) {
  const first = ORDERS[cell.textContent];
  if (!first) return;
  const key = first.replace("-", "");
  const isSorted = current.replace("-", "") === key;
  if (isSorted) cell.setAttribute("aria-sort", current === key ? "ascending" : "descending");
  const reversed = current === key ? `-${key}` : key;
  const onclick = () => go({ sort: isSorted ? reversed : first });
  put(cell, h("button.sort", { id: `sort-${key}`, onclick }, cell.textContent));
}

function listed(page, { sort, offset }, go) {
  const columns = [
    "Zone.name",
    "Status.state",
    "Records.num",
    "DNSSEC.wide",
    "Source.wide.soft",
    "Last change.wide.soft",
  ];
  if (page.zones.some(({ group }) => group > 0)) columns.push("Placement group.num.wide.soft");
  const list = table(
    columns,
    page.zones.map((zone) => row(zone).slice(0, columns.length)),
  );
  for (const [i, element] of [...list.tBodies[0].rows].entries()) {
    const steps = page.zones[i].pending.map(({ title }) => title).join("; ");
    const text = [trouble(page.zones[i]), steps && `Pending: ${steps}.`].filter(Boolean).join(" ");
    if (text)
      element.after(
        h("tr.remark", h(trouble(page.zones[i]) ? "td.hint" : "td.help", { colspan: columns.length }, text)),
      );
  }
  for (const cell of list.tHead.rows[0].cells) sortButton(cell, sort, go);
  const turn = (pages) => go({ offset: Math.max(0, offset + pages * PAGE_SIZE) });
  return [
    sheet(list),
    (page.more || offset > 0) &&
      h(
        "div.pages",
        h("span.soft", `Zones ${number(offset + 1)} to ${number(offset + page.zones.length)}`),
        offset > 0 && button("Previous", () => turn(-1)),
        page.more && button(`Next ${PAGE_SIZE}`, () => turn(1)),
      ),
  ];
}

const welcome = () =>
  h(
    "div.empty",
    h("h2", "There are no zones yet"),
    mayEdit() &&
      h("p.soft", "Click New zone to start from scratch, or Import zone if you have a zone file or an export."),
  );

/** A record search reads every zone, so in a large cluster it runs only when the user requests it. */
function recordSearch(text, cluster) {
  const records = h("div.more");
  const search = () => {
    put(records, panel("Matching records", h("p.soft", "Searching…")));
    return convert({ search: text })
      .then((input) => found(input.search))
      .catch((error) => error.message)
      .then((content) => put(records, content));
  };
  if (text.length > 2 && !(cluster.records > 100_000)) search();
  else if (text) put(records, button("Also search in records", search));
  return records;
}

/** @param troubled the zones with problems, as far as they were checked */
function verdict(cluster, troubled) {
  const amount = troubled.zones.length;
  if (amount > 0) {
    const text = `${troubled.more ? "At least " : ""}${count(amount, "zone has", "zones have")} problems`;
    return [dot("waits"), text];
  }
  const isUnconfirmed = troubled.note || obstacle.problem || Number(cluster.zones) === 0;
  return isUnconfirmed ? "Zones" : [dot(), "No zone has problems"];
}

export async function zones({ parameters, signal }) {
  const cluster = seesAll() && (await get("swarm"));
  const isSmall = !(cluster.zones > SCANNED_MAX);
  const { q = "", only = "", view, sort = isSmall ? "name" : "" } = parameters;
  const offset = Number(parameters.offset ?? 0);
  const go = (changed) => location.assign(`#/zones${query({ q, only, view, sort, ...changed })}`);
  // The node cannot decode labels with ß or ς, which IDNA2003 lacks, so the browser encodes those.
  const contains = (/[ßς]/.test(q) && URL.parse(`http://${q}`)?.hostname) || q.normalize();
  const [page, troubled] = await Promise.all([
    only !== "deleted" &&
      get(
        `overview${query({ contains, only, view, sort, offset, without_dnssec: true, findings: only === "troubled" })}`,
      ),
    troubledZones(cluster),
  ]);
  const findings = new Map(troubled.zones.map((zone) => [zone.origin, zone.warnings]));
  for (const zone of page.zones ?? []) zone.warnings = findings.get(zone.origin) ?? zone.warnings;
  const list = h("div", page ? [] : await deleted(q && (await convert({ search: q })).search));
  const none =
    q || only || offset || view ? h("p.soft", q ? "No zone name matches." : "No matching zones.") : welcome();
  const title = heading();
  const draw = () => {
    put(title, (q && `Results for “${q}”`) || (view ? `Zones in view ${view}` : verdict(cluster, troubled)));
    if (page) put(list, page.zones.length > 0 ? listed(page, { sort, offset }, go) : none);
  };
  draw();
  events.addEventListener("availability", draw, { signal });
  const chips = Object.entries({ ...FILTERS, ...(seesAll() && { deleted: "Deleted" }) }).map(([value, label]) =>
    h(
      "button",
      { id: `only-${value}`, "aria-pressed": String(value === only), onclick: () => go({ only: value }) },
      label,
      value === "troubled" &&
        troubled.zones.length > 0 &&
        h("span.badge.waits", " ", dot("waits"), troubled.zones.length, troubled.more && "+"),
    ),
  );
  const model = page.zones
    ?.filter((zone) => !source(zone) && !zone.unreachable && !zone.private && !splitZone(zone.origin).view)
    .toSorted((a, b) => b.changed_millis - a.changed_millis)[0];
  const create = () => newZone(model?.origin, openZone, view);
  return [
    h(
      "div.head",
      title,
      cluster && !view && !q && h("p.summary.wide", `${count(cluster.zones, "zone")} in total`),
      mayEdit() &&
        h(
          "div.push",
          button("Import zone", () => importZone(view)),
          button("New zone", create, "main"),
        ),
    ),
    (only || !q || page.zones.length > 0) && h("div.chips", chips),
    only !== "troubled" && troubled.note && h("p.help", troubled.note),
    list,
    recordSearch(q, cluster),
  ];
}
