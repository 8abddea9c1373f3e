// The production checklist: the checks of swarmctl doctor, with the command that fixes each finding.

import { get } from "./api.js";
import { button, copyable, dot, h, heading, put } from "./dom.js";
import { count, sentence } from "./words.js";

/** @typedef {{ title: string, state: string, unchecked: string, findings: { text: string, command: string }[] }} Check */

/** @type {Record<string, { label: string, shape: string }>} in the order of the list */
const STATES = {
  FAILED: { label: "Failed", shape: "wrong" },
  WARNING: { label: "Warning", shape: "waits" },
  UNKNOWN: { label: "Unknown", shape: "unknown" },
  PASSED: { label: "Passed", shape: "" },
  NOT_APPLICABLE: { label: "Not applicable", shape: "unknown" },
};

/**
 * A check that found nothing to examine has the state PASSED, and gives its result in `unchecked`.
 * @param {Check} check
 */
function resultOf({ state, unchecked }) {
  const result = unchecked ? unchecked.toUpperCase().replace(" ", "_") : state;
  return result in STATES ? result : "UNKNOWN";
}

/** The Cluster view lists all problems, so a long list of findings is folded. */
const FINDINGS_SHOWN_MAX = 2;

/** @param {Check} check */
function item(check) {
  const { title, findings } = check;
  const { label, shape } = STATES[resultOf(check)];
  const lines = findings.map(({ text, command }, i) => [
    h("p.soft", sentence(text)),
    command && command !== findings[i + 1]?.command && copyable(command),
  ]);
  const rest = lines.splice(FINDINGS_SHOWN_MAX);
  return h(
    "li",
    dot(shape),
    h(
      "div",
      h("div.title", h("h2", title), h("span.soft", label)),
      lines,
      rest.length > 0 && h("details", h("summary", count(rest.length, "more finding")), rest),
    ),
  );
}

/** @param {Check} check */
const rank = (check) => Object.keys(STATES).indexOf(resultOf(check));

/** The checks can take several seconds, so the view appears before their results. */
export function checklist() {
  const [summary, list] = [h("div.summary", { role: "status" }), h("div")];
  const repeat = button("Check again", run);
  async function run() {
    repeat.disabled = true;
    put(summary, "Checking the cluster…");
    put(list);
    try {
      /** @type {{ checks: Check[] }} */
      const { checks } = await get("doctor");
      const results = checks.map(resultOf).filter((result) => result !== "NOT_APPLICABLE");
      const passed = results.filter((result) => result === "PASSED").length;
      put(summary, `${passed} of ${count(results.length, "applicable check")} passed`);
      put(list, h("div.card", h("ul.items.checks", checks.toSorted((a, b) => rank(a) - rank(b)).map(item))));
    } catch (error) {
      put(summary, h("p.problem", `The checks could not be run: ${/** @type {Error} */ (error).message}`));
    }
    repeat.disabled = false;
  }
  run();
  return [h("div.head", heading("Production checklist"), summary, h("div.push", repeat)), list];
}
