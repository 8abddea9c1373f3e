package io.swarmdns.authority.problem;

import static io.swarmdns.proto.ClusterProblem.Severity.CRITICAL;
import static io.swarmdns.proto.ClusterProblem.Severity.INFO;
import static io.swarmdns.proto.ClusterProblem.Severity.WARNING;

import io.swarmdns.proto.ClusterProblem.Severity;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The table behind `status`, `doctor`, the web page, the alerts and docs/reference/problems.md. A
/// constant's name is its code, and must not change.
public enum ProblemKind {
  // The cluster
  NO_LEADER(
      CRITICAL,
      "recovery#when-nodes-are-lost",
      "A node knows of no leader",
      "Check the status on the other nodes. Start a majority of the voters, or repair the network",
      "SwarmdnsNoLeader"),
  GROUP_WITHOUT_LEADER(
      CRITICAL,
      "recovery#when-nodes-are-lost",
      "A placement group has no leader",
      "Start a majority of its nodes, or see swarmctl group recover --help",
      "SwarmdnsNoLeader"),
  PLACEMENT_GROUP(
      WARNING,
      "cluster#placement-groups",
      "A placement group lacks redundancy",
      "Start or add primary nodes; see swarmctl group list"),
  FEW_COPIES(
      WARNING,
      "cluster#placement-groups",
      "Placement groups have too few ready copies",
      "Start or add primary nodes, or lower --copies; see swarmctl group list"),
  ZONE_MOVE(
      WARNING,
      "cluster#placement-groups",
      "The move of a zone has stalled",
      "The move continues when both placement groups have a leader and all live nodes have caught up; see swarmctl group list"),
  NODE_UNREACHABLE(
      CRITICAL,
      "cluster#remove-replace-or-move-a-node",
      "A node is unreachable",
      "Start the node, or repair the network",
      "SwarmdnsNodeSilent"),
  NOT_IN_SYNC(
      WARNING,
      "recovery#when-nodes-are-lost",
      "A node is not in sync with a leader",
      "Repair the node's connection to the voters",
      "SwarmdnsLeaderSilent"),
  CATCHING_UP(
      INFO,
      "reference/monitoring#node-states",
      "A node is catching up",
      "Wait, and check that its LAG decreases",
      "SwarmdnsNotReady"),
  DIVERGED(
      CRITICAL,
      "reference/failures#damaged-logs-and-disks",
      "The zone data of two nodes differs",
      "Wait until the node has fetched its zones again",
      "SwarmdnsZonesDiffer"),
  UPGRADE_NEEDED(CRITICAL, "upgrading", "A node is too old for the log", "Upgrade the node"),
  UPGRADE_PENDING(
      INFO,
      "upgrading",
      "An upgrade is not complete",
      "Upgrade and start these nodes, or remove them"),
  REMOVED(
      CRITICAL,
      "cluster#remove-replace-or-move-a-node",
      "A removed node is still running",
      "Stop the node, or join it again",
      "SwarmdnsLogNotWell"),
  FEW_VOTERS(
      WARNING,
      "cluster#voters",
      "The cluster has too few voters",
      "Add primary nodes or witnesses",
      "SwarmdnsTooFewVoters"),
  EVEN_VOTERS(
      INFO, "cluster#voters", "The number of voters is even", "Add a primary node or a witness"),
  SMALL_GROUPS(
      INFO,
      "cluster#placement-groups",
      "Placement groups have fewer voters than the cluster",
      "Add copies with swarmctl group spread GROUPS --copies N"),
  VOTE_HANDOVER(
      INFO, "kubernetes#scale", "A node is handing over its votes", "Wait before you scale down"),
  ONE_REGION(
      INFO,
      "cluster#voters",
      "All voters are in one region",
      "Add a primary node or a witness in another region"),
  REGION_MAJORITY(
      INFO,
      "cluster#voters",
      "One region has a majority of the voters",
      "Add a primary node or a witness in another region"),
  LEADER_LINK(
      CRITICAL,
      "troubleshooting#symptoms",
      "Changes cannot reach the leader",
      "Send changes to another node. Check the firewalls and the MTU between the reporting node and the leader's peer port, by default TCP 7531"),
  NO_HOLDER(
      CRITICAL,
      "routing#unreachable-holders",
      "A node reaches no holder of some zones",
      "Start the nodes of the placement group, or repair the network; see swarmctl group list"),
  BROKEN_ROUTE(
      WARNING,
      "routing#unreachable-holders",
      "A node cannot relay queries to a running peer",
      "Queries use the other routes. Check the firewalls and the MTU between the reporting node and the other node's peer port, by default TCP 7531"),
  NO_COMMITS(
      CRITICAL,
      "troubleshooting#slow-answers-and-changes",
      "The leader cannot commit changes",
      "Check the voters' disks, and that the network between the voters passes large packets"),
  EDITOR_STALLED(
      CRITICAL,
      "troubleshooting#slow-answers-and-changes",
      "The leader has stopped processing changes",
      "Changes fail until another voter leads the group. Check this node's log, disk and HSM, then restart the node"),
  CLOCK_SKEW(
      WARNING,
      "clocks",
      "The clocks of the nodes differ",
      "Correct the clock, for example with NTP",
      "SwarmdnsClocksApart"),
  CLOCK_DOUBT(
      WARNING,
      "clocks#a-clock-in-doubt",
      "A clock is in doubt",
      "Correct the clock if it is wrong. A downtime or a laptop's sleep has the same effect; then wait for a day, or run swarmctl clock confirm"),

