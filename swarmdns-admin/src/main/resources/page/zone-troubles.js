// Finds the zones with problems, for the overview and the zone list.

import { get, query } from "./api.js";
import { splitZone, zoneSentence } from "./words.js";

/** @import { Zone } from "./api-types.js" */

/** A check reads every record, so a larger zone or cluster is checked only on request. */
export const CHECKED_RECORDS_MAX = 100_000;

/** Sorting and counting read every zone, so a cluster with more zones does this only when the user requests it. */
export const SCANNED_MAX = 10_000;

const OWN_ZONES_MAX = 1_000;

/** @param {Zone} zone */
export function trouble(zone) {
  if (zone.unreachable) return `No node with this zone is reachable. Start a node of placement group ${zone.group}.`;
  if (zone.failure) return `The refresh from the primary server failed and will be retried: ${zone.failure}`;
  if (zone.awaited) return "Waiting for the first transfer from the primary server.";
  const text = zone.warnings[0]?.text ?? "";
  // A finding starts with its owner name, which adds nothing at the apex.
  const apex = `${splitZone(zone.origin).origin}: `;
  return zoneSentence(text.startsWith(apex) ? text.slice(apex.length) : text, zone.origin);
}

/**
 * The parts of the overview load at the same time, and share this request.
 * @type {Promise<{ zones: Zone[], more: boolean }> | undefined}
 */
let ownZonesRequest;

/**
 * Lists the zones of a user who is limited to some, and who therefore cannot read the cluster's status.
 * @returns {Promise<Zone[] | undefined>} nothing if there are too many to summarize
 */
export function ownZones() {
  ownZonesRequest ??= get(`overview${query({ limit: OWN_ZONES_MAX })}`).finally(() => {
    ownZonesRequest = undefined;
  });
  return ownZonesRequest.then(({ zones, more }) => (more ? undefined : zones));
}

async function ownSize() {
  const zones = await ownZones();
  return { zones: zones?.length ?? Infinity, records: zones?.reduce((sum, zone) => sum + Number(zone.records), 0) };
}

/**
 * Finds the zones with problems, as far as the size of the cluster permits. The note names the omitted checks.
 * @param {{ zones: string, records: string } | false} cluster the status; false for a user who is limited to some zones
 * @returns {Promise<{ zones: Zone[], more?: boolean, note?: string }>}
 */
export async function troubledZones(cluster) {
  const onRequest = "are checked only on request, under Zones > With problems.";
  const size = cluster || (await ownSize());
  if (Number(size.zones) > SCANNED_MAX) return { zones: [], note: `So many zones ${onRequest}` };
  const findings = Number(size.records) <= CHECKED_RECORDS_MAX;
  const troubled = await get(`overview${query({ only: "troubled", findings })}`);
  return findings ? troubled : { ...troubled, note: `So many records ${onRequest}` };
}
