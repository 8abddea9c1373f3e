// Selects the records to show: filters, sort order and paging. The node applies them to the whole zone.
// @ts-nocheck

import { convert, get, query, zonePath } from "./api.js";
import { button, h, patiently, put, update } from "./dom.js";
import { TYPES } from "./record-types.js";
import { count, number, sentence, when } from "./words.js";

const PAGE_RRSETS = 500;
const COLUMNS = { name: "Name", type: "Type", ttl: "TTL", data: "Data", usage: "Queries" };
const UNUSED_DAYS = [1, 7, 30, 90, 365];
export const DNSSEC_TYPES = ["CDNSKEY", "CDS", "DNSKEY", "NSEC", "NSEC3", "NSEC3PARAM", "RRSIG"];

const sum = (numbers) => numbers.reduce((total, each) => total + each, 0);

/** Returns the number of records other than DNSSEC records. */
const total = (counts) => sum(Object.entries(counts).map(([type, n]) => (DNSSEC_TYPES.includes(type) ? 0 : n)));

export class RecordList {
  #origin;
  #reload;
  #afterEditor;
  #sort = "name";
  #cursors = [];
  #next;
  #filter;
  #type;
  #unused;
  coverage = h("div");
  head = h("tr");
  pager = h("div.pager");

  /** @param afterEditor closes the open record form, and then runs an action */
  constructor(origin, filter, reload, afterEditor) {
    this.#origin = origin;
    this.#reload = reload;
    this.#afterEditor = afterEditor;
    const restart = () => this.#turnTo([]);
    this.#filter = h("input.field", {
      type: "search",
      value: filter,
      placeholder: "Filter by name, type or data",
      "aria-label": "Filter records",
      oninput: patiently(restart),
    });
    this.#type = h("select.field", { "aria-label": "Filter by type", onchange: () => afterEditor(restart) });
    this.#unused = h(
      "select.field.unused",
      { "aria-label": "Filter by usage", onchange: () => afterEditor(restart) },
      h("option", { value: "" }, "All records"),
      UNUSED_DAYS.map((days) => h("option", { value: `${days}d` }, `Unused for ${count(days, "day")}`)),
    );
    this.tools = [this.#filter, this.#type, this.#unused];
    const cells = Object.entries(COLUMNS).map(([column, label]) =>
      h(
        column === "usage" ? "th.num" : "th",
        { "data-column": column },
        button(label, () => afterEditor(() => this.#sortBy(column)), "sort"),
      ),
    );
    put(this.head, cells, h("th", h("span.unseen", "Actions")));
  }

  #sortBy(column) {
    this.#sort = this.#sort === column ? `-${column}` : column;
    return this.#turnTo([]);
  }

  #turnTo(cursors) {
    this.#cursors = cursors;
    return this.#reload();
  }

  async load() {
    const selection = { type: this.#type.value, sort: this.#sort, after: this.#cursors.at(-1), limit: PAGE_RRSETS };
    const path = (contains) =>
      `${zonePath(this.#origin)}/records${query({ contains, unused: this.#unused.value, hidden: true, ...selection })}`;
    // The records must load even if the statistics are disabled.
    const read = (contains) => get(`${path(contains)}&usage`).catch(() => get(path(contains)));
    const text = this.#filter.value.trim();
    const isFiltered = Boolean(text || this.#unused.value);
    const page = { ...(await read(text)), isFiltered };
    if (page.rrsets.length > 0 || /^[ -~]*$/.test(text)) return page;
    // No comment contains the Unicode text, so search for it as an IDNA name.
    return { ...(await read((await convert({ search: text })).search)), isFiltered };
  }

  /** Describes the size of the zone, or of the filtered part. The node does not count the records of a large zone. */
  static size({ zone, counts, isFiltered }) {
    if (counts) return count(total(counts), isFiltered ? "matching record" : "record");
    return `${count(zone.records, "record")}${zone.is_signed ? " including DNSSEC" : ""}`;
  }

  show(page) {
    for (const cell of this.head.querySelectorAll("[data-column]")) {
      const direction = this.#sort.startsWith("-") ? "descending" : "ascending";
      cell.ariaSort = this.#sort.endsWith(cell.dataset.column) ? direction : null;
    }
    this.#showTypes(page);
    this.#showCoverage(page);
    this.#showPager(page);
  }

  #showCoverage({ coverage }) {
    const isRelevant =
      coverage && (this.#unused.value || this.#sort.endsWith("usage") || coverage.missing_nodes.length > 0);
    update(
      this.coverage,
      isRelevant &&
        h(
          "p.footnote",
          `The observation of queries started ${when(coverage.since_millis)}. `,
          coverage.warnings.map((warning) => `${sentence(warning)}. `),
        ),
    );
  }

  #showTypes({ counts }) {
    const selected = this.#type.value;
    const types = [...new Set([...Object.keys(counts ?? TYPES), selected])].filter(Boolean).sort();
    const option = (value) => h("option", { value }, value, counts && ` (${number(counts[value] ?? 0)})`);
    update(this.#type, h("option", { value: "" }, "All types"), types.map(option));
    this.#type.value = selected;
  }

  #showPager({ zone, rrsets, counts, skipped, next }) {
    const shown = sum(rrsets.map(({ records, disabled }) => records.length + disabled.length));
    const all = counts && (counts[this.#type.value] ?? sum(Object.values(counts)));
    const turn = (cursors) =>
      this.#afterEditor(async () => {
        await this.#turnTo(cursors);
        this.head.querySelector("button").focus();
      });
    this.#next = next;
    update(
      this.pager,
      shown === 0 &&
        !rrsets.some(({ overridden }) => overridden) &&
        h("span.soft", zone.awaited ? "No records yet." : "No matching records."),
      shown > 0 &&
        (next || skipped > 0) &&
        h("span.soft", `Records ${number(skipped + 1)} to ${number(skipped + shown)}`, counts && ` of ${number(all)}`),
      this.#cursors.length > 0 && button("Previous", () => turn(this.#cursors.slice(0, -1))),
      next && button("Next", () => turn([...new Set([...this.#cursors, this.#next])])),
    );
  }
}