  // Recovery
  ENTRY_FAILED(
      CRITICAL,
      "recovery#a-software-defect-has-stopped-a-log",
      "A software defect has stopped a log",
      "Install a release that fixes the defect"),
  FENCED(
      CRITICAL,
      "recovery#a-second-cluster",
      "A node is fenced",
      "Make the node rejoin the recovered cluster"),
  SECOND_CLUSTER(
      CRITICAL,
      "recovery#a-second-cluster",
      "A node runs in a second cluster",
      "Choose one cluster, and make the other nodes rejoin it"),
  DUPLICATE(
      WARNING,
      "troubleshooting#disk-failures-and-snapshots",
      "A copy of a node has been started",
      "Empty the data directory on that machine before it joins the cluster: the copy contains the node's private keys"),
  LOST_CHANGES(
      WARNING,
      "recovery#a-second-cluster",
      "Committed changes were lost",
      "Repeat the changes that you still need, then delete the list"),
  LOST_CHANGES_EXPORT(
      CRITICAL,
      "recovery#a-second-cluster",
      "The list of lost changes cannot be saved",
      "The node keeps its outdated zones and retries. Check its data directory and free space"),
  FENCED_LOGS(
      INFO,
      "recovery#when-nodes-are-lost",
      "Former logs are still on the disk",
      "Delete them once every group has a leader and no changes are missing"),

  // Nodes
  TASK_FAILING(
      WARNING,
      "reference/problems#self-checks-and-tasks",
      "A background task keeps failing or hangs",
      "Correct the cause; the task is retried automatically. If it hangs after all other problems have ended, restart the node"),
  INTERNAL_ERROR(
      WARNING,
      "monitoring",
      "A software defect has occurred",
      "Report the defect, with the stack trace from the node's log"),
  DEGRADED(
      WARNING,
      "monitoring",
      "A part of a node does not work",
      "Correct the cause, then restart the node"),
  HOST_NAME(
      WARNING,
      "cluster#host-names",
      "A node uses a fallback for a host name",
      "Repair the name's records or the resolver, or add the name to /etc/hosts"),
  PORT_UNBOUND(
      CRITICAL,
      "reference/cluster#host-names",
      "A node cannot listen for other nodes",
      "The node serves its stored zones and retries. Make the name resolve, or set swarm.bind to an IP address and restart the node"),
  MORE_PROBLEMS(
      WARNING,
      "monitoring",
      "A node has more problems than it can publish",
      "Correct the listed problems first; the node's log names the others"),
  RESTART_UNSAFE(
      CRITICAL,
      "monitoring",
      "A node would not work after a restart",
      "Do not restart the node. Correct or restore the named file first"),
  RESTART_PENDING(
      INFO, "configure#reload", "A changed configuration is not in effect", "Restart the node"),
  STOPPED(
      CRITICAL,
      "troubleshooting#disk-failures-and-snapshots",
      "A log has stopped",
      "Check the disk; the node reopens the log automatically"),
  REPAIRED(
      WARNING,
      "troubleshooting#disk-failures-and-snapshots",
      "A damaged log was repaired",
      "Check the disk; this warning remains until the node is restarted"),
  DISK_FULL(
      CRITICAL,
      "troubleshooting#disk-failures-and-snapshots",
      "A disk is full",
      "Free some space on the disk of the data directory; the node then resumes automatically",
      "SwarmdnsLogNotWell"),
  DISK(
      WARNING,
      "troubleshooting#disk-failures-and-snapshots",
      "A disk is nearly full",
      "Free some space on the disk of the data directory",
      "SwarmdnsDiskLow"),
  SLOW_DISK(
      WARNING,
      "troubleshooting#disk-failures-and-snapshots",
      "A disk hangs or is very slow",
      "Check the disk of the data directory; the node still answers queries"),
  HEAP(
      WARNING,
      "limits#memory-and-cpu-limits",
      "The Java heap is nearly full",
      "Raise -Xmx in SWARMDNS_JAVA_OPTS, and restart the node",
      "SwarmdnsHeapFull"),
  MEMORY(
      WARNING,
      "limits#memory-and-cpu-limits",
      "The memory limit is nearly reached",
      "Raise the memory limit of the container or service, or delete zones",
      "SwarmdnsMemoryLimitNear"),
  CPU(
      WARNING,
      "troubleshooting#slow-answers-and-changes",
      "A node lacks CPU time",
      "Raise its CPU limit, or reduce the load or the swapping on its machine"),

