// The backup view: the latest backups, their recipients, and the result of the last restore drill.

import { events, get, isOwner, send } from "./api.js";
import { addRecipient, recipientSection } from "./backup-recipients.js";
import { button, copyable, h, heading, news, panel, table, update } from "./dom.js";
import { count, number, when } from "./words.js";

const row = (what, saved, journal) => [
  what,
  saved ? when(saved.time_millis) : "never",
  journal && when(journal.time_millis),
  saved && `${saved.nodes.toSorted().join(", ")} (${count(saved.regions, "region")})`,
  saved && `${number(Math.ceil(saved.bytes / 1000))} kB`,
];

function verdict({ recipients, groups, asked }, failures) {
  if (recipients.length === 0) return "Backups are not set up";
  if (failures.length > 0) return "Some data is not backed up";
  if (groups.some(({ saved }) => !saved || saved.asked < asked)) return "A backup is in progress";
  const least = (part) => Math.min(...groups.map(({ saved }) => saved[part]));
  return `Backed up ${when(least("time_millis"))}, with copies in ${count(least("regions"), "region")}`;
}

function drilled(drill) {
  if (!drill)
    return [
      h("p", "No restore drill has been run yet. To test a restore with a recipient's private key, run:"),
      copyable("swarmctl backup drill --key FILE"),
    ];
  // Version 0.1.0 stored a stack trace after the first line.
  const outcome =
    drill.failure.split("\n")[0] ||
    (drill.differing.length > 0 ? "the restored data differs" : `${count(drill.zones, "zone")} restored`);
  return h("p", `The last drill ran ${when(drill.time_millis)} on ${drill.node}: ${outcome}.`);
}

function details({ recipients, groups, files, drill }, failures, reload) {
  if (recipients.length === 0)
    return [
      h("p", "Backups are encrypted. They start once an owner adds a recipient, who holds a key to decrypt them."),
      isOwner() && button("Set up backups", () => addRecipient(reload), "main"),
      isOwner() && [
        h("p", "Alternatively, one command creates a key, makes the first backup and tests it:"),
        copyable("swarmctl backup setup NAME"),
      ],
    ];
  return [
    news(
      failures.map(({ what, node, why }) => `${what || "Zones"} on ${node}: ${why}`),
      "wrong",
    ),
    panel(
      "Latest backups",
      table(
        ["Contents.name", "Backed up", "Last change in journal.wide", "Stored on", "Size.num.wide"],
        [
          ...groups.map(({ group, saved, journal }) =>
            row(group === 0 ? "Zones and settings" : `Placement group ${group}`, saved, journal),
          ),
          ...files.map(({ node, saved }) => row(`Files of ${node}`, saved)),
        ],
        "stacked",
      ),
    ),
    recipientSection(recipients, reload),
    panel(
      "Copies outside the cluster",
      h("p", "To also store backups in a directory or an S3 bucket, list it in the configuration file of every node:"),
      copyable("backup: {vaults: [/mnt/backups/dns]}"),
    ),
    panel("Restore drill", drilled(drill)),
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
    update(body, details(all, failures, load));
  };
  await load();
  // Each backup is recorded in the replicated log, so reload whenever the committed index changes.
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
