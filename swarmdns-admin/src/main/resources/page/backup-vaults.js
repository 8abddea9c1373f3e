// The table of the backup view that shows the state and the contents of each node's vault and each external vault.

import { copyable, dot, h, table } from "./dom.js";
import { count, moment, sentence, when } from "./words.js";

/** @import { Backups, Status } from "./api-types.js" */
/** @import { BackupHistory, KeptBackup } from "./backup-periods.js" */

/**
 * A vault can hold fewer backups than the cluster, and then restores a shorter period.
 * @param {KeptBackup[]} held
 */
function contentsOf(held) {
  const oldest = Math.min(...held.map(({ time_millis }) => Number(time_millis)));
  return `${count(held.length, "backup")}, since ${moment(oldest)}`;
}

/**
 * Returns the fault of each vault that has one. A later source replaces an earlier one, because it is more specific.
 * @param {Backups} all
 * @param {BackupHistory} history
 * @param {Status} status
 */
function faultsOf({ vaults = [], drill }, { damaged }, { problems }) {
  /** @type {Map<string, string>} */
  const faults = new Map(damaged.flatMap(({ holders }) => holders.map((name) => [name, "Has a damaged backup"])));
  for (const { vault, failure } of drill?.vaults ?? []) if (failure) faults.set(vault, "Failed the last drill");
  for (const { code, subject, title, nodes } of problems.filter(({ severity }) => severity !== "INFO")) {
    if (subject.startsWith("vault "))
      faults.set(subject.slice("vault ".length), title.replace("An external vault ", ""));
    else if (code === "vault") for (const name of nodes) faults.set(name, "Has incomplete backups");
  }
  for (const { name, state } of vaults) {
    if (state?.failure && !faults.has(name)) faults.set(name, `Cannot be verified: ${state.failure}`);
    if (state?.lost.length) faults.set(name, `Cannot restore ${count(state.lost.length, "backup")}: ${state.cause}`);
  }
  return faults;
}

/**
 * Lists every holder of backups, including those that the history lacks because they cannot be read.
 * @param {Backups} all
 * @param {BackupHistory} history
 * @param {Status} status
 */
export function vaultTable(all, history, status) {
  const [{ groups, vaults = [] }, { backups }, { nodes, asked_node }] = [all, history, status];
  const faults = faultsOf(all, history, status);
  const silent = nodes.filter(({ liveness, role }) => liveness === "SILENT" && role !== "WITNESS");
  const expected = [
    ...vaults.map(({ name }) => name),
    ...groups.flatMap(({ saved }) => saved?.nodes ?? []),
    ...silent.map(({ metadata }) => metadata.name),
  ];
  const names = new Set([...faults.keys(), ...expected, ...backups.flatMap(({ holders }) => holders)]);
  const rows = [...names].sort().map((name) => {
    const held = backups.filter(({ holders, node }) => !node && holders.includes(name));
    const isReadable = backups.some(({ holders }) => holders.includes(name));
    const fault = faults.get(name) ?? (isReadable ? "" : `Cannot be read from ${asked_node}`);
    const state = vaults.find((vault) => vault.name === name)?.state;
    const wasRead = state !== undefined && Number(state.read_millis) > 0;
    return [
      name,
      nodes.some(({ metadata }) => metadata.name === name) ? "Node" : "External",
      fault ? [dot("wrong"), sentence(fault)] : [dot(wasRead ? "" : "waits"), wasRead ? "Good" : "Not verified yet"],
      wasRead ? when(state.read_millis) : "never",
      held.length > 0 && contentsOf(held),
    ];
  });
  return [
    table(["Vault.name", "Kind.soft.state.wide", "State", "Last read in full.wide", "Contents.soft"], rows, "stacked"),
    h(
      "p.help.more",
      "Every vault is checked for missing objects each hour, and by default read in full each week. ",
      "Missing or damaged objects are repaired from other copies.",
    ),
    rows.every(([, kind]) => kind === "Node") && [
      h(
        "p",
        dot("waits"),
        "There is no external vault. To survive the loss of all nodes, give all primary nodes the same directory or S3 bucket, and restart them:",
      ),
      copyable("swarmdnsd set-config backup.vaults=/mnt/backups/dns"),
    ],
  ];
}
