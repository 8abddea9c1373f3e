// The view of one zone: its records, the user's uncommitted changes, and the side panels.

import { events, get, mayEdit, query, request, zonePath } from "./api.js";
import { button, dialog, h, heading, news, put, update, zoneName } from "./dom.js";
import { protection } from "./guards.js";
import { RecordList } from "./record-list.js";
import { Records } from "./records.js";
import { importText, modeFields, textFields } from "./review.js";
import { bare, splitZone } from "./words.js";
import { secondaries, settings, signing, story } from "./zone-panels.js";
import { source, trouble } from "./zones.js";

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
  #storyLength = 6;
  #loads = 0;
  #heading = heading();
  #actions = h("div.push");
  #facts = h("div.facts");
  #trouble = h("div");
  #bulk = h("span");
  #settings = h("div.panel.settings");
  #panels = [h("div.panel"), h("div.panel"), h("div.panel"), h("div.panel")];

  constructor(origin, filter, signal) {
    this.#origin = origin;
    this.#records = new Records(origin, this.#reload);
    this.#list = new RecordList(origin, filter, this.#reload, (action) => this.#records.afterEditor(action));
    addEventListener("keydown", (event) => this.#pressed(event), { signal });
    let isDue = false;
    let reloading;
    const soon = () => {
      if (!isDue)
        setTimeout(async () => {
          await reloading; // Sorting a large zone can take longer than this delay.
          isDue = false;
          reloading = this.#reload();
        }, 1000);
      isDue = true;
    };
    events.addEventListener("zone", ({ detail }) => detail.origin === origin && soon(), { signal });
    events.addEventListener("connection", ({ detail }) => detail && soon(), { signal });
    // Poll while a transfer is pending, because the state of primary and secondary servers produces no events.
    const waiting = setInterval(
      () => (this.#trouble.firstChild || this.#panels[2].querySelector(".waits")) && soon(),
      5000,
    );
    signal.addEventListener("abort", () => clearInterval(waiting));
  }

  #pressed(event) {
    if (event.target.closest("dialog")) return;
    if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) this.#records.commit();
    else if (event.key === "n" && !event.ctrlKey && !event.metaKey && !event.target.closest("input, select, textarea"))
      this.#records.add();
    else return;
    event.preventDefault();
  }

  #reload = () => this.load().catch((error) => put(this.#trouble, news([error.message])));

  #committed = (answer) => this.#reload().then(() => this.#records.committed(answer));

  async load() {
    const turn = ++this.#loads;
    const [content] = await Promise.all([this.#list.load(), this.#records.timedChanges.load()]);
    if (turn !== this.#loads) return;
    const { zone } = content;
    const isEditable = mayEdit() && !source(zone);
    this.#records.show(content, isEditable);
    this.#list.show(content);
    update(this.#heading, zoneName(zone));
    update(this.#settings, settings(zone, this.#reload));
    update(this.#actions, this.#buttons(zone, isEditable));
    update(this.#bulk, isEditable && button("Change all shown", () => this.#records.changeAll(), "bare"));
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
    if (zone.awaited) return;
    this.#records.findings.show(zone);
    const more = () => {
      this.#storyLength = Math.min(this.#storyLength + 25, 1000);
      return this.#reload();
    };
    [
      story(this.#origin, this.#storyLength, more, isEditable && this.#committed),
      signing(zone, this.#reload),
      secondaries(this.#origin),
      get(`${zonePath(this.#origin)}/info`).then((info) => protection(info, this.#reload)),
    ].forEach(async (part, i) => {
      const made = await part.catch((error) => h("p.problem", error.message));
      if (turn === this.#loads) update(this.#panels[i], made);
    });
  }

  #buttons(zone, isEditable) {
    const importFile = () =>
      dialog("Import records", [textFields(), modeFields()], "Preview the changes", (values) =>
        importText(this.#origin, values, this.#committed),
      );
    return [
      button("Settings", () => location.assign(`#/zone-settings${query({ name: this.#origin })}`)),
      button("Traffic", () => location.assign(`#/traffic${query({ zone: this.#origin })}`)),
      isEditable && button("Import", importFile),
      !zone.awaited && button("Export", () => download(this.#origin)),
      isEditable && button("Add record", () => this.#records.add(), "main"),
    ];
  }

  content() {
    const side = h("div.story", { tabindex: -1 }, this.#panels, this.#records.findings.element, this.#settings);
    const jump = button("Zone details", () => side.focus(), "bare");
    jump.classList.add("jump");
    const table = h("table.records", h("thead", this.#list.head), this.#records.body);
    return [
      h("div.head.zone-head", this.#heading, this.#actions, this.#facts),
      this.#trouble,
      h(
        "div.two",
        h(
          "div",
          this.#records.timedChanges.element,
          h("div.tools", this.#list.tools, this.#bulk, jump),
          this.#list.coverage,
          table,
          this.#list.pager,
          this.#records.bar,
        ),
        side,
      ),
    ];
  }
}

export async function zone({ parameters, signal }) {
  const name = parameters.name.toLowerCase();
  const view = new ZoneView(splitZone(name).view ? name : name.replace(/\.?$/, "."), parameters.filter, signal);
  await view.load();
  return view.content();
}
