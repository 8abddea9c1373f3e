// Builds DOM elements from nodes and strings, never from HTML, so that zone data cannot inject markup.
// @ts-nocheck

import { bare, localTimes, splitZone, unicodeName } from "./words.js";

function fill(element, classes, parts) {
  element.classList.add(...classes.filter(Boolean));
  const attributes = parts[0]?.constructor === Object ? parts.shift() : {};
  for (const [name, value] of Object.entries(attributes)) {
    if (name.startsWith("on")) element.addEventListener(name.slice(2), value);
    else if (value !== undefined && value !== false) element.setAttribute(name, value);
  }
  return put(element, parts);
}

/** Creates an element, for example h("td.name", { title }, "text", child). */
export function h(selector, ...parts) {
  const [tag, ...classes] = selector.split(".");
  return fill(document.createElement(tag), classes, parts);
}

export function svg(selector, ...parts) {
  const [tag, ...classes] = selector.split(".");
  return fill(document.createElementNS("http://www.w3.org/2000/svg", tag), classes, parts);
}

/** Replaces the children of an element. Skips falsy children, except for the number 0. */
export function put(element, ...children) {
  element.replaceChildren(...children.flat(Infinity).filter((child) => child || child === 0));
  return element;
}

/**
 * Like put, but does nothing if the content is unchanged, which preserves text selections and animations. Details that
 * the user has opened stay open, and an element with an ID or a label keeps the focus.
 */
export function update(element, ...children) {
  const opened = [...element.querySelectorAll("details[open] > summary")].map(({ textContent }) => textContent);
  const next = put(element.cloneNode(), children);
  for (const summary of next.querySelectorAll("details > summary"))
    if (opened.includes(summary.textContent)) summary.parentElement.open = true;
  if (next.isEqualNode(element)) return;
  const identity = ({ id, ariaLabel }) => id || ariaLabel;
  const focused = element.contains(document.activeElement) && identity(document.activeElement);
  put(element, [...next.childNodes]);
  if (focused)
    [...element.querySelectorAll("*")].find((child) => identity(child) === focused)?.focus({ preventScroll: true });
}

/** @param {string} [label] the name for screen readers, if the text is not sufficient */
export function button(text, action, kind = "", label = undefined) {
  const onclick = async (event) => {
    try {
      await action(event);
    } catch (error) {
      dialog("The operation failed", h("p.problem", error.message));
    }
  };
  return h(`button.${kind}`, { type: "button", onclick, "aria-label": label }, text);
}

/** @param {Record<string, unknown>} attributes those of the input, and optionally `help`, a text shown below it */
export function field(label, name, { help, ...attributes } = {}, tag = "input") {
  const id = help && `help-${name}`;
  const plain = { name, autocomplete: "off", autocapitalize: "off", spellcheck: "false", "aria-describedby": id };
  const labelled = h("label.ask", label, h(`${tag}.field`, { ...plain, ...attributes }));
  return help ? h("div", labelled, h("p.help", { id }, help)) : labelled;
}

/** @param options maps the value of each option to its label */
export function choice(label, name, options) {
  return h(
    "label.ask",
    label,
    h(
      "select.field",
      { name },
      Object.entries(options).map(([value, text]) => h("option", { value }, text)),
    ),
  );
}

/**
 * Creates a form that passes its values to `submit` and displays any error. While a submission runs, the form's
 * `pending` property holds its promise, and further submissions are ignored.
 */
export function form(kind, submit, ...children) {
  const problem = h("p.problem", { role: "alert" });
  const run = async () => {
    put(problem);
    element.classList.add("pending");
    try {
      await submit(Object.fromEntries(new FormData(element)));
    } catch (error) {
      put(problem, error.message);
    }
    element.classList.remove("pending");
  };
  const onsubmit = (event) => {
    event.preventDefault();
    element.pending ??= run().finally(() => delete element.pending);
  };
  const element = h(`form.${kind}`, { onsubmit }, children, problem);
  return element;
}

/** The labels of the submit buttons that are styled as destructive. */
const DESTRUCTIVE = /^(Delete|Disable|Remove|Revoke|Sign out)/;

/** A result of a dialog's `submit` function that keeps the dialog open. */
export const STAY_OPEN = Symbol();

/** Opens a dialog that closes when `submit` succeeds. `verb` labels the submit button; omit it for a plain message. */
export function dialog(title, content, verb, submit) {
  const box = h("dialog", { "aria-label": title, onclose: () => box.remove() });
  const done = async (values) => {
    if ((await submit(values)) !== STAY_OPEN) box.close();
  };
  const buttons = h(
    "div.push",
    button(verb ? "Cancel" : "Close", () => box.close()),
    verb && h(DESTRUCTIVE.test(verb) ? "button.main.danger" : "button.main", verb),
  );
  document.body.append(put(box, h("h2", title), form("", done, content, buttons)));
  box.showModal();
  return box;
}

/**
 * @param columns for each column, the heading followed by the CSS classes of its cells, such as "Records.num"
 * @param kind "stacked" to show the cells of a row below each other on a phone
 */
export function table(columns, rows, kind = "") {
  const parts = columns.map((column) => column.split("."));
  const cell = (tag, i, content) => h([tag, ...parts[i].slice(1)].join("."), content);
  return h(
    `table.${kind}`,
    h(
      "thead",
      h(
        "tr",
        parts.map(([heading], i) => cell("th", i, heading || h("span.unseen", "Actions"))),
      ),
    ),
    h(
      "tbody",
      rows.map((row) =>
        h(
          "tr",
          row.map((content, i) => cell("td", i, content)),
        ),
      ),
    ),
  );
}

/** Frames a table that has no heading of its own. */
export const sheet = (...content) => h("div.sheet", content);

export const panel = (title, ...content) => h("section.panel", h("h2", title), content);

export const heading = (...content) => h("h1", { tabindex: -1 }, content);

/** Lets a long name wrap between its labels. */
const labels = (name) => name.split(/(?<=\.)/).map((label, index) => [index > 0 && h("wbr"), label]);

/** Shows an IDNA name in Unicode, followed by its ASCII form, which distinguishes names that look the same. */
export function domainName(name) {
  const unicode = unicodeName(name);
  return unicode === name ? labels(name) : [h("bdi", labels(unicode)), " ", h("small.ascii", name)];
}

/** Shows a zone's origin, followed by its view and by marks for its privacy, inheritance and protection. */
export function zoneName(zone) {
  const { origin, view } = splitZone(zone.origin);
  const marks = [
    view && `view ${view}`,
    zone.private && "private",
    zone.overlay && "overlay",
    zone.guards?.protection.protect && "protected",
  ];
  return [domainName(bare(origin)), marks.map((mark) => mark && [" ", h("span.mark", mark)])];
}

export const dot = (state = "") => h(`i.dot.${state}`);

/** @param state "wrong" for failures; omit it for warnings */
export const news = (sentences, state = "") =>
  sentences.length > 0 &&
  h(
    `ul.news.${state}`,
    sentences.map((each) => h("li", typeof each === "string" ? localTimes(each) : each)),
  );

export function copyable(text) {
  const code = h("code", text);
  const copy = async (event) => {
    getSelection().selectAllChildren(code);
    await navigator.clipboard?.writeText(text);
    put(event.target, navigator.clipboard ? "Copied" : "Selected");
  };
  return h("p.copyable", code, " ", button("Copy", copy, "bare"));
}

/** Debounces an action, so that it runs only after the user has paused typing. */
export function patiently(action) {
  let timer;
  return () => {
    clearTimeout(timer);
    timer = setTimeout(action, 200);
  };
}