  // Keys and certificates
  ROOT_KEY(
      INFO,
      "cluster#keys-and-certificates",
      "The root key is on a node",
      "Copy the file to a safe place outside the cluster, then delete it on the node"),
  OPEN_SOCKETS(
      WARNING,
      "reference/upgrade-notes#from-version-040",
      "Every admin socket has owner access",
      "Run swarmctl admin sockets guarded"),
  ROOT_EXPIRY(
      WARNING,
      "cluster#the-end-of-the-root-certificate",
      "The root certificate expires",
      "Restore a backup into a new cluster",
      "SwarmdnsRootCertificateExpires"),
  ISSUER_EXPIRY(
      WARNING,
      "cluster#the-issuing-key",
      "The issuing certificate expires",
      "Run swarmctl issuer replace --root-key FILE",
      "SwarmdnsClusterCertificateExpires"),
  ISSUER_KEY(
      WARNING,
      "cluster#the-issuing-key",
      "A primary node lacks the issuing key",
      "Start a primary node that has it, or run swarmctl issuer replace --root-key FILE again"),
  ADMINISTRATOR_EXPIRY(
      WARNING,
      "access#replace-a-certificate",
      "An administrator's certificate expires",
      "Create a new administrator, and revoke the old one",
      "SwarmdnsClusterCertificateExpires"),
  NODE(
      CRITICAL,
      "cluster#keys-and-certificates",
      "A node's certificate expires",
      "Automatic renewal requires a connection to a primary node, and a correct clock",
      "SwarmdnsCertificateExpires"),
  TLS(
      CRITICAL,
      "certificates#renewal-and-failures",
      "A TLS certificate expires",
      "Replace the certificate and private-key files configured under tls, doh, api or dyndns; the node reloads them automatically",
      "SwarmdnsTlsCertificateExpires"),
  TLS_CERTIFICATE(
      WARNING,
      "certificates#renewal-and-failures",
      "The CA has not issued the TLS certificate",
      "Correct the cause, then run swarmctl certificate renew"),
  KEY_SEAL(
      CRITICAL,
      "reference/upgrade-notes#unreadable-private-keys",
      "Signed zones cannot be changed or renewed",
      "Run swarmctl issuer repair --key FILE with a backup key"),
  HSM(
      WARNING,
      "signing-advanced#keys-in-an-hsm",
      "A node cannot use its HSM keys",
      "Check the HSM, its keys and the node's signing.device settings; the node reconnects automatically"),

