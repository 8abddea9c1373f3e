// The DNSSEC tab of a zone: its steps, its keys, and the start of a key rollover.

import { get, isOwner, query, send, zonePath } from "./api.js";
import { changeDialog, dangerSection, ignoreMissing, section } from "./controls.js";
import { button, choice, h, news, table } from "./dom.js";
import { dsPlace, signButton, signingButton, signingSteps, unsignedSteps } from "./signing-steps.js";
import { bare, sentence, splitZone, when } from "./words.js";

/** @import { Diagnostic, Zone } from "./api-types.js" */
/** @import { Redraw } from "./controls.js" */
/** @import { Key, Signing } from "./signing-steps.js" */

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
export async function dnssec(zone, again) {
  if (zone.overlay) {
    const base = h(
      "a",
      { href: `#/zone${query({ name: splitZone(zone.origin).origin, tab: "dnssec" })}` },
      "base zone",
    );
    return h("p", "An overlay uses the keys of its ", base, ".");
  }
  /** @type {Signing | undefined} */
  const status = await get(`${zonePath(zone.origin)}/signing`).catch(ignoreMissing);
  if (!status)
    return zone.is_signed ? h("p", "Signed externally.") : section("Signing", false, unsignedSteps(zone, again));
  const rows = status.keys.map((key) => [
    `Key ${key.tag}`,
    roles(key).join("; "),
    key.algorithm,
    when(key.created_millis),
  ]);
  const disabling = "The zone stays signed until its DS records are removed from the parent zone.";
  const disable = () => send("PUT", zonePath(zone.origin), { dnssec: false });
  return [
    news(status.warnings),
    section(
      status.ending ? "DNSSEC is being disabled" : "The zone is signed",
      status.ending && signButton(zone, "", again),
      signingSteps(zone, status, again),
    ),
    section(
      "Keys",
      isOwner() && !status.manual && !status.ending && button("Roll over keys", () => roll(zone, status, again)),
      table(["Key.name", "State", "Algorithm.wide", "Created.wide"], rows, "stacked"),
      status.manual && h("p.soft", "The keys are managed manually, so the cluster starts no rollovers."),
    ),
    !status.ending &&
      dangerSection([
        disabling,
        signingButton({ zone, verb: "Disable DNSSEC", kind: "danger", again }, disabling, disable),
      ]),
  ];
}
