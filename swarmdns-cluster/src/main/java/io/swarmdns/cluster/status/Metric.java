package io.swarmdns.cluster.status;

import java.util.List;

/// The node's own metrics; those of the JVM are Micrometer's. docs/monitoring.md lists them all.
///
/// Series are bounded: every label has a fixed set of values, but for the zone of [#ZONE_SERIAL],
/// which [ZoneSummary#SERIALS_MAX] bounds.
public enum Metric {
  QUERIES(Kind.COUNTER, "swarmdns_queries", "Queries received, answered or not.", "transport"),
  ANSWERS(
      Kind.COUNTER,
      "swarmdns_answers",
      "Answers, by what they say and whether the zone is signed.",
      "transport",
      "zone",
      "kind"),
  RESPONSES(Kind.COUNTER, "swarmdns_responses", "Answers by response code.", "rcode"),
  QUESTIONS(Kind.COUNTER, "swarmdns_questions", "Answered questions by type.", "type"),
  EVENTS(Kind.COUNTER, "swarmdns_query_events", "What else happened to queries.", "event"),
  LATENCY(
      Kind.HISTOGRAM,
      "swarmdns_answer_seconds",
      "Time in the engine: from handing over a batch to its last answer.",
      "transport"),
  CLIENT_WAIT(
      Kind.HISTOGRAM,
      "swarmdns_client_wait_seconds",
      "From a query's arrival in the kernel until its answer has left, of every 256th.",
      "transport"),
  FRONTEND(
      Kind.COUNTER,
      "swarmdns_frontend_events",
      "Datagrams, connections and messages, and what became of them.",
      "event"),
  ZONES(Kind.GAUGE, "swarmdns_zones", "Zones served.", "zone"),
  ZONES_FAILED(
      Kind.GAUGE, "swarmdns_zones_failed", "Zones whose newest content was refused, or all of it."),
  ZONES_UNCONFIRMED(
      Kind.GAUGE,
      "swarmdns_zones_unconfirmed",
      "Zones whose primaries cannot be asked, or give nothing that can be taken."),
  ZONE_EXPIRY(
      Kind.GAUGE,
      "swarmdns_zone_expiry_seconds",
      "Until the first zone expires for want of a leader or of a primary; negative afterwards.",
      "without"),
  CERTIFICATE_EXPIRY(
      Kind.GAUGE,
      "swarmdns_certificate_expiry_seconds",
      "Until a certificate ends.",
      "certificate"),
  CLOCK_OFFSET(
      Kind.GAUGE,
      "swarmdns_swarm_clock_offset_seconds",
      "How far a node's clock is ahead of this one's.",
      "node"),
  SWARM_NODE_UP(
      Kind.GAUGE,
      "swarmdns_swarm_node_up",
      "Whether this node hears an enrolled one: 0 or 1.",
      "node"),
  SWARM_VOTERS_WANTED(Kind.GAUGE, "swarmdns_swarm_voters_wanted", "Nodes that should vote."),
  SWARM_EDITORS_STALLED(
      Kind.GAUGE,
      "swarmdns_swarm_editors_stalled",
      "Placement groups whose editor at this node has work and makes no progress."),
  SWARM_GROUPS_WITHOUT_LEADER(
      Kind.GAUGE, "swarmdns_swarm_groups_without_leader", "Placement groups that have no leader."),
  SWARM_GROUP_LEADERLESS(
      Kind.GAUGE,
      "swarmdns_swarm_group_leaderless",
      "1 for each placement group that has no leader, with its voters and the port of its log.",
      "group",
      "voters",
      "port"),
  BACKUP_RECIPIENTS(
      Kind.GAUGE,
      "swarmdns_backup_recipients",
      "Who can open backups; without any, none are made."),
  BACKUP_FAILING(
      Kind.GAUGE,
      "swarmdns_backup_failing",
      "Placement groups, files and commands whose last backup has failed."),
  RECORDS(Kind.GAUGE, "swarmdns_zone_records", "Records in all zones."),
  ZONE_SERIAL(
      Kind.GAUGE, "swarmdns_zone_serial", "SOA serial, on nodes with few zones only.", "zone"),
  OFF_HEAP(Kind.GAUGE, "swarmdns_off_heap_bytes", "Memory off the heap that zones take."),
  STATE(Kind.GAUGE, "swarmdns_state", "1 for the state that the node is in, else 0.", "state"),
  BUILD(
      Kind.INFO,
      "swarmdns_build",
      "The version that runs, on what, and the node's name.",
      "version",
      "java",
      "node"),
  QUERY_LOG(
      Kind.COUNTER,
      "swarmdns_query_log_lines",
      "Lines of the query log, or their loss.",
      "outcome"),
  SWARM_ROLE(Kind.GAUGE, "swarmdns_swarm_role", "1 for what the node is in the log now.", "role"),
  SWARM_LEADER(Kind.GAUGE, "swarmdns_swarm_leader", "Whether the node leads: 0 or 1."),
  SWARM_LEADER_KNOWN(
      Kind.GAUGE, "swarmdns_swarm_leader_known", "Whether the node knows a leader: 0 or 1."),
  SWARM_LEADER_SILENT(
      Kind.GAUGE, "swarmdns_swarm_leader_silent_seconds", "Since a leader was heard last."),
  SWARM_ZONES_EXPIRED(
      Kind.GAUGE,
      "swarmdns_swarm_zones_expired",
      "Zones that are not answered for because their EXPIRE has passed without a leader."),
  SWARM_TERM(Kind.GAUGE, "swarmdns_swarm_term", "The log's term."),
  SWARM_COMMITTED(
      Kind.GAUGE,
      "swarmdns_swarm_committed_index",
      "Up to where the log is known to be committed."),
  SWARM_APPLIED(Kind.GAUGE, "swarmdns_swarm_applied_index", "Up to where the log is applied here."),
  SWARM_VOTERS(Kind.GAUGE, "swarmdns_swarm_voters", "Nodes that vote."),
  SWARM_MEMBERS(Kind.GAUGE, "swarmdns_swarm_members_alive", "Nodes that gossip knows to be alive."),
  SWARM_LAG(
      Kind.GAUGE, "swarmdns_swarm_lag_entries", "Entries that a node has yet to apply.", "node"),
  SWARM_DIVERGED(
      Kind.GAUGE, "swarmdns_swarm_diverged_nodes", "Nodes whose zones differ from this one's."),
  SWARM_LIVE_WAITS(
      Kind.GAUGE,
      "swarmdns_swarm_live_waits",
      "Edits that wait for all nodes to answer with them."),
  SWARM_EDITS(Kind.COUNTER, "swarmdns_swarm_edits", "Edits that came by this node.", "outcome"),
  SWARM_EDIT_SECONDS(
      Kind.HISTOGRAM, "swarmdns_swarm_edit_seconds", "From an edit's arrival to its commitment."),
  SWARM_LOG(
      Kind.GAUGE,
      "swarmdns_swarm_log",
      "1 for the health that the log has here, else 0.",
      "health"),
  SWARM_DISK_FREE(
      Kind.GAUGE, "swarmdns_swarm_disk_free_bytes", "Free space where the node's data is."),
  SWARM_DISK_WARNING(
      Kind.GAUGE,
      "swarmdns_swarm_disk_warning_bytes",
      "Free space below which the node warns that its disk is low."),
  SWARM_CERTIFICATE(
      Kind.GAUGE,
      "swarmdns_swarm_certificate_expiry_seconds",
      "Until the node's certificate expires."),
  SWARM_BACKUP_LATE(
      Kind.GAUGE, "swarmdns_swarm_backup_late_seconds", "For how long a backup has been due."),
  JOURNAL_LACKING(
      Kind.GAUGE,
      "swarmdns_journal_lacking_seconds",
      "Age of the oldest edit that is not durable in a backup yet."),
  JOURNAL_BYTES(Kind.COUNTER, "swarmdns_journal_bytes", "Edits saved behind backups, as stored."),
  JOURNAL_FAILURES(
      Kind.COUNTER, "swarmdns_journal_failures", "Edits that could not be saved at once."),
  SWARM_GOSSIP_DROPS(
      Kind.COUNTER, "swarmdns_swarm_gossip_drops", "Gossip that was not listened to.", "reason"),
  SWARM_REFUSALS(
      Kind.COUNTER,
      "swarmdns_swarm_refusals",
      "Calls and connections refused for their certificate.",
      "reason"),
  BACKUP_GROUPS(
      Kind.GAUGE,
      "swarmdns_backup_groups",
      "Placement groups by how far their newest backup is spread.",
      "spread"),
  BACKUP_DURABLE_AGE(
      Kind.GAUGE,
      "swarmdns_backup_durable_age_seconds",
      "Age of the newest backup in two regions, of the group where it is oldest."),
  BACKUP_MISSING(
      Kind.GAUGE,
      "swarmdns_backup_missing_objects",
      "Objects that backups on this node take, and that no node has."),
  BACKUP_SCRUB_AGE(
      Kind.GAUGE,
      "swarmdns_backup_scrub_age_seconds",
      "Since the node has read again all backups that it keeps."),
  BACKUP_DRILL_AGE(
      Kind.GAUGE,
      "swarmdns_backup_drill_age_seconds",
      "Since a drill restored everything as it was."),
  SECONDARIES_BEHIND(
      Kind.GAUGE,
      "swarmdns_secondaries_behind",
      "Secondaries that have lacked a change for more than a minute."),
  SECONDARY_ZONES_BEHIND(
      Kind.GAUGE,
      "swarmdns_secondary_zones_behind",
      "Changed zones that a secondary is not known to have, counted for each secondary."),
  ZONE_REFRESHES(
      Kind.COUNTER,
      "swarmdns_zone_refreshes",
      "How often primaries were asked for a zone.",
      "outcome"),
  NOTIFIES(Kind.COUNTER, "swarmdns_notifies", "NOTIFYs sent to secondaries.", "outcome"),
  SIGNATURES_VALID(
      Kind.GAUGE,
      "swarmdns_signatures_valid_seconds",
      "Until the first signature ends in the zones that this node keeps signed."),
  SIGNING_DEVICE(
      Kind.GAUGE,
      "swarmdns_signing_device_up",
      "1 while this node can use its device for keys of zones, else 0."),
  RELAY_QUERIES(
      Kind.COUNTER,
      "swarmdns_relay_queries",
      "Queries of this node's clients that other nodes were asked to answer.",
      "outcome"),
  RELAY_HOSTED(
      Kind.COUNTER,
      "swarmdns_relay_hosted_queries",
      "Queries that other nodes asked this one to answer.",
      "outcome"),
  REQUESTS(
      Kind.COUNTER,
      "swarmdns_requests",
      "Requests by DNS that are more than a question: zones sent, whole or what has changed in them,"
          + " and refusals.",
      "outcome"),
  HTTP_REQUESTS(
      Kind.COUNTER,
      "swarmdns_http_requests",
      "Requests to the API and to /nic/update, by the class of their status.",
      "service",
      "status"),
  TRAIL_DELAY(
      Kind.GAUGE,
      "swarmdns_trail_delay_microseconds",
      "The delay to expect of a query that is relayed to a node now; the trail's strength is"
          + " 1/this.",
      "node"),
  TRAIL_DELAY_SECONDS(
      Kind.GAUGE, "swarmdns_trail_delay_seconds", "The same delay in seconds.", "node"),
  TRAIL_OUTSTANDING(
      Kind.GAUGE,
      "swarmdns_trail_outstanding",
      "Queries relayed to a node and not answered.",
      "node"),
  TRAIL_OPEN(
      Kind.GAUGE,
      "swarmdns_trail_open",
      "Whether a node gets relayed queries: 0 when it fails or leaves.",
      "node"),
  RESIDENT(Kind.GAUGE, "process_resident_memory_bytes", "Memory resident in RAM.");

  enum Kind {
    /// Shown with `_total` behind its name.
    COUNTER,
    GAUGE,
    /// Shown with `_bucket`, `_sum` and `_count` behind its name.
    HISTOGRAM,
    /// Always 1, shown with `_info` behind its name.
    INFO
  }

  private final Kind kind;
  private final String baseName;
  private final String help;

  @SuppressWarnings("ImmutableEnumChecker") // made by List.of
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

  /// The name without what the kind adds to it.
  String baseName() {
    return baseName;
  }

  String help() {
    return help;
  }

  List<String> labels() {
    return labels;
  }

  /// The name that is shown; a histogram's series add to it.
  public String exposedName() {
    return switch (kind) {
      case COUNTER -> baseName + "_total";
      case INFO -> baseName + "_info";
      case GAUGE, HISTOGRAM -> baseName;
    };
  }
}