  // Backups
  NO_BACKUPS(
      WARNING,
      "backup#set-up",
      "Backups are not set up",
      "Run swarmctl backup setup NAME",
      "SwarmdnsBackupsNotSetUp"),
  BACKUP_FAILED(
      WARNING,
      "backup",
      "Some data is not backed up",
      "Correct the cause, then run swarmctl backup now",
      "SwarmdnsBackupFails"),
  BACKUP_OVERDUE(
      WARNING,
      "backup",
      "A backup is overdue",
      "Find the reason with swarmctl backup list",
      "SwarmdnsBackupLate"),
  BACKUP_SPACE(
      WARNING,
      "backup#retention",
      "A node has no space for backups",
      "Free disk space, or raise backup.quota"),
  BACKUP_FORK(
      WARNING,
      "recovery#forked-histories",
      "The vaults contain another history",
      "Check for a second cluster or a disk rollback"),
  BACKUP_SIGNER(
      CRITICAL,
      "backup#check",
      "Backups have an untrusted signature",
      "Start and upgrade all primary nodes. If this warning remains, see swarmctl issuer repair --help"),
  BACKUP_SIGNER_UNTESTED(
      WARNING,
      "backup#check",
      "A backup key may reject new backups",
      "Run swarmctl backup drill --key FILE with each backup key"),
  DRILL_FAILED(
      CRITICAL,
      "backup#check",
      "The last restore drill failed",
      "Correct the cause, then run swarmctl backup drill --key FILE"),
  JOURNAL(
      WARNING,
      "backup",
      "Recent changes are not backed up",
      "Start the unreachable nodes, and correct the problems of disks and vaults",
      "SwarmdnsEditsNotSaved"),
  VAULT(
      CRITICAL,
      "backup#check",
      "A node cannot restore its newest backup",
      "Check the node's disk, then run swarmctl backup now",
      "SwarmdnsBackupLost"),
  VAULT_UNUSABLE(
      CRITICAL,
      "backup#directories-and-buckets",
      "An external vault accepts no backups",
      "Check the vault, its credentials and its permissions; the nodes then copy the newest backup automatically"),
  VAULT_INCOMPLETE(
      CRITICAL,
      "backup#check",
      "An external vault lacks a usable newest backup",
      "Check the vault, and that backup.vaults names the same storage on all primary nodes. Then run swarmctl backup now"),
  BACKUP_LOST(
      WARNING,
      "backup#check",
      "A vault cannot restore some older backups",
      "Check the vault's storage, and delete the objects that stay unreadable. If the backups cannot be repaired, accept their loss with swarmctl backup now"),
  LOCK_UNVERIFIED(
      INFO,
      "backup#directories-and-buckets",
      "The locks of a bucket cannot be verified",
      "Allow s3:GetObjectRetention for the bucket's credentials"),

  // Zones
  FILES(
      WARNING,
      "zones#zones-that-follow-files",
      "A zone file was rejected",
      "Correct the file and reload the node; until then, the previous version of the zone is served, if there is one",
      "SwarmdnsZoneRefused"),
  PLACEHOLDERS(
      WARNING,
      "reference/api#differences-from-powerdns",
      "A zone lacks its SOA or NS records",
      "Add the missing records"),
  MISSING_DELEGATION(
      INFO,
      "delegation#inside-the-cluster",
      "A parent zone does not delegate its child",
      "Run swarmctl zone set ZONE --delegate, or add the NS records to the parent zone"),
  DELEGATION_BLOCKED(
      WARNING,
      "delegation#inside-the-cluster",
      "A managed delegation cannot be updated",
      "Remove the obstacle, or run swarmctl zone set ZONE --no-delegate"),
  PRIMARIES(
      WARNING,
      "transfers#secondary-zones",
      "A secondary zone cannot be refreshed",
      "Fix the primary server and run swarmctl zone refresh ZONE, or detach the zone from its primary server with swarmctl zone release ZONE",
      "SwarmdnsPrimaryFails"),
  SECONDARIES(
      WARNING,
      "transfers#notify-secondary-servers",
      "A secondary server is out of date",
      "Check that the server is running and may transfer the zones; for details, run swarmctl secondary list",
      "SwarmdnsSecondaryBehind"),
  SECONDARIES_AHEAD(
      WARNING,
      "transfers#notify-secondary-servers",
      "A secondary server is ahead of the cluster",
      "Find the zone with swarmctl secondary list. Then raise the zone's serial above the secondary server's serial, or force a transfer on that server"),
  CATALOG(
      WARNING,
      "transfers#consume-a-catalog",
      "A catalog zone is not fully applied",
      "Review the catalog with swarmctl catalog list"),
  DNSSEC(
      WARNING,
      "signing#key-rollover",
      "A zone's keys need attention",
      "Follow the steps in swarmctl dnssec status"),
  ROLLOVER_DELAYED(
      WARNING,
      "signing#key-rollover",
      "A name server delays a key rollover",
      "Repair the server, or remove it if it is retired"),
  SIGNATURES(
      CRITICAL,
      "signing#check-a-zone",
      "Signatures expire or are invalid",
      "Repair the zone's signer; see swarmctl dnssec status",
      "SwarmdnsSignaturesExpiring"),
  RELEASED(
      WARNING,
      "signing#import-a-signed-zone",
      "A signed zone has no private keys",
      "Import the keys with swarmctl dnssec import ZONE KEY-FILES"),
  GUARD_REFUSAL(
      WARNING,
      "guards#when-a-change-is-refused",
      "A guard has refused a change",
      "Correct the client, or allow the change",
      "SwarmdnsChangeRefused"),
  GUARD_SUSPENDED(
      INFO,
      "guards#when-a-change-is-refused",
      "A guard is suspended",
      "Wait until the suspension ends"),
  TRANSFER_HELD(
      CRITICAL,
      "guards#when-a-change-is-refused",
      "A guard holds back a transfer",
      "Correct the zone at its primary server, or allow the transfer",
      "SwarmdnsTransferHeld"),
  ZONE_RESERVED(
      WARNING,
      "reference/settings#order-of-changes",
      "An unfinished apply blocks the updates and transfers of a zone",
      "Repeat the run, or remove the reservation"),
  TIMED_CHANGE(
      WARNING,
      "timed-changes#when-a-change-stops",
      "A timed change has stopped, or will stop",
      "Review it with swarmctl change list, then confirm or cancel it"),
  PTR_RANGE(
      WARNING,
      "reference/views#sources-of-ptr-records",
      "Automatic PTR records are missing",
      "Repeat swarmctl zone ptr ZONE --network NETWORK with the address range"),

