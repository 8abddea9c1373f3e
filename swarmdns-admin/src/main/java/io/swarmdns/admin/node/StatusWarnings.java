package io.swarmdns.admin.node;

import io.swarmdns.admin.acme.CertificateSetting;
import io.swarmdns.admin.dnssec.HsmReport;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.steer.SteeringWarnings;
import io.swarmdns.admin.zone.edit.ViewWarnings;
import io.swarmdns.authority.catalog.CatalogWarnings;
import io.swarmdns.authority.dnssec.operator.SigningReport;
import io.swarmdns.authority.guard.GuardWarnings;
import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.placement.GroupRoster;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.ProblemList;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.ZoneReservations;
import io.swarmdns.peer.identity.Certificates;
import io.swarmdns.peer.identity.ClockSkew;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.NodeStatus.Liveness;
import io.swarmdns.proto.NodeStatus.Vote;
import io.swarmdns.proto.Phase;
import io.swarmdns.proto.StatusWarning;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.raft.log.LogHealth;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the warnings of `swarmctl status`, most urgent first. Each warning states a problem and
/// how to fix it.
final class StatusWarnings {
  private static final Duration ADMINISTRATOR_EXPIRY_NOTICE = Duration.ofDays(30);

  /// The notice period is long, because the root key may have to be retrieved from offline storage.
  static final Duration ISSUER_EXPIRY_NOTICE = Duration.ofDays(365);

  private static final Duration ROOT_EXPIRY_NOTICE = ISSUER_EXPIRY_NOTICE.multipliedBy(2);
  private static final int COUNT_MAX = 100;

  private final List<StatusWarning> warnings = new ArrayList<>();
  private final AdminContext context;
  private final SwarmStatus status;
  private final Settings settings;
  private final LogHealth health;
  private final ClockSkew clocks;
  private final Instant now;
  private final boolean isStandalone;

  private StatusWarnings(AdminContext context, SwarmStatus status) {
    this.context = context;
    this.status = status;
    settings = context.clusterSettings();
    health = context.log().status().health();
    clocks = context.clocks().get();
    now = context.clock().instant();
    isStandalone = context.nodes().isStandalone(context.node());
  }

  /// @param status the report so far, without warnings
  static List<StatusWarning> of(
      AdminContext context, SwarmStatus status, List<GroupQuorum> quorums) {
    return new StatusWarnings(context, status).collect(quorums);
  }

  private List<StatusWarning> collect(List<GroupQuorum> quorums) {
    clocks
        .warning()
        .ifPresent(text ->
            add(
                ProblemKind.CLOCK_SKEW,
                "node " + String.join(", ", new TreeSet<>(clocks.skewedNodes().keySet())),
                text));
    if (status.getNodesList().stream()
        .map(NodeStatus::getMetadata)
        .anyMatch(node -> node.getFenced() && node.getName().equals(status.getAskedNode()))) {
      // The usual advice for a missing leader would lead to a competing recovery.
      addGossipedWarnings();
      checkLocalNode();
      return warnings;
    }
    checkLeader();
    checkLocalNode();
    checkNodes();
    addGossipedWarnings();
    checkVoters(quorums);
    checkVoteHandover(quorums);
    ofGeoDatabases(status).ifPresent(text -> add(ProblemKind.GEO_DATABASES, text));
    checkIssuer();
    checkAdministrators();
    CertificateSetting.warning(settings, now)
        .ifPresent(text -> add(ProblemKind.TLS_CERTIFICATE, text));
    warnings.addAll(BackupWarnings.of(settings, isStandalone, now));
    quorums.forEach(quorum ->
        quorum
            .warning()
            .ifPresent(text ->
                add(
                    quorum.isLeaderless()
                        ? ProblemKind.GROUP_WITHOUT_LEADER
                        : ProblemKind.PLACEMENT_GROUP,
                    "group " + quorum.group(),
                    text)));
    warnings.addAll(new HsmReport(context).warnings());
    new ZoneReservations(settings)
        .warnings(now.toEpochMilli())
        .limit(COUNT_MAX / 4)
        .forEach(warnings::add);
    new GuardWarnings(settings, now.toEpochMilli())
        .all()
        .limit(COUNT_MAX / 2)
        .forEach(warnings::add);
    warnings.addAll(CatalogWarnings.problems(settings));
    warnings.addAll(new SigningReport(settings).problems(now));
    context.parents().missingDelegations().limit(COUNT_MAX).forEach(warnings::add);
    new ViewWarnings(context).all().limit(COUNT_MAX).forEach(warnings::add);
    return Stream.concat(limited().stream(), new SteeringWarnings(context).all()).toList();
  }

