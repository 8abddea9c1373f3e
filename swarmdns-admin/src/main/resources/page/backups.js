// The backup view: the restorable moments, the vaults, the latest backups, the last drill and the recipients.

import { get, isOwner, send } from "./api.js";
import { coverageOf, drillOutcome, groupName } from "./backup-periods.js";
import { addRecipient, recipientSection } from "./backup-recipients.js";
import { BackupTimeline } from "./backup-timeline.js";
import { vaultTable } from "./backup-vaults.js";
import { followStatus } from "./cluster-state.js";
import { button, copyable, dot, h, heading, news, panel, table, update } from "./dom.js";
import { concernsBackups, isFailure, problemId, problemPanel } from "./problems.js";
import { count, number, sentence, when } from "./words.js";

/** @import { Backups, Problem, Saved, Status } from "./api-types.js" */
/** @import { BackupHistory, Drill } from "./backup-periods.js" */
/** @import { Context } from "./controls.js" */

/**
 * @param {string} contents
 * @param {Saved | undefined} saved
 * @param {{ time_millis: string }} [journal]
 */
const row = (contents, saved, journal) => [
  contents,
  saved ? when(saved.time_millis) : "never",
  journal ? when(journal.time_millis) : h("span.soft.wide", "none"),
  saved && `${saved.nodes.toSorted().join(", ")} (${count(saved.regions, "region")})`,
  saved && `${number(Math.ceil(Number(saved.bytes) / 1000))} kB`,
];

/** @param {Backups} all */
const unsavedOf = ({ groups, files }) =>
  [...groups.flatMap(({ unsaved }) => unsaved ?? []), ...files.flatMap(({ saved }) => saved.unsaved)].map(
    ({ what, node, why }) => `${what || "Zones"} on ${node}: ${why}`,
  );

/**
 * @param {Backups} all
 * @param {Problem[]} problems
 * @returns {{ shape: string, title: string, summary?: string }}
 */
function verdict(all, problems) {
  if (all.recipients.length === 0) return { shape: "waits", title: "Backups are not set up" };
  if (unsavedOf(all).length > 0) return { shape: "wrong", title: "Some data is not backed up" };
  const failure = problems.find(isFailure);
  if (failure) return { shape: "wrong", title: failure.title };
  const saved = all.groups.flatMap((group) => group.saved ?? []).filter(({ asked }) => asked >= all.asked);
  if (saved.length < all.groups.length) return { shape: "unknown", title: "A backup is in progress" };
  const time = Math.min(...saved.map(({ time_millis }) => Number(time_millis)));
  const regions = Math.min(...saved.map(({ regions }) => regions));
  const warning = problems.find(({ severity }) => severity !== "INFO");
  const journal = problems.some(({ code }) => code === "journal") ? "" : " The journal has every later change.";
  const isOffSite = all.vaults?.some(({ external }) => external);
  return {
    shape: warning || !isOffSite ? "waits" : "",
    title: warning?.title ?? (isOffSite ? "All zones are backed up" : "All zones are backed up, but only on the nodes"),
    summary: `The last full backup was made ${when(time)}, and copied to ${count(regions, "region")}.${journal}`,
  };
}

/** @param {Drill | undefined} drill */
function lastDrill(drill) {
  const outcome = drill && drillOutcome(drill);
  return [
    outcome
      ? h(
          "p",
          dot(outcome.isPassed ? "" : "wrong"),
          `The last drill ran ${when(drill.time_millis)} on ${drill.node}: ${outcome.text}.`,
        )
      : h("p", dot("waits"), "No restore drill has been run yet."),
    drill?.vaults?.length
      ? table(
          ["Restore from this vault alone.name", "Result"],
          drill.vaults.map(({ vault, zones, failure }) => [
            vault,
            [dot(failure ? "wrong" : ""), failure ? sentence(failure) : `${count(zones, "zone")} restored`],
          ]),
          "stacked",
        )
      : [],
    h("p", "To test a restore with a recipient's private key, run:"),
    copyable("swarmctl backup drill --key KEY_FILE"),
  ];
}