  // Views
  PUBLIC_IN_PRIVATE_ZONE(
      INFO,
      "views#private-zones",
      "A name in a private zone has public records",
      "Move internal records into the private zone"),
  PUBLIC_IN_VIEW_ZONE(
      INFO, "views#views", "A view hides a public name", "Add the record to the view's zone"),
  INHERITED_ADDRESS(
      INFO,
      "views#overlays",
      "An overlay overrides only one address family",
      "Override the other family too"),
  OVERLAY_LACKS_QUERY_GRANT(
      WARNING,
      "views#grants-and-credentials",
      "Query grants do not cover an overlay",
      "Add a query grant for the overlay"),
  OVERLAY_REFUSES_UPDATES(
      INFO,
      "views#grants-and-credentials",
      "Update grants do not cover an overlay",
      "Add an update grant for the overlay"),
  UPDATES_REACH_INHERITED_ZONE(
      WARNING,
      "views#grants-and-credentials",
      "Updates from a view change an inherited zone",
      "Restore the view's zone, or remove the update grant"),
  SECONDARY_IN_VIEW(
      WARNING,
      "views#secondary-servers-with-views",
      "A secondary server selects an unintended view",
      "Exclude the server from the view, or add it with --view"),
  UNSIGNED_TWIN(
      INFO,
      "views#overlays",
      "A view's zone may fail validation",
      "Replace the view's zone with an overlay, or give its resolvers a negative trust anchor"),

