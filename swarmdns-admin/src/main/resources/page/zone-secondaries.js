// The secondary servers that receive NOTIFY for one zone. A server has one setting for all of its zones.

import { get, isOwner, send } from "./api.js";
import {
  changeDialog,
  checkbox,
  confirmAccess,
  ignoreMissing,
  none,
  removeButton,
  section,
  warningsOf,
} from "./controls.js";
import { button, field, h, table } from "./dom.js";
import { bare, count, items, scope } from "./words.js";
import { tsigKeyField } from "./zone-grants.js";
import { covers } from "./zone-selection.js";

/** @import { Zone } from "./api-types.js" */
/** @import { Redraw, Values } from "./controls.js" */

/**
 * @typedef {{ address: string, zones: string[], include_private: boolean, key_overrides: { zone: string }[] }} Server
 * @typedef {{ setting: Server, of_ns_records: boolean, of_metadata: boolean, problem: string }} ServerStatus
 */

const ZONES_SHOWN_MAX = 5;

/** @param {string} address */
const path = (address) => `secondaries/${encodeURIComponent(address)}`;

/** @param {string} address */
const withoutPort = (address) => address.replace(/^\[(.*)\](?::\d+)?$|^([\d.]+):\d+$/, "$1$2");

/** @param {Server} server */
const zonesOf = (server) =>
  server.zones.length > ZONES_SHOWN_MAX ? count(server.zones.length, "zone") : scope(server);

/**
 * @param {Zone} zone
 * @param {Values} values
 */
async function append(zone, { address: typed, key, transfer }) {
  const address = typed.trim();
  const existing = await get(path(address)).catch(ignoreMissing);
  const include_private = Boolean(existing?.include_private);
  const isConfirmed = await confirmAccess(
    `${address} will receive NOTIFY for ${bare(zone.origin)} and the ${include_private ? "" : "public "}zones below it.`,
    Boolean(transfer) &&
      `It will be able to transfer this zone and the public zones below it, ${key ? "with the" : "without a"} key.`,
    zone.private && "This zone is private, so the server must restrict queries itself.",
  );
  if (!isConfirmed) return false;
  const zones = [zone.origin];
  const added = await send("POST", `${path(address)}/append`, { key, zones, include_private });
  if (!transfer) return added;
  // A secondary server queries the SOA record before each transfer.
  const verbs = zone.private ? ["TRANSFER", "QUERY"] : ["TRANSFER"];
  const granted = await send("POST", "grants", {
    verbs,
    zones,
    keys: items(key),
    networks: [withoutPort(address)],
  }).catch((error) => ({ advice: `The server was added, but its transfer grant was not: ${error.message}` }));
  return { warnings: [added, granted].flatMap(warningsOf) };
}

/**
 * @param {Zone} zone
 * @param {Server} server
 * @param {Redraw} again
 */
function remove(zone, server, again) {
  const { address } = server;
  const zones = server.zones.filter((each) => each !== zone.origin);
  // An empty list would select all zones, and a list cannot exclude a zone, so both cases remove the whole server.
  const isKept = zones.length > 0 && server.zones.includes(zone.origin) && !covers({ ...server, zones }, zone);
  const content = [
    h("p", `${address} will no longer receive NOTIFY for `, h("b", isKept ? bare(zone.origin) : zonesOf(server)), "."),
    h("p", "The server keeps its copy and its grants. To stop its transfers, also revoke its transfer grant."),
  ];
  changeDialog({ title: `Remove ${address}`, content, verb: "Remove", again }, async () => {
    if (JSON.stringify(await get(path(address))) !== JSON.stringify(server))
      throw new Error(`Another user has changed ${address}. Reload the page and try again.`);
    const key_overrides = server.key_overrides.filter((each) => each.zone !== zone.origin);
    if (!isKept) return send("DELETE", path(address));
    /** @type {{ diagnostics: import("./api-types.js").Diagnostic[] }} */
    const { diagnostics } = await send("PUT", path(address), { ...server, zones, key_overrides });
    // The replacement is intended, so only the other warnings are shown.
    return { warnings: diagnostics.filter(({ code }) => code !== "setting-replaced") };
  });
}

/**
 * @param {Zone} zone
 * @param {ServerStatus} status
 */
function isNotified(zone, { setting, of_ns_records, of_metadata }) {
  if (of_metadata) return setting.zones.includes(zone.origin);
  // The setting "ns" represents the servers from NS records. A key override also names a private zone.
  const include_private = setting.include_private || setting.key_overrides.some((each) => each.zone === zone.origin);
  return !of_ns_records && covers({ ...setting, include_private }, zone);
}

/**
 * @param {Zone} zone
 * @param {Redraw} again
 */
export async function secondaryServers(zone, again) {
  /** @type {{ secondaries: ServerStatus[] }} */
  const { secondaries } = await get("secondaries");
  const rows = secondaries
    .filter((status) => isNotified(zone, status))
    .map(({ setting, of_metadata, problem }) => [
      [
        setting.address === "ns" ? "The servers in the NS records" : setting.address,
        problem && h("div.hint", `This server ${problem}.`),
      ],
      of_metadata ? "Zone metadata, set through the API" : `NOTIFY for ${zonesOf(setting)}`,
      isOwner() && !of_metadata && removeButton("Remove", setting.address, () => remove(zone, setting, again)),
    ]);
  const add = async () => {
    const content = [
      field("IP address", "address", { required: true, placeholder: "192.0.2.53 or [2001:db8::53]:5353" }),
      await tsigKeyField(),
      checkbox("Also allow this server to transfer the zone", { name: "transfer", checked: true }),
    ];
    changeDialog({ title: "Add a secondary server", content, verb: "Continue", again }, (values) =>
      append(zone, values),
    );
  };
  return section(
    "Secondary servers",
    isOwner() && button("Add server", add),
    rows.length > 0
      ? table(["Server", "Scope.soft", ".actions"], rows, "stacked")
      : none("A secondary server receives NOTIFY after each change", "192.0.2.53"),
  );
}
