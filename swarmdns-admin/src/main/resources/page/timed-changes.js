// Scheduled and temporary changes: the dialogs that create one, and the list of a zone's timed changes.

import { convert, get, query, send, zonePath } from "./api.js";
import { describeRecords } from "./change-text.js";
import { button, dialog, field, h, update } from "./dom.js";
import { effectFields, overrides } from "./guards.js";
import { difference, preview } from "./review.js";
import { localInput, moment, relative, sentence, when } from "./words.js";

/**
 * @typedef {{ owner: string, type: string }} RRsetKey
 * @typedef {{ event: string, time_millis: string, text: string }} TimetableEntry
 * @typedef {{ id: string, state: string, started: boolean, author: string, comment: string, problem: string,
 *   rrsets: RRsetKey[], lines: string[], entries: import("./change-text.js").DiffEntry[],
 *   timetable: TimetableEntry[] }} TimedChange
 */

const LISTED_MAX = 20;
const NAMED_MAX = 3;
const MINUTE_MILLIS = 60_000;

/** @type {Record<string, string>} */
const STATE_LABELS = { SCHEDULED: "scheduled", TEMPORARY: "temporary", SWITCHED: "TTL lowered", STOPPED: "stopped" };

/** @param {Date} date */
const localText = (date) => localInput(date.getTime()).slice(0, "yyyy-mm-ddThh:mm".length);

/**
 * Converts a local time. The browser would silently choose one of two possible times, or skip a missing hour.
 * @param {string} text
 */
function localMillis(text) {
  const date = new Date(text);
  if (localText(date) !== text) throw new Error("This time does not exist, because the clocks are put forward then.");
  if ([30, 60].some((minutes) => localText(new Date(date.getTime() + minutes * MINUTE_MILLIS)) === text))
    throw new Error("This time is ambiguous, because the clocks are put back then. Choose another time.");
  return date.getTime();
}

/** @param {string} ttl */
const seconds = async (ttl) => (ttl.trim() ? (await convert({ ttl })).ttl : undefined);

/** @param {string} period */
function periodSeconds(period) {
  if (/^\d+M?$/.test(period.trim())) throw new Error("Give the period a unit: s, m for minutes, h or d.");
  return seconds(period);
}

/** @param {Record<string, string>} values */
async function timingOf({ at, period, lowered }) {
  if (!at && !period.trim()) throw new Error("Enter a time, a period or both.");
  return {
    at_millis: at ? localMillis(at) : undefined,
    for_seconds: await periodSeconds(period),
    lower_ttl_seconds: await seconds(lowered),
  };
}

/** @param {TimedChange} change */
function timetable({ timetable: entries }) {
  const row = (/** @type {TimetableEntry} */ { time_millis, text }) => {
    const date = new Date(Number(time_millis));
    const utc = date.toISOString().slice(0, "yyyy-mm-ddThh:mm".length).replace("T", " ");
    return h("li", h("b", moment(time_millis)), " ", h("span.soft", `(${utc} UTC)`), ` ${text}`);
  };
  return h("ul.timetable", { "aria-label": "Timetable" }, entries.map(row));
}

/**
 * Asks for the timing of a changeset, and shows the preview before it commits the change.
 * @param {object} changeset
 * @param {(answer: any, switchMillis?: number) => Promise<unknown>} done
 */
export function schedule(changeset, done) {
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const fields = [
    field("Switch at", "at", { type: "datetime-local", help: `In your time zone, ${zone}. If empty, at once.` }),
    field("Revert after", "period", { help: "A period such as 10m or 7d, unless you confirm. If empty, never." }),
    field("Lower the TTL to", "lowered", {
      help: "For a later switch: a TTL such as 60, from early enough until an hour after the switch.",
    }),
  ];
  dialog("Commit later or temporarily", fields, "Preview", async (/** @type {Record<string, string>} */ values) => {
    const body = { changeset, timing: await timingOf(values) };
    const plans = await send("POST", "timed-changes?dry_run", body);
    const { timed_change, effects } = plans[0].summary;
    const content = [difference(plans), timetable(timed_change), effectFields(effects)];
    dialog("Review the timed change", content, "Commit", async (/** @type {Record<string, string>} */ chosen) =>
      done(await send("POST", `timed-changes${query({ override: overrides(chosen) })}`, body), body.timing.at_millis),
    );
  });
}

/** The timed changes of one zone. */
export class TimedChanges {
  element = h("div");
  /** @type {TimedChange[]} */
  #changes = [];
  #origin;
  #ended;

  /**
   * @param {string} origin
   * @param {(answer: any) => Promise<unknown>} ended runs after a change was confirmed, cancelled or extended
   */
  constructor(origin, ended) {
    this.#origin = origin;
    this.#ended = ended;
  }

