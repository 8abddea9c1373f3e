// The change guards: the effects in a preview, the overrides, and a zone's protection panel.

import { isOwner, mayEdit, send, zonePath } from "./api.js";
import { section } from "./controls.js";
import { button, choice, dialog, field, h, news } from "./dom.js";
import { relative, sentence, ttl, when } from "./words.js";

/** @import { Values } from "./controls.js" */

/**
 * @typedef {{ guard: string, reason: string }} Refusal
 * @typedef {{ outcome: string, text: string }} Effect
 * @typedef {{ answers: Effect[], more: boolean, cached_seconds: number,
 *   refusals: Refusal[], notes: string[] }} Effects
 * @typedef {{ protect: boolean, in_use_seconds: number, exempt_keys: string[], exempt_api_keys: string[],
 *   controller_keys: string[], controller_api_keys: string[],
 *   locks: string[] }} Protection
 * @typedef {{ origin: string, primaries: string[],
 *   guards?: { protection: Protection, suspensions: { guard: string, time_millis: number }[] } }} GuardedZone
 */

const GUARDS = ["loss", "exposure", "outage", "guess", "in-use", "mass-deletion", "locked"];
const EFFECTS_MAX = 10;

/** @param {Effects} [effects] */
export const listedEffects = (effects) => (effects?.answers ?? []).filter(({ outcome }) => outcome !== "ADDED");

/** @param {Effects} [effects] */
export function effectNotes(effects) {
  if (!effects?.answers.length) return false;
  const seconds = effects.cached_seconds;
  const delay = ttl(seconds > 60 ? 60 * Math.ceil(seconds / 60) : seconds);
  // The limits of the analysis do not affect the decision to add an answer.
  const caveats = listedEffects(effects).length > 0 ? effects.notes : [];
  return [
    h("p.help", `Caches will have dropped the old answers ${delay} after the change.`),
    caveats.length > 0 &&
      h(
        "details.footnote",
        h("summary", "Limits of this preview"),
        caveats.map((note) => `${sentence(note)}. `),
      ),
  ];
}

/**
 * An answer that merely changes is the purpose of an edit, so it is no warning.
 * @param {Effect} effect
 */
const isWarning = ({ outcome }) => outcome !== "CHANGED";

/** @param {Effect} effect */
export const effectLine = (effect) => h(isWarning(effect) ? "div.hint" : "div.comment", effect.text);

/** @param {Refusal} refusal */
function overrideField({ guard, reason }) {
  const mayOverride = guard !== "locked" || isOwner();
  return h(
    "fieldset.modes",
    h("legend", `The guard ${guard} refuses this change`),
    h("p.problem", reason),
    mayOverride
      ? h("label", h("input", { type: "checkbox", name: guard, required: true }), `Override ${guard} for this change`)
      : h("p.help", "Only an owner can change locked records."),
  );
}

/** @param {Effects} [effects] */
export function effectFields(effects) {
  const listed = listedEffects(effects);
  const lines = (/** @type {Effect[]} */ some) => [
    news(some.filter(isWarning).map(({ text }) => text)),
    some.filter((each) => !isWarning(each)).map(effectLine),
  ];
  return [
    lines(listed.slice(0, EFFECTS_MAX)),
    listed.length > EFFECTS_MAX &&
      h(
        "details",
        h("summary", effects?.more ? "Some further effects" : "Further effects"),
        lines(listed.slice(EFFECTS_MAX)),
      ),
    effectNotes(effects),
    effects?.refusals.map(overrideField),
  ];
}

/**
 * Returns the parameter `override` for the values of a form with effectFields.
 * @param {Record<string, unknown>} values
 */
export const overrides = (values) => GUARDS.filter((guard) => values[guard]).join(",") || undefined;

/**
 * @param {GuardedZone} zone
 * @param {() => Promise<void>} reload
 */
export function protection(zone, reload) {
  const { protect, in_use_seconds, exempt_keys = [], exempt_api_keys = [], locks = [] } = zone.guards?.protection ?? {};
  /** @param {object} body */
  const change = async (body) => {
    const { warnings } = await send("POST", `${zonePath(zone.origin)}/protection`, body);
    await reload();
    if (warnings.length > 0) dialog("The protection has limits", news(warnings.map(sentence)));
  };
  const toggle = button(protect ? "On" : "Off", () => change({ protect: !protect }), "switch", "Protect this zone");
  Object.assign(toggle, { role: "switch", ariaChecked: String(Boolean(protect)), disabled: !isOwner() });
  const suspend = () =>
    dialog(
      "Suspend a guard for all clients",
      [
        choice("Guard", "guard", Object.fromEntries(GUARDS.map((guard) => [guard, guard]))),
        field("Minutes", "minutes", { type: "number", min: 1, max: 1440, value: 10, required: true }),
      ],
      "Suspend",
      (/** @type {Values} */ { guard, minutes }) => change({ suspend: [guard], suspend_seconds: 60 * Number(minutes) }),
    );
  const lock = () =>
    dialog(
      "Lock records",
      [
        field("Name", "name", { required: true, help: "Such as www, or @ for the zone itself." }),
        field("Type", "type", { help: "Leave empty for all records of the name." }),
      ],
      "Lock",
      (/** @type {Values} */ { name, type }) => change({ lock: [`${name} ${type}`] }),
    );
  const { controller_keys = [], controller_api_keys = [] } = zone.guards?.protection ?? {};
  const controllers = [...controller_keys, ...controller_api_keys].map((key) => `${key} (only from in-use)`);
  const exempt = [...exempt_keys, ...exempt_api_keys, ...controllers];
  const period = protect ? `in the last ${ttl(in_use_seconds)}` : "recently";
  return section(
    "Protection",
    [
      (protect || locks.length > 0) && isOwner() && button("Suspend a guard", suspend),
      (protect ? mayEdit() : isOwner()) && zone.primaries.length === 0 && button("Lock records", lock),
      toggle,
    ],
    h(
      "p",
      `${protect ? "Protection is on. It refuses" : "Protection is off. It would refuse"} mass deletions, and changes that break answers used ${period}.`,
    ),
    exempt.length > 0 && h("p.soft", `Exempt keys: ${exempt.join(", ")}`),
    zone.guards?.suspensions.map(({ guard, time_millis }) =>
      h(
        "p.hint",
        `The suspension of ${guard} ends ${when(time_millis)}. `,
        isOwner() && button("Resume", () => change({ resume: [guard] }), "bare"),
      ),
    ),
    locks.map((rrset) => {
      const label = rrset.replace(/^\S+/, (owner) => relative(owner, zone.origin));
      return h(
        "p",
        h("code", label),
        " is locked. ",
        isOwner() && button("Unlock", () => change({ unlock: [rrset] }), "bare", `Unlock ${label}`),
      );
    }),
  );
}
