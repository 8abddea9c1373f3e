// The table of a zone's records with the uncommitted changes applied, and the bar for committing those changes.
// @ts-nocheck

import { convert, me, query, send } from "./api.js";
import { button, choice, dialog, dot, field, h, put } from "./dom.js";
import { Draft } from "./draft.js";
import { Findings, isAbout, isSameData } from "./findings.js";
import { effectFields, effectLine, effectNotes, listedEffects, overrides } from "./guards.js";
import { RecordForm } from "./record-form.js";
import { hiddenRow, recordRow, state } from "./record-row.js";
import { preview } from "./review.js";
import { schedule, TimedChanges } from "./timed-changes.js";
import { count, moment, problemText, relative, splitZone } from "./words.js";

const BAR_EFFECTS_MAX = 3;
const BAR_WARNINGS_MAX = 3;
const OUTCOME_MILLIS = 8000;

export class Records {
  body = h("tbody");
  bar = h("div.draft", { role: "status" });
  findings = new Findings(() => this.#draw());
  timedChanges;
  #draft;
  #zone;
  #rrsets = [];
  #isEditable = false;
  #editing;
  #problems = [];
  #warnings = [];
  #effects;
  #checks = 0;
  #isCommitting = false;
  #reload;

  constructor(origin, reload) {
    this.#draft = Draft.of(origin);
    this.#reload = reload;
    this.timedChanges = new TimedChanges(origin, (answer) => reload().then(() => this.committed(answer)));
  }

  show({ zone, rrsets }, isEditable) {
    this.#zone = zone;
    this.#rrsets = rrsets;
    this.#isEditable = isEditable;
    this.timedChanges.show(isEditable);
    this.#draw();
    if (!this.#isCommitting) this.#check();
  }

  add() {
    if (this.#isEditable) this.#edit(this.#draft.newRow());
  }

  #rows() {
    return this.#draft.rows(this.#rrsets);
  }

  /** Sends the draft to the node, and returns the answer or the error. */
  #send(path) {
    return this.#draft
      .changeset(this.#zone, this.#rrsets, me.purpose === "SESSION" ? me.created_by : me.name)
      .then((changeset) => send("POST", path, changeset))
      .catch((error) => error);
  }

  /** Applies and closes the open row editor, if any. Then runs the action, unless the editor shows an error. */
  async afterEditor(action) {
    if (this.#editing?.isEmpty()) this.#leave();
    await this.#editing?.submit();
    if (!this.#editing) await action();
  }

  #edit(row) {
    return this.afterEditor(() => this.#openEditor(row));
  }

  #openEditor(row) {
    this.#editing = new RecordForm(
      row.now,
      this.#zone.origin,
      (now) => this.#set(row, now),
      () => this.#leave(row.id),
    );
    const place = this.#element(row.id);
    if (place) place.replaceWith(this.#editing.row);
    else this.body.prepend(this.#editing.row);
    this.#editing.focus();
  }

  #element(id) {
    return id && [...this.body.rows].find((each) => each.dataset.id === id);
  }

  #leave(id) {
    this.#editing = undefined;
    this.#draw(id);
  }

  #set(row, now) {
    this.#draft.set(row, now, this.#rows());
    this.#leave(row.id);
    this.#check();
  }

  /** Previews and then drops an override of an overlay, together with the uncommitted changes of that RRset. */
  async #reset({ owner, type }) {
    const { origin } = this.#zone;
    const changeset = { zones: [{ origin, operations: { operations: [{ reset: { owner, type } }] } }] };
    const plans = await send("POST", "changesets?dry_run", changeset);
    const content = [h("p", "This RRset will follow the base zone again."), preview(plans)];
    dialog(`Reset ${relative(owner, origin)} ${type}`, content, "Reset", async (values) => {
      const answer = await send("POST", `changesets${query({ override: overrides(values) })}`, changeset);
      const isReset = (record) => record.owner === owner && record.type === type;
      this.#clear([...this.#draft.changes].filter(([, { was, now }]) => isReset(was ?? now)));
      await this.#reload();
      this.committed(answer);
    });
  }

  /** Validates the draft with a dry run on the node. */
  async #check() {
    const turn = ++this.#checks;
    if (this.#draft.changes.size === 0) return;
    const answer = await this.#send("changesets?dry_run");
    if (turn === this.#checks) this.#heard(answer);
  }

  #heard(answer) {
    const advice =
      "the record was changed concurrently or already exists. Revert your change and check the current data.";
    const problems = answer instanceof Error ? (answer.problems ?? [{ message: answer.message }]) : [];
    this.#problems = answer.status === 412 ? problems.map((each) => ({ ...each, advice })) : problems;
    this.#warnings = Array.isArray(answer) ? answer.flatMap((plan) => plan.summary.diagnostics) : [];
    this.#effects = answer[0]?.summary.effects;
    this.#draw();
  }

