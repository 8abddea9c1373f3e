// The tabs of a zone other than its records: history, DNSSEC, secondary servers and settings.
// @ts-nocheck

import { get, isOwner, mayEdit, query, send, zonePath } from "./api.js";
import { describeChange, differenceOf, keepsSerial } from "./change-text.js";
import { changeDialog, ignoreMissing } from "./controls.js";
import { button, copyable, dialog, dot, h, news, panel } from "./dom.js";
import { effectFields, overrides } from "./guards.js";
import { split, TYPES } from "./record-types.js";
import { difference, planWarnings, review } from "./review.js";
import { bare, due, localTimes, sentence, splitZone, when } from "./words.js";

const SIGNING_POLLS_MAX = 45;
const SIGNING_POLL_MILLIS = 2000;

/** Shows a change that another view has linked to. The history decides whether the user may see it. */
export async function showChange(origin, serial) {
  const content = await get(`${zonePath(origin)}/diff${query({ to_serial: serial })}`).then(difference, (error) => [
    h("p", "This change is not available in the zone's history."),
    h("p.help", sentence(error.message)),
  ]);
  dialog(`Serial ${serial}`, content);
}

/** The cluster writes the start of a timed change's comment, which can have a time. */
const commentOf = ({ comment }) => (comment.startsWith("timed change ") ? localTimes(comment) : comment);

/** @param undone called after a change has been undone; false if the zone is read-only */
export async function story(origin, length, more, undone) {
  const history = await get(`${zonePath(origin)}/history?page_size=${Math.min(length + 200, 1000)}`).catch((error) => {
    if (error.status !== 404) throw error;
    return { entries: [] };
  });
  // Hide signature renewals and automatic changes, because they would crowd out the changes made by users.
  const entries = history.entries.filter((entry) => entry.source !== "SIGNER" && !entry.automatic);
  const items = entries.slice(0, length).map(async (entry) => {
    const path = `${zonePath(origin)}/undo${query({ serial: entry.serial, change_id: entry.request_id })}`;
    const undo = async () =>
      review(`Undo serial ${entry.serial}`, await send("POST", `${path}&dry_run`), async (override) =>
        undone(await send("POST", override ? `${path}&override=${override}` : path)),
      );
    const show = async () => dialog(`Serial ${entry.serial}`, difference([await differenceOf(origin, entry)]));
    const text = await describeChange(origin, entry);
    return h(
      "li",
      h("div.what", typeof text === "string" ? sentence(text) : text, entry.comment && ` (${commentOf(entry)})`),
      h("span.soft", `${entry.author}, ${when(entry.time_millis)} `),
      !entry.whole_zone &&
        !keepsSerial(entry) &&
        h(
          "span.links",
          button("Show", show, "bare", `Show serial ${entry.serial}`),
          undone && button("Undo", undo, "bare", `Undo serial ${entry.serial}`),
        ),
    );
  });
  if (items.length === 0) return h("p.soft", "No changes are recorded.");
  return [
    h("ol", await Promise.all(items)),
    (history.more || entries.length > length) && button("Earlier changes", more),
  ];
}

/** Shows a DS record as the four fields of a registrar's form, and as a whole. */
function dsFields(data) {
  const { fields } = TYPES.DS;
  const entry = (label, value, meaning) =>
    h(
      "div",
      h("dt", label, meaning && ` (${meaning})`),
      h("dd", h("div", { role: "group", "aria-label": label }, copyable(value))),
    );
  const entries = split("DS", data).map((value, i) => entry(fields[i].label, value, fields[i].options?.[value]));
  return h("div.ds", h("dl", entries), h("details", h("summary", "As one line"), copyable(data)));
}