  /// Keeps the first warning of each kind beyond the limit, so that one kind cannot hide another.
  private List<StatusWarning> limited() {
    var codes = new HashSet<String>();
    var kept = new ArrayList<StatusWarning>();
    for (var warning : warnings) {
      if (codes.add(warning.getCode()) || kept.size() < COUNT_MAX) {
        kept.add(warning);
      }
    }
    return kept;
  }

  private void add(ProblemKind kind, String text) {
    warnings.add(kind.warning(text));
  }

  private void add(ProblemKind kind, String subject, String text) {
    warnings.add(kind.warning(subject, text));
  }

  private void addAll(ProblemKind kind, List<String> texts) {
    texts.forEach(text -> add(kind, text));
  }

  private void checkLeader() {
    if (status.getLeader().isEmpty()) {
      add(
          ProblemKind.NO_LEADER,
          status.getAskedNode()
              + " knows of no leader, so it cannot accept changes; it still answers queries. "
              + leaderAdvice());
    }
  }

  private String leaderAdvice() {
    if (status.getNodesList().stream()
        .flatMap(node -> node.getMetadata().getTroublesList().stream())
        .anyMatch(own ->
            own.getCode().equals(ProblemKind.ENTRY_FAILED.code())
                && own.getSubject().equals("group 0"))) {
      return "See the warning about a software defect";
    }
    if (!health.isRunning()) {
      return "The replicated log is not running on this node";
    }
    var ports =
        status.getNodesList().stream()
            .map(node -> node.getMetadata().getLogPort())
            .filter(port -> port > 0)
            .distinct()
            .map(String::valueOf)
            .toList();
    var voters = voters().stream().map(node -> node.getMetadata().getName()).toList();
    return "A majority of the voters"
        + (voters.isEmpty() ? "" : " (" + String.join(", ", voters) + ")")
        + " must be running and able to reach each other"
        + (ports.isEmpty() ? "" : " on TCP port " + String.join(", ", ports))
        + ": start the stopped voters, or repair the network. If they"
        + " are permanently lost, see swarmdnsd recover --help";
  }

  private List<NodeStatus> voters() {
    return status.getNodesList().stream()
        .filter(node -> node.getVote() == Vote.VOTER || node.getVote() == Vote.LEADER)
        .toList();
  }

  private void checkLocalNode() {
    var node = status.getAskedNode();
    if (status.getLeaderSilentSeconds() > 0) {
      add(
          ProblemKind.NOT_IN_SYNC,
          "node " + node,
          node
              + " has not been in sync with a leader for "
              + status.getLeaderSilentSeconds()
              + " s, and "
              + status.getExpiredZones()
              + " of its zones have expired. Queries for expired zones get SERVFAIL; the"
              + " other zones are served until their SOA EXPIRE time has passed");
    }
    if (context.state().upgradeNeeded()) {
      add(
          ProblemKind.UPGRADE_NEEDED,
          "node " + node,
          node
              + " has stopped replicating, because the log contains an entry"
              + " from a newer version of SwarmDNS; upgrade this node");
    }
    if (health instanceof LogHealth.Removed) {
      add(
          ProblemKind.REMOVED,
          "node " + node,
          node + " was removed from the cluster; stop the node, or join it again with a new token");
    }
  }

  /// Adds the warnings that live nodes publish through gossip. Identical warnings from several
  /// nodes are merged into one.
  private void addGossipedWarnings() {
    var byText = new LinkedHashMap<String, StatusWarning>();
    for (var node : status.getNodesList()) {
      if (node.getLiveness() != Liveness.SILENT) {
        for (var warning : node.getMetadata().getTroublesList()) {
          byText.merge(
              warning.getText(),
              ProblemList.warning(node.getMetadata().getName(), warning),
              (one, other) ->
                  one.toBuilder()
                      .mergeFrom(other)
                      .setSinceMillis(Math.min(one.getSinceMillis(), other.getSinceMillis()))
                      .build());
        }
      }
    }
    warnings.addAll(byText.values());
  }

  static StatusWarning ofNode(ProblemKind kind, String node, long sinceMillis, String text) {
    return StatusWarning.newBuilder()
        .setCode(kind.code())
        .addNodes(node)
        .setSinceMillis(sinceMillis)
        .setText(text)
        .build();
  }