  // Steering
  ALIAS(
      WARNING,
      "steering#alias",
      "An ALIAS record cannot be resolved",
      "The name keeps its last addresses, or answers SERVFAIL if it has none. Check the target and alias.resolvers",
      "SwarmdnsAliasFailing"),
  STEERING(
      WARNING,
      "steering#pools-and-policies",
      "A steered name cannot be updated",
      "Correct its pools and policies"),
  TARGET_DOWN(
      WARNING,
      "steering#health-checks",
      "A target fails its health check",
      "Repair the target, or remove it from its pool",
      "SwarmdnsTargetDown"),
  POOLS_DOWN(
      CRITICAL,
      "steering#health-checks",
      "All targets of a pool are down",
      "Answers use the next pool, or all targets if no pool is healthy. For the errors, run swarmctl explain NAME with a steered name",
      "SwarmdnsAllTargetsDown"),
  NO_HEALTHY_TARGET(
      CRITICAL,
      "steering#health-checks",
      "A steered name has no healthy target",
      "Repair a target, or end a drain"),
  CHECKS_STALE(
      WARNING,
      "steering#health-checks",
      "Health check results are missing",
      "The target keeps its last state. Make sure that a primary node is reachable and is allowed to check the target",
      "SwarmdnsHealthResultsStale"),
  TARGET_FORCED(
      INFO,
      "steering#maintenance",
      "A target's state is forced",
      "Set the state to auto with swarmctl pool force POOL TARGET auto"),
  DRAIN(INFO, "steering#maintenance", "A target is drained", "End the drain after the maintenance"),
  DRAIN_BYPASSED(
      WARNING,
      "steering#maintenance",
      "A drained target is still served",
      "Add another target, or end the drain"),
  NODE_DRAINS(
      INFO,
      "steering#maintenance",
      "A target is drained on one node",
      "End the drain on that node"),
  LIFTED_DRAINS(
      INFO,
      "steering#maintenance",
      "A node ignores a drain",
      "Repeat the drain, or end it everywhere"),
  RULE_CANNOT_MATCH(
      INFO, "steering#pools-and-policies", "A rule matches no client", "Correct the rule"),
  GEO_FILE(
      WARNING,
      "steering#geolocation",
      "The geolocation database cannot be read",
      "Replace the file in geo.database; the node reloads it automatically"),
  GEO_MISSING(
      WARNING,
      "steering#geolocation",
      "A node has no geolocation database",
      "Set geo.database to an MMDB file, and reload the node"),
  GEO_DATABASES(
      INFO,
      "steering#geolocation",
      "The geolocation databases differ",
      "Install the same file on all nodes"),

  // Traffic
  SERVFAIL(
      WARNING,
      "troubleshooting#dns-error-responses",
      "Many queries get SERVFAIL",
      "Either zones have expired, or no node that holds them responds: check swarmctl status and swarmctl group list",
      "SwarmdnsServfail"),
  REFUSED(
      WARNING,
      "troubleshooting#dns-error-responses",
      "Many queries get REFUSED",
      "Check whether a delegated zone is missing",
      "SwarmdnsRefused"),
  OVERLOAD(
      CRITICAL,
      "troubleshooting#slow-answers-and-changes",
      "Queries are being dropped",
      "Add processors, or filter the flood upstream",
      "SwarmdnsQueriesLost"),
  SLOW(
      WARNING,
      "troubleshooting#slow-answers-and-changes",
      "Answers are slow",
      "The node lacks processor time: check other processes on the machine and the container's CPU limit",
      "SwarmdnsSlowAnswers"),
  FLOOD(
      WARNING,
      "configure#rate-limits",
      "Many responses are rate-limited",
      "Add your own resolvers to rate-limit.exempt",
      "SwarmdnsManyLimited"),
  GARBAGE(
      INFO,
      "troubleshooting#slow-answers-and-changes",
      "Many packets are not DNS queries",
      "Filter the packets upstream if answers are slow");

  private static final Map<String, ProblemKind> BY_CODE =
      Stream.of(values()).collect(Collectors.toUnmodifiableMap(ProblemKind::code, kind -> kind));

  private final Severity severity;
  private final String page;
  private final String section;
  private final String title;
  private final String remedy;
  private final String alert;

  ProblemKind(Severity severity, String place, String title, String remedy) {
    this(severity, place, title, remedy, "");
  }

  /// @param place a page of the manual, optionally followed by `#` and the anchor of a heading. The
  ///   web page assigns a problem to its views Backups, Steering and Views by this page.
  ProblemKind(Severity severity, String place, String title, String remedy, String alert) {
    this.severity = severity;
    int hash = place.indexOf('#');
    page = hash < 0 ? place : place.substring(0, hash);
    section = hash < 0 ? "" : place.substring(hash + 1);
    this.title = title;
    this.remedy = remedy;
    this.alert = alert;
  }

  /// Returns empty for a code of a later version.
  public static Optional<ProblemKind> of(String code) {
    return Optional.ofNullable(BY_CODE.get(code));
  }

  public String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public Severity severity() {
    return severity;
  }

  /// The page of the manual, relative to its root.
  public String page() {
    return page + ".md";
  }

  /// The anchor of a heading in the [#page], or an empty string.
  public String section() {
    return section;
  }

  public String title() {
    return title;
  }

  /// The remedy of a problem that has no more specific one.
  public String remedy() {
    return remedy;
  }

  /// The dedicated rule in config/alerts.yaml, or empty if the rule for the severity applies.
  public Optional<String> alert() {
    return Optional.of(alert).filter(name -> !name.isEmpty());
  }
}
