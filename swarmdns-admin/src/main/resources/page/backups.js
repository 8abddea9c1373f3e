// What would come back?

import { events, get, isOwner, send } from "./api.js";
import { button, copyable, h, heading, news, panel, table, update } from "./dom.js";
import { count, number, when } from "./words.js";

const row = (what, saved, journal) => [
  what,
  saved ? when(saved.time_millis) : "never",
  journal && when(journal.time_millis),
  saved && `${saved.nodes.join(", ")}, in ${count(saved.regions, "region")}`,
  saved && `${number(Math.ceil(saved.bytes / 1000))} kB`,
];

function verdict({ recipients, groups, asked }, failures) {
  if (recipients.length === 0) return "No backups are made";
  if (failures.length > 0) return "Not everything is saved";
  if (groups.some(({ saved }) => !saved || saved.asked < asked)) return "A backup is being made";
  const least = (part) => Math.min(...groups.map(({ saved }) => saved[part]));
  return `Saved ${when(least("time_millis"))}, in ${count(least("regions"), "region")}`;
}

function drilled(drill) {
  if (!drill)
    return [h("p", "Nobody has tried. This does, beside the running node:"), copyable("swarmctl backup drill")];
  const outcome =
    drill.failure ||
    (drill.differing.length > 0 ? "what came back differs" : `${count(drill.zones, "zone")} came back`);
  return h("p", `Tried ${when(drill.time_millis)} at ${drill.node}: ${outcome}.`);
}

function details({ recipients, groups, files, drill }, failures) {
  if (recipients.length === 0)
    return [
      h("p", "They begin once somebody can open them. This makes a key for that, and says what comes next:"),
      copyable("swarmctl backup keygen"),
    ];
  return [
    news(failures.map(({ what, node, why }) => `${what || "Zones"} at ${node}: ${why}`)),
    panel(
      "Newest",
      table(
        ["What.name", "Saved", "Last edit saved after it.wide", "At", "Size.num.wide"],
        [
          ...groups.map(({ group, saved, journal }) =>
            row(group === 0 ? "Zones and settings" : `Placement group ${group}`, saved, journal),
          ),
          ...files.map(({ node, saved }) => row(`Files of ${node}`, saved)),
        ],
      ),
    ),
    panel("Who can open them", h("p", recipients.map(({ name }) => name).join(", "))),
    panel("Do they come back?", drilled(drill)),
  ];
}

export async function backups({ signal }) {
  const [title, action, body] = [heading(), h("div.push"), h("div")];
  const load = async () => {
    const all = await get("backups");
    const failures = [
      ...all.groups.map(({ unsaved }) => unsaved),
      ...all.files.flatMap(({ saved }) => saved.unsaved),
    ].filter(Boolean);
    update(title, verdict(all, failures));
    update(
      action,
      isOwner() && all.recipients.length > 0 && button("Back up now", () => send("POST", "backups").then(load), "main"),
    );
    update(body, details(all, failures));
  };
  await load();
  // Each backup is written down in the log.
  let index;
  events.addEventListener(
    "swarm",
    ({ detail: { status } }) => {
      if (index !== status.committed_index) load();
      index = status.committed_index;
    },
    { signal },
  );
  return [h("div.head", title, action), body];
}
