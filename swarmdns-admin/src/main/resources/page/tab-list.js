// Tabs within a view, with the keys of the WAI-ARIA tabs pattern.

import { h } from "./dom.js";

export class TabList {
  element;
  panel = h("div", { role: "tabpanel", id: "tab-panel" });
  selected;
  #names;
  #changed;

  /**
   * @param {string} label
   * @param {Record<string, string>} tabs the labels, by name
   * @param {string | undefined} initial
   * @param {() => void} changed
   */
  constructor(label, tabs, initial, changed) {
    this.#names = Object.keys(tabs);
    this.#changed = changed;
    this.selected = this.#names.find((name) => name === initial) ?? this.#names[0];
    const tab = (/** @type {string} */ name) =>
      h(
        "button",
        {
          type: "button",
          role: "tab",
          id: `tab-${name}`,
          "aria-controls": "tab-panel",
          onclick: () => this.select(name),
        },
        tabs[name],
      );
    const onkeydown = (/** @type {KeyboardEvent} */ event) => this.#pressed(event);
    this.element = h("div.tab-list", { role: "tablist", "aria-label": label, onkeydown }, this.#names.map(tab));
    this.#mark();
  }

  /** @param {string} name */
  select(name) {
    if (name === this.selected) return;
    this.selected = name;
    this.#mark();
    this.#changed();
  }

  #mark() {
    for (const [i, name] of this.#names.entries()) {
      this.element.children[i].ariaSelected = String(name === this.selected);
      this.element.children[i].tabIndex = name === this.selected ? 0 : -1;
    }
    this.panel.setAttribute("aria-labelledby", `tab-${this.selected}`);
  }

  /** @param {KeyboardEvent} event */
  #pressed({ key }) {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[key];
    if (!step) return;
    const index = (this.#names.indexOf(this.selected) + step + this.#names.length) % this.#names.length;
    this.select(this.#names[index]);
    this.element.children[index].focus();
  }
}
