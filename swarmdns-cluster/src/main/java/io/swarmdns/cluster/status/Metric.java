package io.swarmdns.cluster.status;

import java.util.List;

/// The node's own metrics. The JVM metrics come from Micrometer. docs/reference/metrics.md lists
/// all metrics.
///
/// The number of series is bounded: every label has a limited set of values. The zone label of
/// [#ZONE_SERIAL] is limited by [ZoneSummary#SERIALS_MAX].
public enum Metric {
  QUERIES(
      Kind.COUNTER,
      "swarmdns_queries",
      "DNS queries received, whether or not they were answered.",
      "transport"),
  ANSWERS(
      Kind.COUNTER,
      "swarmdns_answers",
      "DNS responses by transport, kind of answer, and whether the zone is signed.",
      "transport",
      "zone",
      "kind"),
  RESPONSES(Kind.COUNTER, "swarmdns_responses", "DNS responses by response code.", "rcode"),
  QUESTIONS(Kind.COUNTER, "swarmdns_questions", "Answered DNS queries by query type.", "type"),
  EVENTS(
      Kind.COUNTER,
      "swarmdns_query_events",
      "Notable events during query processing, by event.",
      "event"),
  LATENCY(
      Kind.HISTOGRAM,
      "swarmdns_answer_seconds",
      "Time that the engine takes to answer the batch that contains a query.",
      "transport"),
  CLIENT_WAIT(
      Kind.HISTOGRAM,
      "swarmdns_client_wait_seconds",
      "Time from a query's arrival in the kernel until its"
          + " response is sent, sampled for every 256th UDP query.",
      "transport"),
  FRONTEND(
      Kind.COUNTER,
      "swarmdns_frontend_events",
      "Transport events for datagrams, connections and messages, by event.",
      "event"),
  ZONES(Kind.GAUGE, "swarmdns_zones", "Zones served, by whether they are signed.", "zone"),
  ZONES_FAILED(
      Kind.GAUGE,
      "swarmdns_zones_failed",
      "Zones for which the newest content was rejected,"
          + " whether or not an older version is served."),
  ZONES_UNCONFIRMED(
      Kind.GAUGE,
      "swarmdns_zones_unconfirmed",
      "Secondary zones for which the primary servers are"
          + " unreachable or send no acceptable data."),
  ZONE_EXPIRY(
      Kind.GAUGE,
      "swarmdns_zone_expiry_seconds",
      "Time until the first zone expires for lack of contact with a"
          + " leader or a primary server; negative after expiry.",
      "without"),
  CERTIFICATE_EXPIRY(
      Kind.GAUGE,
      "swarmdns_certificate_expiry_seconds",
      "Time until a certificate expires.",
      "certificate"),
  CERTIFICATES_OVERDUE(
      Kind.GAUGE,
      "swarmdns_certificates_overdue",
      "TLS certificates that should have been replaced."),
  CLOCK_OFFSET(
      Kind.GAUGE,
      "swarmdns_swarm_clock_offset_seconds",
      "Time by which a node's clock is ahead of this node's clock.",
      "node"),
  SWARM_NODE_UP(
      Kind.GAUGE,
      "swarmdns_swarm_node_up",
      "1 if this node sees the enrolled node as alive, otherwise 0.",
      "node"),
  SWARM_VOTERS_WANTED(
      Kind.GAUGE, "swarmdns_swarm_voters_wanted", "Target number of voters in the cluster."),
  SWARM_EDITORS_STALLED(
      Kind.GAUGE,
      "swarmdns_swarm_editors_stalled",
      "Placement groups in which this node's editor has"
          + " pending changes but makes no progress."),
  SWARM_GROUPS_WITHOUT_LEADER(
      Kind.GAUGE,
      "swarmdns_swarm_groups_without_leader",
      "Number of placement groups that have no leader."),
  SWARM_GROUP_LEADERLESS(
      Kind.GAUGE,
      "swarmdns_swarm_group_leaderless",
      "1 for each placement group that has no leader, with its voters and the port of its log.",
      "group",
      "voters",
      "port"),
  JOB_BACKLOG(
      Kind.GAUGE,
      "swarmdns_job_backlog",
      "Runs of a background job that are due and have not started.",
      "name"),
  JOB_SUCCESS_AGE(
      Kind.GAUGE,
      "swarmdns_job_last_success_age_seconds",
      "Time since the last successful run of a background job. Most jobs run only on demand.",
      "name"),
  BACKUP_RECIPIENTS(
      Kind.GAUGE,
      "swarmdns_backup_recipients",
      "Recipients that can decrypt backups. Without a recipient, no backups are made."),
  BACKUP_FAILING(
      Kind.GAUGE,
      "swarmdns_backup_failing",
      "Placement groups, files and commands for which the last backup failed."),
  RECORDS(Kind.GAUGE, "swarmdns_zone_records", "Total number of resource records in all zones."),
  ZONE_SERIAL(
      Kind.GAUGE,
      "swarmdns_zone_serial",
      "SOA serial of each zone; only exported on nodes with at most 100 zones.",
      "zone"),
  OFF_HEAP(Kind.GAUGE, "swarmdns_off_heap_bytes", "Off-heap memory used by zones."),
  PROBLEMS(
      Kind.GAUGE,
      "swarmdns_problems",
      "Current problems of the whole cluster, as this node sees them.",
      "code",
      "severity"),
  STATE(Kind.GAUGE, "swarmdns_state", "1 for the node's current state, otherwise 0.", "state"),
  BUILD(
      Kind.INFO,
      "swarmdns_build",
      "SwarmDNS version, Java version and node name.",
      "version",
      "java",
      "node"),
  GEO_DATABASE_AGE(
      Kind.GAUGE,
      "swarmdns_geo_database_age_seconds",
      "Time since the geolocation database in use was built."),
  GEO_DATABASE_FAILURES(
      Kind.COUNTER,
      "swarmdns_geo_database_failures",
      "Failed attempts to load the geolocation database."),
  QUERY_LOG(
      Kind.COUNTER,
      "swarmdns_query_log_lines",
      "Query log lines that were written or dropped, by outcome.",
      "outcome"),
  ZONE_QUERIES(
      Kind.COUNTER,
      "swarmdns_zone_queries",
      "Queries for the zones in statistics.metric-zones, by response.",
      "zone",
      "response"),
  STATISTICS_BYTES(
      Kind.GAUGE, "swarmdns_statistics_bytes", "Memory of the query statistics, by part.", "part"),
  STATISTICS_SAVE_FAILURES(
      Kind.COUNTER,
      "swarmdns_statistics_save_failures",
      "Failed attempts to save the query statistics."),
  DNSTAP(
      Kind.COUNTER,
      "swarmdns_dnstap_messages",
      "dnstap messages that were written or dropped, by outcome.",
      "outcome"),
  SWARM_ROLE(
      Kind.GAUGE,
      "swarmdns_swarm_role",
      "1 for the node's current role in the replicated log, otherwise 0.",
      "role"),
  SWARM_LEADER(Kind.GAUGE, "swarmdns_swarm_leader", "1 if this node is the leader, otherwise 0."),
  SWARM_LEADER_KNOWN(
      Kind.GAUGE,
      "swarmdns_swarm_leader_known",
      "1 if this node knows the current leader, otherwise 0."),
  SWARM_LEADER_SILENT(
      Kind.GAUGE,
      "swarmdns_swarm_leader_silent_seconds",
      "Time since this node last had contact with a leader."),
  SWARM_ZONES_EXPIRED(
      Kind.GAUGE,
      "swarmdns_swarm_zones_expired",
      "Zones that are not served because their SOA EXPIRE"
          + " has passed without contact with a leader."),
  SWARM_TERM(Kind.GAUGE, "swarmdns_swarm_term", "Current Raft term of the replicated log."),
  SWARM_COMMITTED(
      Kind.GAUGE,
      "swarmdns_swarm_committed_index",
      "Highest index of the replicated log that is known to be committed."),
  SWARM_APPLIED(
      Kind.GAUGE,
      "swarmdns_swarm_applied_index",
      "Highest index of the replicated log that this node has applied."),
  SWARM_VOTERS(Kind.GAUGE, "swarmdns_swarm_voters", "Current number of voters in the cluster."),
  SWARM_MEMBERS(
      Kind.GAUGE,
      "swarmdns_swarm_members_alive",
      "Nodes that are alive according to gossip, including this node."),
  SWARM_LAG(
      Kind.GAUGE,
      "swarmdns_swarm_lag_entries",
      "Entries of the replicated log that a node has not yet applied.",
      "node"),
  SWARM_DIVERGED(
      Kind.GAUGE,
      "swarmdns_swarm_diverged_nodes",
      "Nodes with zones that differ from this node's zones at the same log index."),
  SWARM_LIVE_WAITS(
      Kind.GAUGE,
      "swarmdns_swarm_live_waits",
      "Changes that are waiting until all live nodes serve them."),
  SWARM_EDITS(
      Kind.COUNTER,
      "swarmdns_swarm_edits",
      "Changes submitted through this node, by outcome.",
      "outcome"),
  SWARM_EDIT_SECONDS(
      Kind.HISTOGRAM,
      "swarmdns_swarm_edit_seconds",
      "Time from the arrival of a change at this node until the change is committed."),
  SWARM_LOG(
      Kind.GAUGE,
      "swarmdns_swarm_log",
      "1 for the current health of the replicated log on this node, otherwise 0.",
      "health"),
  SWARM_DISK_FREE(
      Kind.GAUGE,
      "swarmdns_swarm_disk_free_bytes",
      "Free disk space in the node's data directory."),
  MEMORY_SPARE(
      Kind.GAUGE,
      "swarmdns_memory_spare_ratio",
      "Share of the memory limit that is left for new zone data."),
  SWARM_DISK_WARNING(
      Kind.GAUGE,
      "swarmdns_swarm_disk_warning_bytes",
      "Threshold of free disk space below which the node warns."),
  SWARM_CERTIFICATE(
      Kind.GAUGE,
      "swarmdns_swarm_certificate_expiry_seconds",
      "Time until this node's certificate expires."),
  SWARM_BACKUP_LATE(
      Kind.GAUGE,
      "swarmdns_swarm_backup_late_seconds",
      "Time for which a backup has been overdue."),
  JOURNAL_LACKING(
      Kind.GAUGE,
      "swarmdns_journal_lacking_seconds",
      "Age of the oldest change that is not yet durably stored in the backup journal."),
  JOURNAL_BYTES(
      Kind.COUNTER, "swarmdns_journal_bytes", "Bytes written to the backup journal by this node."),
  JOURNAL_FAILURES(
      Kind.COUNTER,
      "swarmdns_journal_failures",
      "Failed attempts to write the backup journal or to copy it to another vault."),
  SWARM_GOSSIP_DROPS(
      Kind.COUNTER,
      "swarmdns_swarm_gossip_drops",
      "Gossip messages that were dropped, by reason.",
      "reason"),
  SWARM_REFUSALS(
      Kind.COUNTER,
      "swarmdns_swarm_refusals",
      "Calls and connections that were rejected because of their certificate, by reason.",
      "reason"),
  BACKUP_GROUPS(
      Kind.GAUGE,
      "swarmdns_backup_groups",
      "Placement groups by how widely their newest backup is replicated.",
      "spread"),
  BACKUP_DURABLE_AGE(
      Kind.GAUGE,
      "swarmdns_backup_durable_age_seconds",
      "Age of the newest backup that is stored in two regions, for"
          + " the placement group in which that backup is oldest."),
  BACKUP_MISSING(
      Kind.GAUGE,
      "swarmdns_backup_missing_objects",
      "Damaged or missing objects of the newest backups on this node that no vault can replace."),
  BACKUP_SCRUB_AGE(
      Kind.GAUGE,
      "swarmdns_backup_scrub_age_seconds",
      "Time since this node last verified all backups in its vault."),
  BACKUP_DRILL_AGE(
      Kind.GAUGE,
      "swarmdns_backup_drill_age_seconds",
      "Time since the last successful restore drill."),
  SECONDARIES_BEHIND(
      Kind.GAUGE,
      "swarmdns_secondaries_behind",
      "Secondary servers that have been missing a change for more than a minute."),
  SECONDARY_ZONES_BEHIND(
      Kind.GAUGE,
      "swarmdns_secondary_zones_behind",
      "Changed zones that a secondary server is not known to"
          + " have, counted once per secondary server."),
  SECONDARY_ZONES_AHEAD(
      Kind.GAUGE,
      "swarmdns_secondary_zones_ahead",
      "Zones that have a higher serial on a secondary server than in the cluster,"
          + " counted once per secondary server."),
  ZONE_REFRESHES(
      Kind.COUNTER,
      "swarmdns_zone_refreshes",
      "Refreshes of secondary zones from their primary servers, by outcome.",
      "outcome"),
  NOTIFIES(
      Kind.COUNTER,
      "swarmdns_notifies",
      "NOTIFY messages sent to secondary servers, by outcome.",
      "outcome"),
  SIGNATURES_VALID(
      Kind.GAUGE,
      "swarmdns_signatures_valid_seconds",
      "Time until the first RRSIG expires in the zones that this node signs."),
  SIGNATURES_SERVED_VALID(
      Kind.GAUGE,
      "swarmdns_signatures_served_valid_seconds",
      "Time until the first served RRSIG expires; negative if an RRSIG is invalid."),
  SIGNATURES_ZONES(
      Kind.GAUGE,
      "swarmdns_signatures_zones",
      "Served zones with RRSIGs that are about to expire or are invalid, by state.",
      "state"),
  ALIAS_FAILURES(
      Kind.GAUGE,
      "swarmdns_alias_failures",
      "ALIAS records that cannot be resolved, in the placement groups that this node leads."),
  DS_MISMATCHES(
      Kind.GAUGE,
      "swarmdns_ds_mismatch_zones",
      "Signed zones whose DS records in the parent zone match no key that signs the DNSKEY RRset."),
  GUARD_REFUSALS(
      Kind.GAUGE,
      "swarmdns_guard_refusals",
      "Change guards that have refused a change in the last hour, counted once per zone."),
  TRANSFERS_HELD(
      Kind.GAUGE,
      "swarmdns_transfer_held_zones",
      "Secondary zones whose newest version was refused by a change guard or by DNSSEC validation."),
  SIGNING_DEVICE(
      Kind.GAUGE,
      "swarmdns_signing_device_up",
      "1 if this node can use its HSM for DNSSEC keys, otherwise 0."),
  RELAY_QUERIES(
      Kind.COUNTER,
      "swarmdns_relay_queries",
      "Queries that this node relayed to other nodes, by outcome.",
      "outcome"),
  RELAY_HOSTED(
      Kind.COUNTER,
      "swarmdns_relay_hosted_queries",
      "Queries that other nodes relayed to this node, by outcome.",
      "outcome"),
  REQUESTS(
      Kind.COUNTER,
      "swarmdns_requests",
      "Zone transfers, dynamic updates and refused DNS requests, by outcome.",
      "outcome"),
  HTTP_REQUESTS(
      Kind.COUNTER,
      "swarmdns_http_requests",
      "HTTP requests to the API and to /nic/update, by status class.",
      "service",
      "status"),
  TRAIL_DELAY(
      Kind.GAUGE,
      "swarmdns_trail_delay_microseconds",
      "Expected delay of a query relayed to a node, in microseconds."
          + " The pheromone weight is the reciprocal of this delay.",
      "node"),
  TRAIL_DELAY_SECONDS(
      Kind.GAUGE,
      "swarmdns_trail_delay_seconds",
      "Expected delay of a query relayed to a node, in seconds.",
      "node"),
  TRAIL_OUTSTANDING(
      Kind.GAUGE,
      "swarmdns_trail_outstanding",
      "Queries that were relayed to a node and are not yet answered.",
      "node"),
  TRAIL_OPEN(
      Kind.GAUGE,
      "swarmdns_trail_open",
      "1 if queries are relayed to a node, or 0 if the node is failing or draining.",
      "node"),
  POOL_TARGETS(
      Kind.GAUGE,
      "swarmdns_pool_targets",
      "Pool targets that follow a health check, by state.",
      "state"),
  POOL_TARGET_UP(
      Kind.GAUGE,
      "swarmdns_pool_target_up",
      "1 if a target is up, or 0 if it is down; for at most 200 targets, those that are down first.",
      "pool",
      "target"),
  POOL_DRAINS(
      Kind.GAUGE,
      "swarmdns_pool_drains",
      "Drains of a pool or an address, by scope: cluster, zone or node.",
      "target",
      "scope"),
  POOLS_DOWN(
      Kind.GAUGE, "swarmdns_pools_down", "Pools in which health checks have removed all targets."),
  POOL_TARGETS_STALE(
      Kind.GAUGE,
      "swarmdns_pool_targets_stale",
      "Pool targets for which health check results are overdue."),
  POOL_RESULT_AGE(
      Kind.GAUGE,
      "swarmdns_pool_result_age_seconds",
      "Age of the newest health check result, for the target whose result is oldest."),
  RESIDENT(Kind.GAUGE, "process_resident_memory_bytes", "Resident memory size of the process.");

  enum Kind {
    /// Exported with the suffix `_total`.
    COUNTER,
    GAUGE,
    /// Exported with the suffixes `_bucket`, `_sum` and `_count`.
    HISTOGRAM,
    /// Always 1, and exported with the suffix `_info`.
    INFO
  }

  private final Kind kind;
  private final String baseName;
  private final String help;

  @SuppressWarnings("ImmutableEnumChecker") // List.of returns an immutable list
  private final List<String> labels;

  Metric(Kind kind, String baseName, String help, String... labels) {
    this.kind = kind;
    this.baseName = baseName;
    this.help = help;
    this.labels = List.of(labels);
  }

  Kind kind() {
    return kind;
  }

  /// Returns the metric's name without the suffix for its kind.
  String baseName() {
    return baseName;
  }

  String help() {
    return help;
  }

  List<String> labels() {
    return labels;
  }

  /// Returns the exported name. The series of a histogram add their own suffixes to this name.
  public String exposedName() {
    return switch (kind) {
      case COUNTER -> baseName + "_total";
      case INFO -> baseName + "_info";
      case GAUGE, HISTOGRAM -> baseName;
    };
  }
}