/** @param {Backups} all */
function latestTable({ groups, files }) {
  const columns = ["Contents.name", "Backed up", "Last change in journal.wide", "Stored on.soft", "Size.num.wide"];
  const zoneRows = groups.map(({ group, saved, journal }) => row(groupName(group), saved, journal));
  const fileRows = files.map(({ node, saved }) => row(`Files of ${node}`, saved));
  return [
    table(columns, zoneRows, "stacked"),
    files.length > 0 && h("details", h("summary", "The files of the nodes"), table(columns, fileRows, "stacked")),
  ];
}

/** @param {() => Promise<void>} reload */
const setUp = (reload) => [
  h("p", "Every backup is encrypted. Backups start once an owner adds a recipient, who holds a key to decrypt them."),
  isOwner() && [
    button("Set up backups", () => addRecipient(reload), "main"),
    h("p", "Alternatively, one command creates a key, makes the first backup and tests it:"),
    copyable("swarmctl backup setup NAME"),
  ],
];

/** @param {Context} context */
export async function backups({ signal }) {
  const [title, summary, action] = [heading(), h("p.summary"), h("div.push")];
  const [alerts, vaults, rest] = [h("div.panel"), h("div"), h("div.panel")];
  const timeline = new BackupTimeline();
  const moments = panel("Restorable moments", timeline.element);
  const overview = h("div.panel", moments, panel("Vaults", vaults));
  moments.hidden = true;
  /** @type {Status} */
  let status = await get("swarm");
  let historyKey = "";

  /** The history is read from every vault, so this happens only after a backup, a drill or a new problem. */
  async function loadHistory(/** @type {Backups} */ all, /** @type {string} */ key) {
    historyKey = key;
    if (!vaults.firstChild) update(vaults, h("p.soft", "Reading the vaults…"));
    try {
      /** @type {BackupHistory} */
      const history = await get("backup-history");
      if (key !== historyKey) return;
      const groups = coverageOf(history, Date.now());
      moments.hidden = groups.length === 0;
      if (groups.length > 0) timeline.show(groups, history.drills, status.problems);
      update(vaults, vaultTable(all, history, status));
    } catch (error) {
      historyKey = "";
      update(vaults, h("p.problem", /** @type {Error} */ (error).message));
    }
  }

  async function load() {
    /** @type {Backups} */
    const all = await get("backups");
    const isSetUp = all.recipients.length > 0;
    const problems = isSetUp ? status.problems.filter(concernsBackups) : [];
    const state = verdict(all, problems);
    update(title, dot(state.shape), state.title);
    update(summary, state.summary);
    update(action, isOwner() && isSetUp && button("Back up now", () => send("POST", "backups").then(load), "main"));
    update(alerts, news(unsavedOf(all), "wrong"), problemPanel(problems));
    overview.hidden = !isSetUp;
    update(
      rest,
      isSetUp
        ? [
            panel("Latest backups", latestTable(all)),
            h("div.halves", panel("Restore drill", lastDrill(all.drill)), recipientSection(all.recipients, load)),
          ]
        : panel("QuantumBackup", setUp(load)),
    );
    const key = JSON.stringify([all.groups.map(({ saved }) => saved), all.drill, all.vaults, problemKey(status)]);
    if (isSetUp && key !== historyKey) loadHistory(all, key);
  }

  await load();
  // Each backup is recorded in the replicated log, so reload whenever the committed index or a problem changes.
  followStatus(status, signal, (next) => {
    const differs = next.committed_index !== status.committed_index || problemKey(next) !== problemKey(status);
    status = next;
    if (differs) load().catch((error) => update(alerts, h("p.problem", error.message)));
  });
  return [h("div.head", title, summary, action), alerts, overview, rest];
}

/** @param {Status} status */
const problemKey = ({ problems }) => problems.map(problemId).join();