  static String sentence(StatusWarning warning) {
    return warning.getNodesCount() == 0
        ? warning.getText()
        : "at %s since %s: %s"
            .formatted(
                String.join(", ", warning.getNodesList()),
                Instant.ofEpochMilli(warning.getSinceMillis()).truncatedTo(ChronoUnit.SECONDS),
                warning.getText());
  }

  /// Warns if live nodes use different geolocation databases. A node that has no database warns by
  /// itself, because only that node knows whether its zones need one.
  static Optional<String> ofGeoDatabases(SwarmStatus status) {
    var nodesByDatabase =
        status.getNodesList().stream()
            .filter(node -> node.getLiveness() != Liveness.SILENT)
            .map(NodeStatus::getMetadata)
            .filter(node -> !node.getGeoDatabase().isEmpty())
            .collect(
                Collectors.groupingBy(
                    NodeMetadata::getGeoDatabase,
                    TreeMap::new,
                    Collectors.mapping(NodeMetadata::getName, Collectors.joining(", "))));
    if (nodesByDatabase.size() < 2) {
      return Optional.empty();
    }
    return Optional.of(
        "the nodes use different geolocation databases, so they may steer a client differently: "
            + nodesByDatabase.entrySet().stream()
                .map(entry -> entry.getKey() + " on " + entry.getValue())
                .collect(Collectors.joining("; "))
            + ". Install the same file for geo.database on all nodes");
  }

  private void checkAdministrators() {
    settings
        .administratorExpiries()
        .forEach((name, end) -> {
          if (!isStandalone && end.isBefore(now.plus(ADMINISTRATOR_EXPIRY_NOTICE))) {
            add(
                ProblemKind.ADMINISTRATOR_EXPIRY,
                "administrator " + name,
                "the certificate of administrator "
                    + name
                    + (end.isBefore(now) ? " expired on " : " expires on ")
                    + LocalDate.ofInstant(end, ZoneOffset.UTC)
                    + "; create a new administrator with swarmctl admin"
                    + " create, then run swarmctl admin revoke "
                    + name);
          }
        });
  }

  /// A standalone node presents no certificates, and `swarmdnsd init` renews its issuer.
  private void checkIssuer() {
    if (isStandalone) {
      return;
    }
    var rootExpiry = context.rootCertificate().getNotAfter().toInstant();
    if (rootExpiry.isBefore(now.plus(ROOT_EXPIRY_NOTICE))) {
      add(
          ProblemKind.ROOT_EXPIRY,
          "the cluster's root certificate ends on %s, and no certificate can outlast it; restore a backup into a new cluster with swarmdnsd restore, and join the nodes to that cluster"
              .formatted(LocalDate.ofInstant(rootExpiry, ZoneOffset.UTC)));
    }
    var issuerExpiry = IssuerHandler.expiry(context);
    var date = LocalDate.ofInstant(issuerExpiry, ZoneOffset.UTC);
    if (!issuerExpiry.isBefore(rootExpiry)) {
      return; // A replacement would end at the same time.
    }
    if (!Certificates.isValidAt(IssuerHandler.effective(context), now)) {
      add(
          ProblemKind.ISSUER_EXPIRY,
          "the cluster's issuing certificate, which ends on %s, is not valid now; check the clock, run swarmdnsd renew-issuer on each primary node, and then run swarmctl issuer replace. Both commands require the root key"
              .formatted(date));
    } else if (issuerExpiry.isBefore(now.plus(ISSUER_EXPIRY_NOTICE))) {
      add(
          ProblemKind.ISSUER_EXPIRY,
          "the cluster's issuing certificate expires on %s, after which the nodes can no longer authenticate each other; replace it with swarmctl issuer replace, which requires the root key"
              .formatted(date));
    }
  }

  private void checkNodes() {
    for (var node : status.getNodesList()) {
      var name = node.getMetadata().getName();
      boolean isAlive = node.getLiveness() != Liveness.SILENT;
      var metadata = node.getMetadata();
      if (!isAlive) {
        add(
            ProblemKind.NODE_UNREACHABLE,
            "node " + name,
            name + " is unreachable: " + unreachableAdvice(name));
      }
      if (metadata.getDiskFull()
          && isAlive
          // Older versions do not publish warnings through gossip.
          && metadata.getTroublesCount() == 0) {
        add(
            ProblemKind.DISK_FULL,
            "node " + name,
            "the disk of "
                + name
                + " is full, so the node cannot accept changes; free disk space on that node");
      }
      if (metadata.getNoBackupRoom() && isAlive) {
        add(
            ProblemKind.BACKUP_SPACE,
            "node " + name,
            name
                + " has no space for more backups; free disk space on"
                + " that node, or increase its backup.quota");
      }
      long lag = status.getCommittedIndex() - node.getAppliedIndex();
      if (isAlive
          && metadata.getPhase() == Phase.INITIALIZE
          && lag > 0
          && metadata.getTroublesList().stream()
              .noneMatch(own -> own.getCode().equals(ProblemKind.ENTRY_FAILED.code()))) {
        add(
            ProblemKind.CATCHING_UP,
            "node " + name,
            name
                + " is catching up, and relays queries to other nodes in the"
                + " meantime. If its LAG does not decrease, check the node's log"
                + " and disk, and that the leader can reach its port "
                + metadata.getLogPort());
      }
      if (node.getDigestDiffers()) {
        add(
            ProblemKind.DIVERGED,
            "node " + name,
            "the zone data on "
                + name
                + " differs from that on "
                + status.getAskedNode()
                + "; the node that differs from the leader will fetch its zones again automatically");
      }
    }
  }

