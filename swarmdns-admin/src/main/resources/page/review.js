// Shows changes as a diff, so that the user can review an import or an undo before committing it.
// @ts-nocheck

import { query, send, zonePath } from "./api.js";
import { linesOf } from "./change-text.js";
import { dialog, field, h, news } from "./dom.js";
import { effectFields, overrides } from "./guards.js";
import { bare, count, unicodeName, warnings } from "./words.js";

const LINES_MAX = 1000;

/** Omits comments that are empty or have only changed their position in the RRset. */
function withoutMovedComments(lines) {
  const all = new Set(lines.map(({ text }) => text));
  const opposite = ({ sign, text }) => (sign === "+" ? "-" : "+") + text.slice(1);
  return lines.filter((line) => line.kind !== "NOTE" || !line.sign || (line.data && !all.has(opposite(line))));
}

function changedLines(plan) {
  const lines = linesOf(plan);
  const shown = withoutMovedComments(lines);
  if (lines.length === 0) return h("p", "There are no changes.");
  const serial = (plan.lines.length - lines.length) / 2;
  const { records_added, records_removed, dnssec_records = 0, lines_left_out } = plan.summary;
  // Only a zone that is created or deleted has DNSSEC records in its counts, and its other count is zero.
  const [added, removed] = [records_added, records_removed].map((all) => Math.max(0, all - serial - dnssec_records));
  return [
    h(
      "p",
      `${count(added, "record")} added, ${count(removed, "record")} removed.`,
      (lines_left_out || lines.length > LINES_MAX) && " Only the first changes are shown:",
    ),
    h(
      "div.lines.data",
      { tabindex: 0, role: "group", "aria-label": "Changes" },
      shown
        .slice(0, LINES_MAX)
        .map(({ text }) => h(text.startsWith("+") ? "div.plus" : "div.minus", `${text[0]} ${text.slice(1)}`)),
    ),
  ];
}

/** The plans after the first are those of the overlays that follow the zone. */
export const planWarnings = (plans) => news(plans.flatMap((plan) => warnings(plan.summary)));

/** Shows the diff and the warnings of a change of one zone. */
export const difference = (plans) => [changedLines(plans[0]), planWarnings(plans)];

export const preview = (plans) => [difference(plans), effectFields(plans[0].summary.effects)];

/** @param commit receives the parameter `override` */
export function review(title, plans, commit) {
  dialog(title, preview(plans), linesOf(plans[0]).length > 0 && "Commit", (values) => commit(overrides(values)));
}

export const textFields = () => [
  field("Zone file or export", "file", {
    type: "file",
    help: "Also accepts providers' exports, Route 53 JSON, tinydns data, CSV or TSV with a header, and hosts files.",
  }),
  field(
    "Or paste its contents",
    "text",
    { rows: 7, help: "Comments after a semicolon, as in a Cloudflare export, are not imported." },
    "textarea",
  ),
];

export function modeFields() {
  const option = (value, label, checked) =>
    h("label", h("input", { type: "radio", name: "mode", value, checked }), label);
  return h(
    "fieldset.modes",
    h("legend", "Existing records"),
    option("merge", "Merge: replace only the records that have the same name and type as a record in the file", true),
    option("replace", "Replace: delete all records that are not in the file", false),
  );
}

/**
 * Previews and then commits an import. A file is uploaded as raw bytes, because the node detects its encoding.
 * @param {string} origin
 * @param {Record<string, any>} values
 */
export async function importText(origin, { file, text, mode, private: isPrivate }, done) {
  if (!file.name && !text.trim()) throw new Error("Choose a file, or paste its contents.");
  const body = file.name ? file : new Blob([text, "\n"]);
  const path = `${zonePath(origin)}/import`;
  const merge = mode === "merge";
  const options = { merge, private: Boolean(isPrivate) };
  const plans = await send("PUT", path + query({ ...options, dry_run: true }), body);
  const { zone_is_new, from_serial } = plans[0].summary;
  const unchanged = zone_is_new ? { must_be_new: true } : { expected_serial: from_serial };
  const verb = (zone_is_new && "Create") || (merge ? "Merge into" : "Replace");
  review(`${verb} ${unicodeName(bare(origin))}`, plans, async (override) =>
    done(
      await send(
        "PUT",
        path + query({ ...unchanged, ...options, override, comment: `from ${file.name || "a pasted text"}` }),
        body,
      ),
    ),
  );
}
