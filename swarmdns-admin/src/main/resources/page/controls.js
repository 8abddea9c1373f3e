// The parts that all views of settings share: sections, confirmations, and dialogs that show a reply's warnings.

import { button, dialog, h, news, STAY_OPEN, update } from "./dom.js";

/**
 * @typedef {() => Promise<unknown>} Redraw
 * @typedef {Record<string, string>} Values
 * @typedef {{ parameters: Values, again: Redraw, signal: AbortSignal }} Context
 * @typedef {{ advice?: string, warnings?: (string | { message: string, advice: string })[] }} Reply
 */

/**
 * @param {string} title
 * @param {unknown} actions
 * @param {...unknown} content
 */
export const section = (title, actions, ...content) =>
  h("section.panel.setting", { "aria-label": title }, h("div.title", h("h2", title), h("div.push", actions)), content);

/**
 * Sets the actions apart that can interrupt the service.
 * @param {...(false | [consequence: string, control: unknown])} actions
 */
export function dangerSection(...actions) {
  const rows = actions
    .filter((action) => action !== false)
    .filter(([, control]) => control)
    .map(([consequence, control]) => h("div.title", h("p.soft", consequence), control));
  return rows.length > 0 && h("section.panel.setting.dangerous", h("h2", "Dangerous actions"), rows);
}

/**
 * Opens a page of the node's own copy of the manual, in a new tab, so that uncommitted changes stay.
 * @param {string} page such as "backup.md#check"
 * @param {string} label
 */
export const manualLink = (page, label) => h("a.link", { href: `manual/docs/${page}`, target: "_blank" }, label);

/**
 * The content of an empty list.
 * @param {string} purpose
 * @param {string} example
 */
export const none = (purpose, example) => h("p.soft.none", `None. ${purpose}. Example: `, h("code", example));

/**
 * @param {string} label
 * @param {{ name: string, checked?: boolean }} attributes
 */
export const checkbox = (label, attributes) => h("label.check", h("input", { type: "checkbox", ...attributes }), label);

/**
 * @param {string} verb
 * @param {string} subject distinguishes the rows for a screen reader
 * @param {() => unknown} action
 */
export const removeButton = (verb, subject, action) => button(verb, action, "bare.danger", `${verb} ${subject}`);

/**
 * Handles the error of a request for an object that need not exist.
 * @param {{ status?: number }} error
 */
export function ignoreMissing(error) {
  if (error.status !== 404) throw error;
}

/**
 * Fills an element now, and again after each pause while the tab is visible. An error takes the place of the content.
 * @param {AbortSignal} signal
 * @param {number} pauseMillis
 * @param {Element} element
 * @param {() => Promise<unknown>} load
 */
export async function repeat(signal, pauseMillis, element, load) {
  while (!signal.aborted) {
    const failure = (/** @type {Error} */ error) => h("p.problem", error.message);
    if (!document.hidden || !element.firstChild) {
      const content = await load().catch(failure);
      if (!signal.aborted) update(element, content);
    }
    await new Promise((resolve) => setTimeout(resolve, pauseMillis));
  }
}

/** @param {Reply} reply */
export const warningsOf = ({ advice = "", warnings = [] }) =>
  [advice, ...warnings]
    .map((each) => (typeof each === "string" ? each : [each.message, each.advice].filter(Boolean).join("; ")))
    .filter(Boolean);

/**
 * Shows the consequences of a form above its dialog, so that the input survives a cancellation or an error.
 * @param {...(string | false)} consequences
 * @returns {Promise<boolean>}
 */
export const confirmAccess = (...consequences) =>
  new Promise((resolve) => {
    const content = consequences.map((text) => text && h("p", text));
    const box = dialog("Confirm the change of access", content, "Confirm", () => resolve(true));
    box.addEventListener("close", () => resolve(false));
  });

/**
 * Opens a dialog that changes a setting, redraws the view, and then shows the warnings of the reply.
 * @param {{ title: string, content: unknown, verb: string, again: Redraw }} options
 * @param {(values: Values) => Promise<Reply | false>} change returns false if the user has declined a confirmation
 */
export function changeDialog({ title, content, verb, again }, change) {
  dialog(title, content, verb, async (/** @type {Values} */ values) => {
    const reply = await change(values);
    if (reply === false) return STAY_OPEN;
    await again();
    const warnings = warningsOf(reply);
    return warnings.length > 0 && dialog("Saved with warnings", news(warnings));
  });
}
