// The history and the dangerous actions of a zone, and the serials of its secondary servers.
// @ts-nocheck

import { get, mayEdit, query, send, zonePath } from "./api.js";
import { commentOf, describeChange, differenceOf, keepsSerial } from "./change-text.js";
import { dangerSection, section } from "./controls.js";
import { button, dialog, dot, h, sheet, table } from "./dom.js";
import { effectFields, overrides } from "./guards.js";
import { difference, planWarnings, review } from "./review.js";
import { bare, moment, sentence, when } from "./words.js";

/** Shows a change that another view has linked to. The history decides whether the user may see it. */
export async function showChange(origin, serial) {
  const content = await get(`${zonePath(origin)}/diff${query({ to_serial: serial })}`).then(difference, (error) => [
    h("p", "This change is not available in the zone's history."),
    h("p.help", sentence(error.message)),
  ]);
  dialog(`Serial ${serial}`, content);
}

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
    const hasDiff = !entry.whole_zone && !keepsSerial(entry);
    return [
      [typeof text === "string" ? sentence(text) : text, entry.comment && h("p.help", commentOf(entry))],
      entry.author,
      h("span", { title: moment(entry.time_millis) }, when(entry.time_millis)),
      entry.serial,
      hasDiff && [
        button("Show", show, "bare", `Show serial ${entry.serial}`),
        undone && button("Undo", undo, "bare", `Undo serial ${entry.serial}`),
      ],
    ];
  });
  if (items.length === 0) return h("p.soft", "No changes are recorded.");
  const columns = ["Change", "Author.soft", "Time.state.soft", "Serial.num.wide.soft", ".actions"];
  return [
    sheet(table(columns, await Promise.all(items), "stacked.history")),
    (history.more || entries.length > length) && h("p.more", button("Earlier changes", more)),
  ];
}

export function dangerousActions(zone, reload) {
  const path = zonePath(zone.origin);
  const action = (verb, text, run) => [
    text,
    button(verb, () => dialog(`${verb}: ${bare(zone.origin)}`, h("p", text), verb, run), "danger"),
  ];
  const deletion = "All nodes stop serving a deleted zone. For 30 days, you can restore it under Zones > Deleted.";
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
  return (
    mayEdit() &&
    dangerSection(
      zone.primaries.length > 0 &&
        !zone.awaited &&
        action(
          "Make primary",
          "Making this zone primary stops the transfers from its primary servers and allows editing.",
          () => send("PUT", path, { kind: "Native" }).then(reload),
        ),
      !zone.follows_node && [deletion, button("Delete zone", remove, "danger")],
    )
  );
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
  return all.length > 0 && section("Serials at other servers", false, lines);
}
