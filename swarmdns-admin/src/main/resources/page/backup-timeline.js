// The timeline of restorable moments. Choosing a moment shows the commands that restore it.

import { drillOutcome, groupName, oldestBackup, restorableText } from "./backup-periods.js";
import { copyable, field, h, put } from "./dom.js";
import { localInput, moment } from "./words.js";

/** @import { Problem } from "./api-types.js" */
/** @import { Coverage, Drill } from "./backup-periods.js" */

const STEPS = 1000;
const MINUTE = 60_000;
const DAY = 1440 * MINUTE;

/** The axis is logarithmic, because recent backups are denser. It is nearly linear within this time before now. */
const LINEAR_MILLIS = 120 * MINUTE;

/** @type {[ageMillis: number, label: string][]} */
const TICKS = [
  [MINUTE / 6, "10 s ago"],
  [MINUTE, "1 min ago"],
  [5 * MINUTE, "5 min ago"],
  [15 * MINUTE, "15 min ago"],
  [60 * MINUTE, "1 hour ago"],
  [360 * MINUTE, "6 hours ago"],
  [DAY, "1 day ago"],
  [7 * DAY, "1 week ago"],
  [30 * DAY, "1 month ago"],
  [365 * DAY, "1 year ago"],
];

/** The least distance between two labels, as a fraction of the axis. */
const TICK_DISTANCE = 0.2;

export class BackupTimeline {
  #summary = h("p");
  #rows = h("div", { "aria-hidden": "true" });
  #cursor = h("i.cursor");
  #slider = h("input", { type: "range", min: 0, max: STEPS, value: STEPS, "aria-label": "Moment on the timeline" });
  #field = field("Moment to restore, in your time zone", "moment", { type: "datetime-local", step: 1 });
  #input = this.#field.querySelector("input");
  #result = h("div.restore", { role: "status" });
  element = h(
    "div",
    this.#summary,
    h("div.timeline", this.#rows, this.#cursor, this.#slider),
    h(
      "ul.legend",
      h("li", h("i.key.backup"), "backup (dated by its last change)"),
      h("li", h("i.key.period"), "journal of every change"),
      h("li", h("i.key.drill"), "passed drill"),
      h("li", h("i.key.drill.failed"), "failed drill"),
    ),
    h("div.moment", this.#field),
    this.#result,
  );

  /** @type {Coverage[]} */
  #groups = [];
  #now = 0;
  #span = MINUTE;
  /** @type {number | undefined} */
  #chosen;

  constructor() {
    this.#slider.addEventListener("input", () => {
      const time = this.#timeAt(this.#slider.valueAsNumber / STEPS);
      this.#input.value = localInput(time);
      this.#choose(time);
    });
    this.#input.addEventListener("input", () => {
      const time = new Date(this.#input.value).getTime();
      if (Number.isNaN(time)) return;
      this.#slider.valueAsNumber = STEPS * this.#positionOf(time);
      this.#choose(time);
    });
  }

  /** @param {number} time */
  #positionOf(time) {
    const age = Math.min(Math.max(this.#now - time, 0), this.#span);
    return 1 - Math.log1p(age / LINEAR_MILLIS) / Math.log1p(this.#span / LINEAR_MILLIS);
  }

  /** Rounds up to a whole second, so that the left end selects the oldest backup. @param {number} position */
  #timeAt(position) {
    const age = LINEAR_MILLIS * Math.expm1((1 - position) * Math.log1p(this.#span / LINEAR_MILLIS));
    return Math.min(1000 * Math.ceil((this.#now - age) / 1000), this.#now);
  }

  /**
   * @param {HTMLElement} element
   * @param {number} from
   * @param {number} [until]
   */
  #place(element, from, until) {
    element.style.left = `${100 * this.#positionOf(from)}%`;
    if (until) element.style.right = `${100 * (1 - this.#positionOf(until))}%`;
    return element;
  }

  #ticks() {
    const ticks = [h("span.now", "now")];
    let last = 1;
    for (const [age, label] of TICKS.filter(([age]) => age <= this.#span)) {
      const position = this.#positionOf(this.#now - age);
      if (last - position < TICK_DISTANCE) continue;
      ticks.push(this.#place(h("span", label), this.#now - age));
      last = position;
    }
    return h("div.axis", ticks);
  }

  /**
   * @param {Coverage[]} groups at least one
   * @param {Drill[]} drills
   * @param {Problem[]} problems
   */
  show(groups, drills, problems) {
    this.#groups = groups;
    this.#now = groups[0].periods[0].until;
    this.#span = Math.max(this.#now - oldestBackup(groups), 1000);
    const drillMarks = drills
      .filter(({ time_millis }) => Number(time_millis) >= this.#now - this.#span)
      .map((drill) =>
        this.#place(h(`i.drill.${drillOutcome(drill).isPassed ? "" : "failed"}`), Number(drill.time_millis)),
      );
    const row = (/** @type {Coverage} */ { group, backups, periods }) => [
      h("span.help", groupName(group)),
      h(
        "div.track",
        periods.map(({ from, until }) => this.#place(h("i.period"), from, until)),
        backups.map((time) => this.#place(h("i.backup"), time)),
      ),
    ];
    put(this.#summary, restorableText(groups, problems));
    put(this.#rows, groups.map(row), h("div.track.drills", drillMarks), this.#ticks());
    this.#choose(this.#chosen);
  }

  /** @param {number | undefined} time */
  #choose(time) {
    this.#chosen = time;
    this.#cursor.hidden = time === undefined;
    if (time === undefined) return put(this.#result, h("p.help", "Choose a moment to see the restore command."));
    this.#place(this.#cursor, time);
    this.#slider.ariaValueText = moment(time);
    return put(this.#result, this.#commands(time));
  }

  /** A time without a fraction includes its whole second. @param {number} time */
  #commands(time) {
    const end = 1000 * Math.floor(time / 1000) + 999;
    if (end < oldestBackup(this.#groups)) return h("p.problem", "No backup is that old.");
    if (time > Date.now()) return h("p.problem", "This moment is in the future.");
    const gaps = this.#groups
      .filter(({ periods }) => !periods.some(({ from, until }, i) => from <= end && (i === 0 || time <= until)))
      .map(({ group, backups }) => {
        const earlier = backups.find((each) => each <= end);
        const text = earlier
          ? `the backup of this moment has expired, so the restore can be as old as ${moment(earlier)}`
          : "no backup is that old";
        return h("p.hint", `${groupName(group)}: ${text}.`);
      });
    const until = new Date(time).toISOString().replace(/\.\d+/, "");
    return [
      gaps,
      h("p", "To restore one zone, after a preview (the commands give the time in UTC):"),
      copyable(`swarmctl backup restore --zone ZONE --key KEY_FILE --until ${until}`),
      h("p", "To restore the whole cluster on a new machine:"),
      copyable(`swarmdnsd restore --from VAULT --key KEY_FILE --until ${until}`),
    ];
  }
}
