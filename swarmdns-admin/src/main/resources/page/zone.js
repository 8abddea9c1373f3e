// The view of one zone: its problems, and tabs for the records, the history and the other details.

import { events, mayEdit, query, request, zonePath } from "./api.js";
import { button, dialog, h, heading, news, put, sheet, update, zoneName } from "./dom.js";
import { RecordList } from "./record-list.js";
import { Records } from "./records.js";
import { importText, modeFields, textFields } from "./review.js";
import { TabList } from "./tab-list.js";
import { trafficReport } from "./traffic.js";
import { bare, splitZone } from "./words.js";
import { dnssec } from "./zone-keys.js";
import { showChange, story } from "./zone-panels.js";
import { ZoneSettings } from "./zone-settings.js";
import { trouble } from "./zone-troubles.js";
import { source } from "./zones.js";

/** @import { Zone } from "./api-types.js" */
/** @import { Context, Values } from "./controls.js" */

const TABS = { records: "Records", traffic: "Traffic", history: "History", dnssec: "DNSSEC", settings: "Settings" };

const HISTORY_STEP = 25;
const HISTORY_MAX = 1000;
const RELOAD_DELAY_MILLIS = 1000;
const TRANSFER_POLL_MILLIS = 5000;

/** @param {string} origin */
async function download(origin) {
  const response = await request("GET", `${zonePath(origin)}/export`, undefined, { accept: "text/plain" });
  const href = URL.createObjectURL(await response.blob());
  h("a", { href, download: `${bare(origin)}.zone` }).click();
  URL.revokeObjectURL(href);
}

class ZoneView {
  #origin;
  #records;
  #list;
  #tabs;
  /** @type {Zone | undefined} */
  #zone;
  #historyLength = HISTORY_STEP;
  #loads = 0;
  #detailLoads = 0;
  #heading = heading();
  #actions = h("div.push");
  #facts = h("div.facts");
  #trouble = h("div");
  #bulk = h("span.push");
  #settings = new ZoneSettings();
  #signal;
  #period;
  /** @type {AbortController | undefined} present while the tab Traffic is shown */
  #traffic;
  /** @type {Promise<void> | undefined} */
  #tabShown;
  #recordTab = h("div");
  #details = h("div.story");

  /**
   * @param {string} origin
   * @param {Values} parameters
   * @param {AbortSignal} signal
   */
  constructor(origin, { filter, tab, since }, signal) {
    this.#signal = signal;
    this.#period = since;
    this.#origin = origin;
    this.#records = new Records(origin, this.#reload);
    this.#list = new RecordList(origin, filter, this.#reload, (/** @type {() => unknown} */ action) =>
      this.#records.afterEditor(action),
    );
    this.#tabs = new TabList("Parts of the zone", TABS, tab, () => this.#tabChanged());
    addEventListener("keydown", (event) => this.#pressed(event), { signal });
    this.#followChanges(signal);
  }

  /** @param {AbortSignal} signal */
  #followChanges(signal) {
    let isDue = false;
    /** @type {Promise<unknown> | undefined} */
    let reloading;
    const soon = () => {
      if (isDue) return;
      isDue = true;
      setTimeout(async () => {
        await reloading; // Sorting a large zone can take longer than this delay.
        isDue = false;
        reloading = this.#reload();
      }, RELOAD_DELAY_MILLIS);
    };
    const detail = (/** @type {Event} */ event) => /** @type {CustomEvent} */ (event).detail;
    events.addEventListener("zone", (event) => detail(event).origin === this.#origin && soon(), { signal });
    events.addEventListener("connection", (event) => detail(event) && soon(), { signal });
    // Poll while a transfer is pending, because the state of primary and secondary servers produces no events.
    const waiting = setInterval(
      () => (this.#trouble.firstChild || this.#details.querySelector(".dot.waits")) && soon(),
      TRANSFER_POLL_MILLIS,
    );
    signal.addEventListener("abort", () => clearInterval(waiting));
  }

  /** @param {KeyboardEvent} event */
  #pressed(event) {
    const target = /** @type {Element} */ (event.target);
    const hasModifier = event.ctrlKey || event.metaKey;
    if (target.closest("dialog")) return;
    if (event.key === "Enter" && hasModifier) this.#records.commit();
    else if (event.key === "n" && !hasModifier && !target.closest("input, select, textarea")) this.#add();
    else return;
    event.preventDefault();
  }

