// The production checklist: the checks of swarmctl doctor, with the command that fixes each finding.

import { get } from "./api.js";
import { section } from "./controls.js";
import { button, copyable, dot, h, heading, put } from "./dom.js";
import { count, sentence } from "./words.js";

/** @typedef {{ title: string, state: string, findings: { text: string, command: string }[] }} Check */

/** @type {Record<string, { label: string, shape: string }>} */
const STATES = {
  PASSED: { label: "Passed", shape: "" },
  WARNING: { label: "Warning", shape: "waits" },
  FAILED: { label: "Failed", shape: "wrong" },
  UNKNOWN: { label: "Unknown", shape: "unknown" },
};

/** @param {Check} check */
function item({ title, state, findings }) {
  const { label, shape } = STATES[state] ?? STATES.UNKNOWN;
  return section(
    title,
    h("span", dot(shape), label),
    findings.map(({ text, command }, i) => [
      h("p", sentence(text)),
      command && command !== findings[i + 1]?.command && copyable(command),
    ]),
  );
}

/** The checks can take several seconds, so the view appears before their results. */
export function checklist() {
  const [summary, list] = [h("div.facts", { role: "status" }), h("div")];
  const repeat = button("Check again", run);
  async function run() {
    repeat.disabled = true;
    put(summary, "Checking the cluster…");
    put(list);
    try {
      /** @type {{ checks: Check[] }} */
      const { checks } = await get("doctor");
      const passed = checks.filter(({ state }) => state === "PASSED").length;
      put(summary, `${passed} of ${count(checks.length, "check")} passed`);
      put(list, checks.map(item));
    } catch (error) {
      put(summary, h("p.problem", `The checks could not be run: ${/** @type {Error} */ (error).message}`));
    }
    repeat.disabled = false;
  }
  run();
  return [h("div.head", heading("Production checklist"), h("div.push", repeat), summary), list];
}