  /// Returns advice for an unreachable node. The advice does not suggest removing that node if this
  /// node might itself be cut off, which is assumed if no leader is reachable, or if this node is a
  /// follower and at least half of the nodes are unreachable.
  private String unreachableAdvice(String name) {
    if (clocks.skewedNodes().containsKey(name)) {
      return "correct that node's clock";
    }
    long silent =
        status.getNodesList().stream()
            .filter(node -> node.getLiveness() == Liveness.SILENT)
            .count();
    var leader = status.getLeader();
    boolean mayBeCutOff =
        leader.isEmpty()
            || leader.equals(name)
            || !leader.equals(status.getAskedNode()) && 2 * silent >= status.getNodesCount();
    return mayBeCutOff
        ? "start the node, or repair the network between it and " + status.getAskedNode()
        : "start the node or repair the network; if the node is"
            + " permanently lost, run swarmctl node remove "
            + name;
  }

  private void checkVoters(List<GroupQuorum> quorums) {
    var voters = voters();
    // Skip these checks if the log is not running, because the voters are then unknown, or if disk
    // space is low, because no node can then be added.
    if (voters.isEmpty() || !health.isRunning() || health instanceof LogHealth.DiskShortage) {
      return;
    }
    int wanted = status.getWantedVoters();
    if (voters.size() < wanted) {
      add(
          ProblemKind.FEW_VOTERS,
          "the cluster has only "
              + voters.size()
              + " of the desired "
              + wanted
              + " voters; add primary nodes or witnesses (swarmctl token create)");
    }
    if (voters.size() % 2 == 0) {
      add(
          ProblemKind.EVEN_VOTERS,
          "the cluster has "
              + voters.size()
              + " voters, and an even number tolerates no more failures than "
              + (voters.size() - 1)
              + "; add a primary node or a witness");
    }
    if (wanted > Settings.EMPTY.wantedVoters() && voters.size() >= wanted) {
      VoterWarnings.ofSmallGroups(GroupRoster.tooSmallFor(settings, wanted), wanted)
          .ifPresent(text -> add(ProblemKind.SMALL_GROUPS, text));
    }
    checkRegions(voters, quorums);
  }

  private void checkVoteHandover(List<GroupQuorum> quorums) {
    Stream.concat(
            voters().stream().map(node -> node.getMetadata().getName()),
            quorums.stream().flatMap(quorum -> quorum.possibleVoters().stream()))
        .distinct()
        .filter(name ->
            settings.nodes().getOrDefault(name, EnrolledNode.getDefaultInstance()).getNonVoting())
        .forEach(name ->
            add(
                ProblemKind.VOTE_HANDOVER,
                "node " + name,
                "node " + name + " is still handing over its votes; wait before you scale down"));
  }

  private void checkRegions(List<NodeStatus> voters, List<GroupQuorum> quorums) {
    var regions =
        voters.stream().map(node -> node.getMetadata().getRegion()).collect(Collectors.toSet());
    if (voters.size() > 1 && regions.size() == 1) {
      add(
          ProblemKind.ONE_REGION,
          "all voters are in one region ("
              + regions.iterator().next()
              + "), so no changes are possible if that region fails; add a"
              + " primary node or a witness in another region");
      return;
    }
    var byGroup = new TreeMap<Integer, List<String>>();
    byGroup.put(0, voters.stream().map(node -> node.getMetadata().getName()).toList());
    quorums.forEach(quorum -> byGroup.put(quorum.group(), quorum.voters()));
    addAll(ProblemKind.REGION_MAJORITY, VoterWarnings.ofRegions(status, byGroup));
  }
}