  #add() {
    this.#tabs.select("records");
    this.#records.add();
  }

  #reload = () => this.load().catch((error) => put(this.#trouble, news([error.message])));

  /** Like a reload, but also waits for the selected tab. */
  #refresh = () => this.#reload().then(() => this.#tabShown);

  #committed = (/** @type {{ live: unknown }} */ answer) => this.#reload().then(() => this.#records.committed(answer));

  async load() {
    const turn = ++this.#loads;
    const [content] = await Promise.all([this.#list.load(), this.#records.timedChanges.load()]);
    if (turn !== this.#loads) return;
    /** @type {Zone} */
    const zone = content.zone;
    const isEditable = mayEdit() && !source(zone);
    this.#zone = zone;
    this.#records.show(content, isEditable);
    this.#list.show(content);
    update(this.#heading, zoneName(zone), zone.is_signed && [" ", h("span.mark", "signed")]);
    update(this.#actions, isEditable && button("Add record", () => this.#add(), "main"));
    update(this.#bulk, this.#bulkButtons(zone, isEditable));
    put(
      this.#facts,
      [
        !zone.awaited && RecordList.size(content),
        !zone.awaited && `serial ${zone.serial}`,
        source(zone) && `read-only, loaded from ${source(zone)}`,
        zone.overlay && `inherits unchanged records from ${bare(splitZone(zone.origin).origin)}`,
      ].map((fact) => fact && h("span", fact)),
    );
    put(this.#trouble, trouble(zone) && news([trouble(zone)]));
    if (!zone.awaited) this.#records.findings.show(zone);
    this.#tabShown = this.#showTab();
  }

  #tabChanged() {
    history.replaceState(null, "", `#/zone${query({ name: this.#origin, tab: this.#tabs.selected })}`);
    this.#traffic?.abort();
    this.#traffic = undefined;
    put(this.#details);
    this.#tabShown = this.#showTab();
  }

  async #showTab() {
    const tab = this.#tabs.selected;
    if (tab === "traffic" && this.#traffic) return; // The report refreshes itself.
    const turn = ++this.#detailLoads;
    this.#recordTab.hidden = tab !== "records";
    this.#actions.hidden = tab !== "records";
    this.#details.dataset.tab = tab;
    if (!this.#zone) return;
    const content = await this.#detailsOf(this.#zone).catch((error) => h("p.problem", error.message));
    if (turn !== this.#detailLoads || content === this.#details.firstChild) return;
    if (tab === "settings") put(this.#details, content);
    else update(this.#details, content);
  }

  /** @param {Zone} zone */
  async #detailsOf(zone) {
    const tab = this.#tabs.selected;
    if (tab === "records") return false;
    if (tab === "settings") return this.#settings.load(zone, this.#refresh).then(() => this.#settings.element);
    if (tab === "traffic") {
      this.#traffic = new AbortController();
      return trafficReport(this.#origin, AbortSignal.any([this.#signal, this.#traffic.signal]), this.#period);
    }
    if (zone.awaited) return h("p.soft", "The zone has not been transferred yet.");
    if (tab === "dnssec") return dnssec(zone, this.#refresh);
    const more = () => {
      this.#historyLength = Math.min(this.#historyLength + HISTORY_STEP, HISTORY_MAX);
      return this.#showTab();
    };
    return story(this.#origin, this.#historyLength, more, mayEdit() && !source(zone) && this.#committed);
  }

  /**
   * @param {Zone} zone
   * @param {boolean} isEditable
   */
  #bulkButtons(zone, isEditable) {
    const importFile = () =>
      dialog("Import records", [textFields(), modeFields()], "Preview the changes", (/** @type {Values} */ values) =>
        importText(this.#origin, values, this.#committed),
      );
    return [
      isEditable && button("Change all shown", () => this.#records.changeAll()),
      isEditable && button("Import", importFile),
      !zone.awaited && button("Export", () => download(this.#origin)),
    ];
  }

  async content() {
    await this.#tabShown;
    const toggle = () => {
      more.ariaExpanded = String(more.ariaExpanded !== "true");
    };
    const more = h("button.more-tools", { type: "button", "aria-expanded": "false", onclick: toggle }, "More");
    const [filter, ...selects] = this.#list.tools;
    put(
      this.#recordTab,
      this.#records.timedChanges.element,
      h("div.tools", filter, more, selects, this.#bulk),
      sheet(h("table.records", h("thead", this.#list.head), this.#records.body)),
      this.#list.coverage,
      this.#list.pager,
    );
    return [
      h("div.head.zone-head", this.#heading, this.#facts, this.#actions),
      this.#trouble,
      h("div.zone-bar", this.#tabs.element, this.#records.findings.element),
      put(this.#tabs.panel, this.#recordTab, this.#details),
      this.#records.bar,
    ];
  }
}

/** @param {Context} context */
export async function zone({ parameters, signal }) {
  const name = parameters.name.toLowerCase();
  const origin = splitZone(name).view ? name : name.replace(/\.?$/, ".");
  const view = new ZoneView(origin, parameters, signal);
  await view.load();
  if (parameters.serial) showChange(origin, parameters.serial);
  return view.content();
}
