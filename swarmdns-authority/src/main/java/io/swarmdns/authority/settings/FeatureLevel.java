package io.swarmdns.authority.settings;

/// The feature level is a number that determines which features the nodes of a cluster are allowed
/// to use in the replicated log. The leader raises the level only when every node supports the new
/// level, so that different versions can run together during an upgrade. Each log entry and each
/// snapshot records the level at which it was written, and is always interpreted according to that
/// level.
public final class FeatureLevel {
  /// The feature level of the first release.
  public static final int FIRST = 1;

  /// From this level on, the history, serial and last content of a deleted zone are kept. A
  /// deletion in a log entry of a lower level discards this data.
  public static final int DELETED_ZONES_KEPT = 2;

  /// From this level on, the cluster's issuing certificate can be replaced. The replacement is
  /// stored in the settings.
  public static final int ISSUER_REPLACED = 3;

  /// From this level on, the settings can contain grants for DNS clients, secondary servers to
  /// notify, and primary servers to transfer zones from.
  public static final int TRANSFERS = 4;

  /// From this level on, grants can permit dynamic updates, optionally for only some records of a
  /// zone. Nodes at a lower level would ignore that restriction and permit updates of every record.
  public static final int UPDATES = 5;

  /// From this level on, the cluster can sign zones with DNSSEC.
  public static final int SIGNING = 6;

  /// From this level on, the cluster can also sign zones that it transfers from primary servers,
  /// and a zone's keys can belong to another signer, be stored in an HSM, or be kept offline.
  public static final int EXTERNAL_KEYS = 7;

  /// From this level on, the cluster supports HTTP API keys, zone notes (such as comments and
  /// disabled records) and zone metadata, and leaders answer requests for the commit index.
  public static final int HTTP = 8;

  /// From this level on, a placement group that has lost its quorum can be recovered from one node.
  public static final int RECOVERY = 9;

  /// From this level on, the signing state of a zone can hold explicit DNSKEY flags and the
  /// parent's DS records, and the keys of a deleted zone are kept apart from those of a new zone.
  public static final int DNSSEC_SAFETY = 10;

  /// From this level on, zones can be private or in a view.
  public static final int VIEWS = 10;

  /// From this level on, zones can have steered names, ALIAS records and automatic PTR records.
  public static final int STEERING = 10;

  /// From this level on, primary nodes can be non-voting.
  public static final int NON_VOTERS = 10;

  /// From this level on, zone metadata controls updates, NOTIFY and catalogs. Invitations, HMAC-MD5
  /// and a secondary server's keys for single zones are also available.
  public static final int ACCESS_OPTIONS = 10;

  /// From this level on, the cluster stores summaries of changes, the serials of deleted zones, and
  /// the expiry times that primary servers report.
  public static final int ZONE_FACTS = 10;

  /// From this level on, backups name the history of the log that they belong to, and single zones
  /// are restored from zone streams.
  public static final int ONE_HISTORY = 11;

  /// From this level on, placement groups can have five voters, witnesses also join groups that
  /// have three copies, and leaders report stalled groups.
  public static final int PARTIAL_FAILURES = 11;

  /// From this level on, the history stores the source of each change, and the log rejects settings
  /// with broken references.
  public static final int ONE_LIFE_CYCLE = 11;

  /// From this level on, targets can be drained, names share large steering plans, plans have
  /// `PoolDetails`, ALIAS records treat the address families separately, and zones can be
  /// suspended.
  public static final int DRAINS = 11;

  /// From this level on, zones can be protected, and incoming transfers can be validated with
  /// DNSSEC.
  public static final int GUARDS = 11;

  /// From this level on, the cluster can obtain its TLS certificate with ACME.
  public static final int CERTIFICATES = 11;

  /// From this level on, the cluster records the internal zones of a lost placement group.
  public static final int LOST_ZONES = 11;

  /// From this level on, all primary nodes keep their former issuing keys, and agree on the backup
  /// signer.
  public static final int FORMER_ISSUERS = 12;

  /// From this level on, data expires by the retention time, and the leader logs each expiry.
  public static final int RETENTION_TIME = 12;

  /// Gossiped warnings have a subject, and the recovery of a placement group can cut its log.
  public static final int PROBLEMS = 12;

  /// Placement groups number the assignments of their nodes, are balanced, and can be marked as
  /// full.
  public static final int BALANCED_PLACEMENT = 12;

  /// The highest number of a revoked grant is stored.
  public static final int GRANT_NUMBERS = 12;

  /// Every holder can export a zone under another name, or with other TTLs.
  public static final int REWRITTEN_EXPORTS = 12;

  /// Every node can continue a list of audit entries after a given entry.
  public static final int AUDIT_CURSOR = 12;

  /// Zones can be reserved and have ignore patterns, and an import can be bound to the digest of
  /// its plan.
  public static final int MANAGED_SCOPES = 12;

  /// The setting of the TLS certificate counts the CA's refusals separately from other failures.
  public static final int ORDER_REFUSALS = 12;

  /// A key can be exempt from the guard in-use alone.
  public static final int CONTROLLER_KEYS = 12;

  /// Zones can have scheduled and temporary changes.
  public static final int TIMED_CHANGES = 12;

  /// Every leader sends heartbeats at the short interval of its profile, so that followers can use
  /// short election timeouts.
  public static final int FREQUENT_HEARTBEATS = 13;

  /// Every node ensures that a late copy of a forwarded UPDATE has no effect, so that the UPDATE
  /// can be sent to several holders.
  public static final int HEDGED_UPDATES = 13;

  /// The settings record the place and the last verification of each vault, and a drill has a
  /// result for each external vault.
  public static final int VAULT_STATES = 13;

  /// The history records which RRsets were dynamic, and a disabled RRset can be dynamic.
  public static final int DYNAMIC_HISTORY = 13;

  /// Every node can judge the imports of a plan as one change, and tolerates its intermediate
  /// states.
  public static final int WHOLE_PLANS = 13;

  /// The cluster can maintain delegations, and records the lagging servers of a parent zone.
  public static final int DELEGATIONS = 13;

  /// The zone defaults and catalog templates can have new zones signed.
  public static final int DEFAULT_SIGNING = 13;

  /// Every leader completes the moves of its group's zones, and the outcomes of recent requests
  /// move with a zone.
  public static final int DRIVEN_MOVES = 14;

  /// The state of a node's vault includes the node's external vaults and retention period.
  public static final int VAULT_CONFIGURATIONS = 14;

  /// The highest feature level that this build supports.
  public static final int CURRENT = 14;

  private FeatureLevel() {}

  /// Normalizes a feature level that was read from gossip or a snapshot. The first release reports
  /// no level, so a missing level (0) is treated as [#FIRST].
  public static int of(int named) {
    return Math.max(FIRST, named);
  }
}