  /** A key for single names has no access to this route, and the zone may have been deleted. */
  async load() {
    const list = await get(`${zonePath(this.#origin)}/timed-changes`).catch((error) => {
      if (![403, 404].includes(error.status)) throw error;
    });
    this.#changes = list?.changes ?? [];
  }

  /**
   * Marks only the records that a change adds or removes, because it may share the RRset with permanent ones.
   * @param {RRsetKey & { data: string }} record
   */
  tags({ owner, type, data }) {
    return this.#changes
      .filter(({ entries }) => entries.some((each) => each.owner === owner && each.type === type && each.data === data))
      .slice(0, NAMED_MAX)
      .map(({ id, state }) => [" ", h("span.tag.tilde", `${STATE_LABELS[state]}: change ${id}`)]);
  }

  /** @param {boolean} isEditable */
  show(isEditable) {
    const urgent = this.#changes.toSorted((a, b) => Number(!a.problem) - Number(!b.problem) || dueOf(a) - dueOf(b));
    const more = urgent.length - LISTED_MAX;
    update(
      this.element,
      urgent.length > 0 &&
        h(
          "section.timed",
          { "aria-label": "Timed changes" },
          urgent.slice(0, LISTED_MAX).map((change) => this.#row(change, isEditable)),
          more > 0 && h("p.help", `For ${more} more, run swarmctl change list.`),
        ),
    );
  }

  /**
   * @param {TimedChange} change
   * @param {boolean} isEditable
   */
  #row(change, isEditable) {
    const { id, state, problem, rrsets, author } = change;
    const names = rrsets.slice(0, NAMED_MAX).map(({ owner, type }) => `${relative(owner, this.#origin)} ${type}`);
    const next = nextStep(change);
    const planned = change.timetable.find(({ event }) => event === "SWITCH");
    const action = (/** @type {string} */ verb) =>
      button(verb, () => this.#end(change, verb), "bare", `${verb} change ${id}`);
    return h(
      "div",
      h(
        "div",
        h("b", names.join(", "), rrsets.length > NAMED_MAX && " and others"),
        ` ${STATE_LABELS[state]} by ${author}`,
        planned && [` for ${moment(planned.time_millis)}: `, describeRecords(this.#origin, change.entries)],
        next && next !== planned && `; ${when(next.time_millis)}, ${next.text}`,
        problem && h("div.hint.problem", state === "STOPPED" ? sentence(problem) : `It will stop: ${problem}`),
      ),
      h(
        "span.push",
        button("Details", () => dialog(`Timed change ${id}`, details(change)), "bare", `Details of change ${id}`),
        isEditable && [
          change.started && action("Confirm"),
          change.timetable.some(({ event }) => event === "REVERT") &&
            button("Extend", () => this.#extend(change), "bare", `Extend change ${id}`),
          action("Cancel"),
        ],
      ),
    );
  }

  /**
   * @param {TimedChange} change
   * @param {string} verb
   */
  async #end(change, verb) {
    const cancellation = change.started ? "Revert now" : "Drop the change";
    const path = this.#path(change, verb.toLowerCase());
    const plans = await send("POST", `${path}?dry_run`);
    const content = verb === "Cancel" ? preview(plans) : [details(change), effectFields(plans[0].summary.effects)];
    dialog(
      `${verb} change ${change.id}`,
      content,
      verb === "Confirm" ? "Keep the records" : cancellation,
      async (/** @type {Record<string, string>} */ chosen) =>
        this.#ended(await send("POST", `${path}${query({ override: overrides(chosen) })}`)),
    );
  }

  /** @param {TimedChange} change */
  #extend(change) {
    const content = [
      details(change),
      field("Extend by", "period", { required: true, help: "A period such as 30m or 7d." }),
    ];
    dialog(`Extend change ${change.id}`, content, "Extend", async (/** @type {Record<string, string>} */ { period }) =>
      this.#ended(await send("POST", this.#path(change, "extend") + query({ seconds: await periodSeconds(period) }))),
    );
  }

  /**
   * @param {TimedChange} change
   * @param {string} action
   */
  #path(change, action) {
    return `${zonePath(this.#origin)}/timed-changes/${change.id}/${action}`;
  }
}

/** @param {TimedChange} change */
const nextStep = (change) => change.timetable.find(({ event }) => event !== "OLD_ANSWERS_EXPIRE");

/** @param {TimedChange} change */
const dueOf = (change) => Number(nextStep(change)?.time_millis ?? 0);

/** @param {TimedChange} change */
const details = (change) => [
  change.comment && h("p", change.comment),
  h(
    "div.lines.data",
    { tabindex: 0, role: "group", "aria-label": "Changes" },
    change.lines.map((line) => h(line.startsWith("+") ? "div.plus" : "div.minus", `${line[0]} ${line.slice(1)}`)),
  ),
  timetable(change),
];
