// The state of a zone's DNSSEC as a sequence of steps, of which at most one has a button.

import { get, isOwner, send, zonePath } from "./api.js";
import { changeDialog, ignoreMissing } from "./controls.js";
import { button, copyable, h } from "./dom.js";
import { split, TYPES } from "./record-types.js";
import { bare, due, moment, sentence } from "./words.js";

/** @import { Zone } from "./api-types.js" */
/** @import { Redraw } from "./controls.js" */

/**
 * @typedef {{ tag: number, algorithm: string, zone: string, entry: string, ds: string, created_millis: string }} Key
 * @typedef {{ keys: Key[], next: string, next_millis: string, next_wait?: { text: string }, ending: boolean,
 *   pending: { text: string }[], delegation: string[], parent: string, ds_maintained: boolean, manual: boolean,
 *   warnings: string[] }} Signing
 */

const SIGNING_POLLS_MAX = 45;
const SIGNING_POLL_MILLIS = 2000;

/**
 * Shows a DS record as the four fields of a registrar's form, and as a whole.
 * @param {string} data
 */
function dsFields(data) {
  const { fields } = TYPES.DS;
  const entry = (/** @type {string} */ label, /** @type {string} */ value, /** @type {unknown} */ meaning) =>
    h(
      "div",
      h("dt", label, meaning && ` (${meaning})`),
      h("dd", h("div", { role: "group", "aria-label": label }, copyable(value))),
    );
  const entries = split("DS", data).map((/** @type {string} */ value, /** @type {number} */ i) =>
    entry(fields[i].label, value, fields[i].options?.[value]),
  );
  return h("div.ds", h("dl", entries), h("details", h("summary", "As one line"), copyable(data)));
}

/**
 * Key states change shortly after a DS confirmation, without an event. Polls them while the view is open.
 * @param {string} path
 * @param {Signing} status
 * @param {Redraw} reload
 */
async function pollSigning(path, status, reload) {
  const { hash } = location;
  const stateOf = (/** @type {Signing | undefined} */ each) => JSON.stringify([each?.keys, each?.next]);
  let shown = stateOf(status);
  for (let poll = 0; poll < SIGNING_POLLS_MAX; poll++) {
    await new Promise((resolve) => setTimeout(resolve, SIGNING_POLL_MILLIS));
    const state = await get(`${path}/signing`)
      .catch(ignoreMissing)
      .then(stateOf, () => shown);
    if (location.hash !== hash) return;
    if (state !== shown) await reload();
    shown = state;
  }
}

/**
 * Returns the place of a zone's DS records. The status omits a parent zone that the user may not see.
 * @param {{ parent?: string, ds_maintained?: boolean }} status
 */
export function dsPlace({ parent, ds_maintained }) {
  if (parent) return `in the zone ${bare(parent)}`;
  return ds_maintained ? "in the parent zone" : "at your registrar";
}

/**
 * @param {"done" | "current" | "later"} state
 * @param {string} date
 * @param {string} title
 * @param {...unknown} content
 */
const step = (state, date, title, ...content) =>
  h(
    `li.${state}`,
    { "aria-current": state === "current" && "step" },
    h("span.date", date),
    h("div", h("h3", title), content),
  );

/**
 * Returns an owner's button that makes a change after a confirmation.
 * @param {{ zone: Zone, verb: string, kind?: string, again: Redraw }} action
 * @param {string} consequence
 * @param {() => Promise<any>} change
 */
export function signingButton({ zone, verb, kind, again }, consequence, change) {
  const title = `${verb}: ${bare(zone.origin)}`;
  return (
    isOwner() && button(verb, () => changeDialog({ title, content: h("p", consequence), verb, again }, change), kind)
  );
}

/**
 * @param {Zone} zone
 * @param {string} kind
 * @param {Redraw} again
 */
export const signButton = (zone, kind, again) =>
  signingButton(
    { zone, verb: "Sign", kind, again },
    "Keys and signatures are managed automatically. Resolvers validate the zone once its parent has the DS record.",
    () => send("PUT", zonePath(zone.origin), { dnssec: true }),
  );

/**
 * @param {Zone} zone
 * @param {Redraw} again
 */
export const unsignedSteps = (zone, again) =>
  h(
    "ol.steps",
    step(
      "current",
      "Now",
      "The zone is not signed",
      h("p.soft", "The cluster creates the keys, and renews the signatures."),
      signButton(zone, "main", again),
    ),
    step("later", "Then", "Unsigned answers expire from the caches of resolvers"),
    step("later", "Then", "The parent zone gets the DS record, and resolvers validate the zone"),
  );

/** @param {Key[]} keys */
function creations(keys) {
  const oldestFirst = keys
    .filter(({ created_millis }) => Number(created_millis) > 0)
    .toSorted((a, b) => Number(a.created_millis) - Number(b.created_millis));
  return [...Map.groupBy(oldestFirst, (key) => moment(key.created_millis))].map(([date, created]) => {
    const tags = created.map(({ tag }) => tag).join(" and ");
    return step("done", date, created.length === 1 ? `Key ${tags} was created` : `Keys ${tags} were created`);
  });
}

/**
 * @param {Zone} zone
 * @param {Signing} status
 * @param {Redraw} again
 */
function confirmButton(zone, status, again) {
  const path = zonePath(zone.origin);
  return signingButton(
    { zone, verb: "Confirm DS change", kind: "main", again },
    "Confirm only after the parent zone has changed, or DNSSEC validation will fail.",
    async () => {
      const reply = await send("POST", `${path}/signing/published`);
      pollSigning(path, status, again);
      return reply;
    },
  );
}

/**
 * @param {Zone} zone
 * @param {Signing} status
 * @param {Redraw} again
 */
export function signingSteps(zone, status, again) {
  const inState = (/** @type {string} */ state) => status.keys.filter(({ entry }) => entry === state);
  const [coming, wanted] = [inState("COMING"), inState("WANTED")];
  const isManual = !status.ds_maintained;
  const waitsForParent = isManual && (status.ending || wanted.length > 0);
  const recipient = isManual && !status.parent ? "for your registrar" : dsPlace(status);
  const isDated = Number(status.next_millis) > 0;
  const current = step(
    status.next || status.pending.length > 0 ? "current" : "done",
    isDated ? moment(status.next_millis) : "Now",
    status.next ? sentence(status.next) : "No rollover step is pending",
    isDated && h("p.soft", due(status.next_millis)),
    status.next_wait && h("p.soft", `It waits for ${status.next_wait.text}.`),
    status.pending.filter(({ text }) => text !== status.next).map(({ text }) => h("p", `Also pending: ${text}.`)),
    status.delegation.length > 0 && [h("p.soft", `DS records ${recipient}:`), status.delegation.map(dsFields)],
    waitsForParent && confirmButton(zone, status, again),
  );
  if (status.ending)
    return h("ol.steps", creations(status.keys), current, step("later", "Finally", "The zone is unsigned"));
  return h(
    "ol.steps",
    creations(status.keys),
    current,
    coming.length > 0 &&
      (isManual
        ? step(
            "later",
            "Then",
            `Add the DS record ${dsPlace(status)}`,
            h(
              "details",
              h("summary", "Show the DS record"),
              h("p.hint", "Do not add it yet."),
              coming.map(({ ds }) => dsFields(ds)),
            ),
          )
        : step("later", "Then", `The cluster adds the DS record ${dsPlace(status)}`)),
    coming.length + wanted.length > 0 && step("later", "Finally", "Resolvers validate the zone with the new key"),
  );
}
