// The DNSSEC keys of a zone, and the start of a key rollover.

import { get, isOwner, query, send, zonePath } from "./api.js";
import { changeDialog, ignoreMissing, section } from "./controls.js";
import { button, choice, h, table } from "./dom.js";
import { bare, sentence, splitZone, when } from "./words.js";
import { dsPlace, signingSteps } from "./zone-panels.js";

/** @import { Diagnostic, Zone } from "./api-types.js" */
/** @import { Redraw } from "./controls.js" */

/** @typedef {{ tag: number, algorithm: string, zone: string, entry: string, created_millis: string }} Key */
/** @typedef {{ keys: Key[], manual: boolean, ending: boolean, parent: string, ds_maintained: boolean }} Signing */

/** @type {Record<string, string | undefined>} */
const STATES = {
  EARLY: "signing, not published yet",
  COMING: "published",
  WANTED: "waiting for its DS record",
  ACTIVE: "active",
  REPLACED: "retired",
  LATE: "signing, no longer published",
};

/** @param {Key} key */
const roles = ({ entry, zone }) =>
  [STATES[entry] && `KSK: ${STATES[entry]}`, STATES[zone] && `ZSK: ${STATES[zone]}`].filter(Boolean);

/**
 * @param {Zone} zone
 * @param {Signing} status
 * @param {Redraw} again
 */
function roll(zone, status, again) {
  const { keys, ds_maintained } = status;
  const then = ds_maintained ? "The cluster will replace it." : "This page will show when.";
  const hasSeparateKeys = keys.some((key) => roles(key).length === 1);
  const content = [
    h("p", "The cluster publishes a new key, and retires the old key once resolvers no longer need it."),
    hasSeparateKeys && choice("Keys to replace", "which", { ZONE: "ZSK", ENTRY: "KSK", ALL: "Both" }),
    h("p", `A new ${hasSeparateKeys ? "KSK" : "key"} needs a new DS record ${dsPlace(status)}. ${then}`),
  ];
  const title = `Key rollover: ${bare(zone.origin)}`;
  changeDialog({ title, content, verb: "Start rollover", again }, async ({ which }) => {
    /** @type {{ diagnostics: Diagnostic[], warnings: string[] }} */
    const reply = await send("POST", `${zonePath(zone.origin)}/signing/roll`, { which });
    const refusal = reply.diagnostics.find(({ code }) => code === "rollover-not-started");
    if (refusal) throw new Error(`${sentence(refusal.message)}.`);
    return reply;
  });
}

/**
 * @param {Zone} zone
 * @param {Redraw} again
 */
export async function signingKeys(zone, again) {
  if (zone.overlay) {
    const base = h("a", { href: `#/zone-settings${query({ name: splitZone(zone.origin).origin })}` }, "base zone");
    return section("DNSSEC", false, h("p", "An overlay uses the keys of its ", base, "."));
  }
  /** @type {Signing | undefined} */
  const status = await get(`${zonePath(zone.origin)}/signing`).catch(ignoreMissing);
  const steps = signingSteps(zone, status, again);
  if (!status) return section("DNSSEC", false, steps);
  const rows = status.keys.map((key) => [
    `Key ${key.tag}`,
    roles(key).join("; "),
    key.algorithm,
    when(key.created_millis),
  ]);
  return section(
    "DNSSEC",
    isOwner() && !status.manual && !status.ending && button("Roll over keys", () => roll(zone, status, again)),
    table(["Key.name", "State", "Algorithm.wide", "Created.wide"], rows, "stacked"),
    status.manual && h("p.soft", "The keys are managed manually, so the cluster starts no rollovers."),
    steps,
  );
}