  /** Redraws the commit bar and the table. The table is not redrawn while a row editor is open. */
  #draw(focused = document.activeElement.closest("tr")?.dataset.id) {
    const changed = [...this.#draft.changes.values()];
    // An overlay and a parent zone have the same names as this zone.
    const isInZone = ({ zone }) => !zone || zone === this.#zone.origin;
    const about = (subject) => {
      if (!isInZone(subject)) return undefined;
      const named = changed.filter(({ was, now }) => (now ?? was).owner === subject.owner);
      const typed = named.filter(({ was, now }) => (now ?? was).type === subject.type);
      if (subject.data) return typed.findLast(({ was, now }) => isSameData(now ?? was, subject));
      return typed.at(-1) ?? named.at(-1);
    };
    // A message that is shown in a row need not repeat the name of that row.
    const { view } = splitZone(this.#zone.origin);
    const brief = (problem, row) => {
      const text = problemText(problem);
      return row ? text.replace(`${problem.owner}: `, "").replace(`${problem.owner} in view ${view}: `, "") : text;
    };
    // The bar also lists these warnings, because the row can be out of sight.
    const ofUnchanged = (row) =>
      this.#warnings
        .filter((each) => isInZone(each) && !about(each) && isAbout(each, row.was))
        .map((each) => h("div.hint", `After the commit: ${brief(each, row)}`));
    const warnings = (row) => {
      const all = this.#warnings.filter((each) => about(each) === row).map((each) => h("div.hint", brief(each, row)));
      if (row || all.length <= BAR_WARNINGS_MAX) return all;
      const further = h("details", h("summary", "Further warnings"), all.slice(BAR_WARNINGS_MAX));
      return [all.slice(0, BAR_WARNINGS_MAX), further];
    };
    const effects = listedEffects(this.#effects).map((effect) => ({ ...effect, owner: effect.name }));
    const hints = (row) => [
      this.#problems.filter((each) => about(each) === row).map((each) => h("div.hint.problem", brief(each, row))),
      warnings(row),
      row
        ? effects.filter((each) => about(each) === row).map(effectLine)
        : [
            effects
              .filter((each) => !about(each))
              .slice(0, BAR_EFFECTS_MAX)
              .map(effectLine),
            this.#effects?.refusals.map(({ guard }) =>
              h("div.hint.problem", `The guard ${guard} refuses this change.`),
            ),
            effectNotes(this.#effects),
          ],
    ];
    this.#drawBar(changed, hints(undefined));
    if (this.#editing) return;
    const reset = this.#isEditable && ((rrset) => this.afterEditor(() => this.#reset(rrset)));
    put(
      this.body,
      this.#rows().map((row) => {
        const actions = {
          edit: () => this.#edit(row),
          set: (now) => this.afterEditor(() => this.#set(row, now)),
          reset,
        };
        return recordRow(
          row,
          this.#zone.origin,
          [
            this.timedChanges.tags(row.was ?? row.now),
            state(row) ? hints(row) : row.was && [this.findings.hints(row.was), ofUnchanged(row)],
          ],
          this.#isEditable ? actions : undefined,
        );
      }),
      this.#rrsets
        .filter(({ overridden, records, disabled }) => overridden && records.length + disabled.length === 0)
        .map((rrset) => hiddenRow(rrset, this.#zone.origin, reset)),
    );
    this.#element(focused)?.querySelector(".actions button")?.focus();
  }

  #drawBar(changed, hints) {
    if (changed.length === 0) {
      if (this.bar.querySelector("button")) put(this.bar);
      return;
    }
    const sums = [
      ["added", "added", "plus"],
      ["changed", "changed", "tilde"],
      ["gone", "deleted", "minus"],
    ]
      .map(([kind, word, colour]) => [changed.filter((row) => state(row) === kind).length, word, colour])
      .filter(([sum]) => sum > 0)
      .map(([sum, word, colour], i) => [i > 0 && ", ", h(`b.${colour}`, `${sum} ${word}`)]);
    if (!this.bar.querySelector("button")) {
      put(
        this.bar,
        h("div", { tabindex: 0, role: "group", "aria-label": "Uncommitted changes" }),
        h(
          "span.push",
          button("Discard", () => this.#clear(this.#draft.changes)),
          button("Schedule", () => this.afterEditor(() => this.#schedule())),
          button("Commit", () => this.commit(), "main"),
        ),
      );
    }
    const warnings = this.#warnings.filter((each) => !each.informational);
    put(
      this.bar.firstChild,
      sums,
      this.#problems.length > 0 && h("b.minus", `; ${count(this.#problems.length, "problem")}`),
      warnings.length > 0 && h("b", `; ${count(warnings.length, "warning")}`),
      hints,
    );
  }

  #clear(changes) {
    for (const [id, row] of changes) if (this.#draft.changes.get(id) === row) this.#draft.changes.delete(id);
    this.#problems = [];
    this.#effects = undefined;
    this.#warnings = [];
    this.#draw();
  }

  commit() {
    return this.afterEditor(async () => {
      if (this.#zone.guards) await this.#check();
      if (!this.#effects?.refusals.length) return this.#commit();
      dialog("Commit a guarded change", effectFields(this.#effects), "Commit anyway", (values) =>
        this.#commit(overrides(values)),
      );
    });
  }

  async #commit(override) {
    if (this.#isCommitting || this.#draft.changes.size === 0) return;
    this.#isCommitting = true;
    this.#checks++;
    const sent = new Map(this.#draft.changes);
    const began = performance.now();
    const answer = await this.#send(override ? `changesets${query({ override })}` : "changesets");
    const millis = performance.now() - began;
    if (answer instanceof Error) {
      this.#heard(answer);
    } else {
      await this.#reload();
      this.#clear(sent);
      this.committed(answer, millis);
    }
    this.#isCommitting = false;
  }

  async #schedule() {
    const sent = new Map(this.#draft.changes);
    schedule(await this.#draft.timedChangeset(this.#zone, this.#rrsets), async (answer, switchMillis) => {
      this.#checks++;
      this.#clear(sent);
      await this.#reload();
      if (switchMillis) this.#report(h("b", `Scheduled for ${moment(switchMillis)}`));
      else this.committed(answer);
    });
  }

  /** Shows an outcome in the bar for a few seconds, unless the bar has uncommitted changes. */
  #report(...content) {
    if (this.#draft.changes.size > 0) return;
    const outcome = h("span", content);
    put(this.bar, outcome);
    setTimeout(() => outcome.remove(), OUTCOME_MILLIS);
  }

  /** Shows which nodes serve the committed change. */
  committed({ live }, millis) {
    const nodes = live.nodes.map((each) => [
      " ",
      dot(each.live ? "" : "waits"),
      each.node,
      !each.live && ` (${each.reason})`,
    ]);
    const history = `#/zone${query({ name: this.#zone.origin, tab: "history" })}`;
    this.#report(
      h(
        "b",
        live.nodes.every((each) => each.live)
          ? `Live on all nodes${millis ? ` after ${Math.round(millis)} ms` : ""}`
          : "Committed",
      ),
      " ",
      nodes,
      location.hash !== history && [" ", h("a.link.undo", { href: history }, "Undo in History")],
    );
  }

  changeAll() {
    return this.afterEditor(() => this.#changeAll());
  }

  #changeAll() {
    const rows = this.#rows().filter(({ now }) => now && now.type !== "SOA");
    const fields = [
      field("Find in record data", "old"),
      field("Replace with", "by"),
      field("Set the TTL to", "ttl"),
      choice("Additional action", "fate", {
        "": "None",
        disable: "Disable the records",
        enable: "Enable the records",
        delete: "Delete the records",
      }),
    ];
    dialog(
      `Change the ${count(rows.length, "record")} shown`,
      fields,
      "Preview the changes",
      async ({ old, by, ttl: typed, fate }) => {
        const { ttl } = await convert({ ttl: typed });
        // Match whole words only, so that 192.0.2.1 does not match 192.0.2.10.
        const escaped = old.replace(/\W/g, "\\$&").replace(/^\w/, "\\b$&").replace(/\w$/, "$&\\b");
        for (const row of rows) {
          const data = old ? row.now.data.replace(new RegExp(escaped, "g"), () => by) : row.now.data;
          const disabled = fate ? fate === "disable" : row.now.disabled;
          this.#draft.set(row, fate === "delete" ? undefined : { ...row.now, data, disabled, ttl: ttl ?? row.now.ttl });
        }
        this.#draw();
        this.#check();
      },
    );
  }
}