/** Key states change shortly after a DS confirmation, without an event. Polls them while the view is open. */
async function pollSigning(path, status, reload) {
  const { hash } = location;
  const stateOf = (each) => JSON.stringify([each?.keys, each?.next]);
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

export async function signing(zone, reload) {
  if (zone.overlay) {
    const base = h("a", { href: `#/zone${query({ name: splitZone(zone.origin).origin })}` }, "base zone");
    return panel("DNSSEC", h("p", "An overlay uses the keys of its ", base, "."));
  }
  const status = await get(`${zonePath(zone.origin)}/signing`).catch(ignoreMissing);
  return panel("DNSSEC", signingSteps(zone, status, reload));
}

/** Returns the place of a zone's DS records. The status omits a parent zone that the user may not see. */
export function dsPlace({ parent, ds_maintained }) {
  if (parent) return `in the zone ${bare(parent)}`;
  return ds_maintained ? "in the parent zone" : "at your registrar";
}

/** @param status undefined if the cluster does not sign the zone */
export function signingSteps(zone, status, reload) {
  const path = zonePath(zone.origin);
  const ask = (verb, text, action) =>
    isOwner() &&
    button(
      verb,
      () =>
        changeDialog({ title: `${verb}: ${bare(zone.origin)}`, content: h("p", text), verb, again: reload }, action),
      "bare",
    );
  const sign = ask(
    "Sign",
    "Keys and signatures are managed automatically. Resolvers validate the zone once its parent has the DS record.",
    () => send("PUT", path, { dnssec: true }),
  );
  if (!status) return h("p", zone.is_signed ? "Signed externally." : ["Not signed. ", sign]);
  const coming = status.keys.filter(({ entry }) => entry === "COMING").map(({ ds }) => ds);
  const confirmDs = async () => {
    const reply = await send("POST", `${path}/signing/published`);
    pollSigning(path, status, reload);
    return reply;
  };
  const isManual = !status.ds_maintained;
  const waitsForParent = isManual && (status.ending || status.keys.some(({ entry }) => entry === "WANTED"));
  const recipient = isManual && !status.parent ? "for your registrar" : dsPlace(status);
  return [
    h("p", status.next ? `${sentence(status.next)}.` : "Signed. No rollover step is pending."),
    status.next_millis > 0 && h("p", due(status.next_millis)),
    status.next_wait && h("p.soft", `This step waits for ${status.next_wait.text}.`),
    status.pending.filter(({ text }) => text !== status.next).map(({ text }) => h("p", `Also pending: ${text}.`)),
    status.delegation.length > 0 && [h("p.soft", `DS records ${recipient}:`), status.delegation.map(dsFields)],
    coming.length > 0 &&
      isManual &&
      !status.ending && [h("p.hint", `Do not add these DS records ${dsPlace(status)} yet:`), coming.map(dsFields)],
    news(status.warnings),
    waitsForParent &&
      ask(
        "Confirm DS change",
        "Confirm only after the parent zone has changed, or DNSSEC validation will fail.",
        confirmDs,
      ),
    status.ending
      ? sign
      : ask("Disable DNSSEC", "The zone stays signed until its DS records are removed from the parent zone.", () =>
          send("PUT", path, { dnssec: false }),
        ),
  ];
}

export function settings(zone, reload) {
  const path = zonePath(zone.origin);
  const action = (verb, text, run) => [
    h("p.soft", text),
    button(verb, () => dialog(`${verb}: ${bare(zone.origin)}`, h("p", text), verb, run)),
  ];
  const deletion =
    "All nodes stop serving a deleted zone. For a limited time, you can restore it under Zones > Deleted.";
  const remove = async () => {
    const changeset = { zones: [{ origin: zone.origin, remove: true }] };
    // The deletion of a secondary zone or a catalog has no preview, because the zone must be detached first.
    const plans = await send("POST", "changesets?dry_run", changeset).catch(() => []);
    dialog(
      `Delete zone: ${bare(zone.origin)}`,
      [h("p", deletion), planWarnings(plans), effectFields(plans[0]?.summary.effects)],
      "Delete zone",
      async (values) => {
        const override = overrides(values);
        await (override ? send("POST", `changesets${query({ override })}`, changeset) : send("DELETE", path));
        location.assign("#/zones");
      },
    );
  };
  const actions = [
    zone.primaries.length > 0 &&
      !zone.awaited &&
      action(
        "Make primary",
        "Making this zone primary stops the transfers from its primary servers and allows editing.",
        () => send("PUT", path, { kind: "Native" }).then(reload),
      ),
    !zone.follows_node && [h("p.soft", deletion), button("Delete zone", remove, "danger")],
  ].filter(Boolean);
  const element = panel("Zone actions", mayEdit() && actions.length > 0 ? actions : h("p.soft", "None are available."));
  element.classList.add("settings");
  return element;
}

export async function secondaries(origin) {
  const { serial, secondaries: all } = await get(`${zonePath(origin)}/secondaries`);
  const lines = all.map((each) =>
    h(
      "p",
      dot(each.serial === serial ? "" : "waits"),
      `${each.address} `,
      h("span.soft", each.problem || `has serial ${each.serial}${each.serial === serial ? "" : `, not ${serial}`}`),
    ),
  );
  return all.length > 0 && panel("Secondary servers", lines);
}
