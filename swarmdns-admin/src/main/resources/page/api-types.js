// The JSON messages that several files use, with the fields that they read. Only the type checker loads this file.

/** @typedef {{ code: string, zone: string, message: string, advice: string }} Diagnostic */

/**
 * @typedef {object} Zone
 * @property {string} origin the zone's ID, which includes its view
 * @property {number} serial
 * @property {number} records
 * @property {boolean} awaited whether a secondary zone waits for its first transfer
 * @property {number} group
 * @property {boolean} unreachable whether no node of the zone's placement group responds
 * @property {string} failure the cause of a secondary zone's last failed refresh
 * @property {string} changed_millis
 * @property {string} changed_by
 * @property {boolean} private
 * @property {boolean} overlay
 * @property {boolean} is_signed
 * @property {string[]} primaries
 * @property {string} follows_node
 * @property {string[]} ptr_sources
 * @property {string[]} ptr_withheld
 * @property {string} ptr_network
 * @property {string} parent the closest enclosing zone in the cluster
 * @property {string} delegated_in the parent zone, if the cluster maintains the delegation
 * @property {{ text: string }[]} warnings
 * @property {{ code: string, title: string }[]} pending the steps that wait for a person
 */

/**
 * @typedef {{ network: string, key: string, negated: boolean }} ViewMatch
 * @typedef {{ name: string, clients: ViewMatch[], local_addresses: ViewMatch[], no_inherit: boolean,
 *   references: string[] }} View
 */

/**
 * @typedef {{ code: string, severity: string, subject: string, since_millis: string, title: string, message: string,
 *   remedy: string, nodes: string[], zone: string, manual: string, manual_section?: string }} Problem
 * @typedef {{ node: string, connected: boolean, ejected: boolean, expected_micros: number, failure_rate: number,
 *   answers: string }} Trail
 * @typedef {{ name: string, region: string, version: string, phase: string, swarm_host: string, web_url: string,
 *   groups: { group: number, ready: boolean }[] }} NodeMetadata
 * @typedef {{ metadata: NodeMetadata, liveness: string, role: string, vote: string, applied_index: string,
 *   digest_differs: boolean, draining: boolean, never_heard: boolean, last_heard_millis_ago: string }} NodeStatus
 * @typedef {{ code: string, title: string, zone_count: number, first_zones: string[] }} PendingEntry
 * @typedef {{ asked_node: string, time_millis: string, committed_index: string, queries: string, zones: string,
 *   records: string, nodes: NodeStatus[], trails: Trail[], problems: Problem[],
 *   pending?: { steps: PendingEntry[] }, expired_zones: string, groups_without_leader: number[],
 *   led_groups?: number[],
 *   verdict: { unreachable: string, changes: string, service: string, tolerance: string } }} Status
 */

/**
 * @typedef {{ what: string, node: string, why: string }} Unsaved
 * @typedef {{ time_millis: string, bytes: string, nodes: string[], regions: number, asked: number,
 *   unsaved: Unsaved[] }} Saved
 * @typedef {{ group: number, saved?: Saved, journal?: { time_millis: string }, unsaved?: Unsaved }} SavedGroup
 * @typedef {{ name: string, external: boolean, state?: { read_millis: string, lost: string[], cause: string, failure: string } }} Vault
 * @typedef {{ recipients: any[], groups: SavedGroup[], files: { node: string, saved: Saved }[], asked: number,
 *   vaults?: Vault[], drill?: import("./backup-periods.js").Drill }} Backups
 */

/**
 * @typedef {{ time_millis: string, queries: string, responses: Record<string, string> }} TrafficInterval
 * @typedef {{ time_millis: string, serial: number, author: string, comment: string, origin?: string }} ChangeMark
 * @typedef {{ queries: string, since_millis: string, until_millis: string, step_seconds: number,
 *   responses: Record<string, string>, intervals: TrafficInterval[], changes: ChangeMark[],
 *   coverage: { since_millis: string, missing_nodes: string[] } }} Traffic
 */

export {};
