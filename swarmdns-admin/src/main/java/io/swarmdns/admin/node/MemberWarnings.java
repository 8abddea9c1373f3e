package io.swarmdns.admin.node;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.ProblemMessages;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.peer.identity.ClockSkew;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.NodeStatus.Liveness;
import io.swarmdns.proto.Phase;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.system.ShellCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Finds the problems of the cluster's nodes, as this node sees them.
record MemberWarnings(AdminContext context, SwarmStatus status, ClockSkew clocks) {
  Optional<Problem> ofClocks() {
    var skewed = String.join(", ", new TreeSet<>(clocks.skewedNodes().keySet()));
    return clocks
        .warning()
        .map(text -> new Problem(ProblemKind.CLOCK_SKEW, text).about("node " + skewed));
  }

  /// Returns the problems that live nodes report about themselves.
  List<Problem> gossiped() {
    return ProblemMessages.fromGossip(liveNodes(status));
  }

  private static List<NodeMetadata> liveNodes(SwarmStatus status) {
    return status.getNodesList().stream()
        .filter(node -> node.getLiveness() != Liveness.SILENT)
        .map(NodeStatus::getMetadata)
        .toList();
  }

  Optional<Problem> ofLeader() {
    if (!status.getLeader().isEmpty()) {
      return Optional.empty();
    }
    var message =
        status.getAskedNode()
            + " knows of no leader, so it cannot accept changes; it still answers queries";
    return Optional.of(new Problem(ProblemKind.NO_LEADER, message, Remedy.of(leaderAdvice())));
  }

  private String leaderAdvice() {
    if (status.getNodesList().stream()
        .flatMap(node -> ProblemMessages.fromGossip(node.getMetadata()).stream())
        .anyMatch(own -> own.is(ProblemKind.ENTRY_FAILED) && own.subject().equals("group 0"))) {
      return "See the warning about a software defect";
    }
    if (!context.log().status().health().isRunning()) {
      return "The replicated log is not running on this node";
    }
    var ports =
        status.getNodesList().stream()
            .map(node -> node.getMetadata().getLogPort())
            .filter(port -> port > 0)
            .distinct()
            .map(String::valueOf)
            .toList();
    var voters = VoterWarnings.voters(status).stream().map(NodeMetadata::getName).toList();
    return "A majority of the voters"
        + (voters.isEmpty() ? "" : " (" + String.join(", ", voters) + ")")
        + " must be running and able to reach each other"
        + (ports.isEmpty() ? "" : " on TCP port " + String.join(", ", ports))
        + ": start the stopped voters, or repair the network. This node may be cut off from a"
        + " working cluster, with an outdated copy, so run swarmctl status on the other nodes."
        + " Only if none has a leader and the voters are permanently lost, see swarmdnsd recover --help";
  }

  List<Problem> ofLocalNode() {
    var warnings = new ArrayList<Problem>();
    var node = status.getAskedNode();
    if (status.getLeaderSilentSeconds() > 0) {
      warnings.add(
          ofNode(
              node,
              ProblemKind.NOT_IN_SYNC,
              ("%s has not been in sync with a leader for %s s, and %s of its zones have expired."
                      + " Queries for expired zones get SERVFAIL; the other zones are served until their SOA EXPIRE time has passed")
                  .formatted(node, status.getLeaderSilentSeconds(), status.getExpiredZones()),
              Remedy.of(ProblemKind.NOT_IN_SYNC.remedy())));
    }
    if (context.state().upgradeNeeded()) {
      warnings.add(
          ofNode(
              node,
              ProblemKind.UPGRADE_NEEDED,
              node
                  + " has stopped replicating, because the log contains an entry from a newer version of SwarmDNS",
              Remedy.of("Upgrade this node")));
    }
    if (context.log().status().health() instanceof LogHealth.Removed) {
      warnings.add(
          ofNode(
              node,
              ProblemKind.REMOVED,
              node + " was removed from the cluster",
              Remedy.of("Stop the node, or join it again with a new token")));
    }
    return warnings;
  }

  List<Problem> ofAllNodes() {
    var warnings = new ArrayList<Problem>();
    for (var node : status.getNodesList()) {
      var name = node.getMetadata().getName();
      if (node.getLiveness() == Liveness.SILENT) {
        warnings.add(
            ofNode(
                name,
                ProblemKind.NODE_UNREACHABLE,
                name + " is unreachable",
                unreachableRemedy(name)));
      } else {
        warnings.addAll(ofLiveNode(node));
      }
      if (node.getDigestDiffers()) {
        warnings.add(
            ofNode(
                name,
                ProblemKind.DIVERGED,
                "the zone data on %s differs from that on %s"
                    .formatted(name, status.getAskedNode()),
                Remedy.of(
                    "The node that differs from the leader will fetch its zones again automatically")));
      }
    }
    return warnings;
  }

  Optional<Problem> ofSockets() {
    var settings = context.clusterSettings();
    boolean hasOtherRoles =
        settings.nodes().values().stream().anyMatch(node -> node.getRole() != Role.PRIMARY);
    if (settings.isGuarded() || !hasOtherRoles) {
      return Optional.empty();
    }
    var message =
        "the admin sockets of witnesses and backup nodes give owner access to the cluster";
    return Optional.of(new Problem(ProblemKind.OPEN_SOCKETS, message));
  }

  /// Names the nodes that keep the cluster at the floor.
  Optional<Problem> ofFeatureLevel() {
    var delaying =
        status.getNodesList().stream()
            .filter(node ->
                node.getLiveness() == Liveness.SILENT
                    || node.getMetadata().getFeatureLevel() < FeatureLevel.CURRENT)
            .map(node -> node.getMetadata().getName())
            .toList();
    if (status.getFeatureLevel() != FeatureLevel.FLOOR || delaying.isEmpty()) {
      return Optional.empty();
    }
    var message =
        "the cluster stays at feature level %d until these nodes run the current version: %s"
            .formatted(FeatureLevel.FLOOR, String.join(", ", delaying));
    return Optional.of(new Problem(ProblemKind.UPGRADE_PENDING, message));
  }

  private List<Problem> ofLiveNode(NodeStatus node) {
    var warnings = new ArrayList<Problem>();
    var metadata = node.getMetadata();
    var name = metadata.getName();
    if (metadata.getFeatureLevel() < FeatureLevel.FLOOR) {
      warnings.add(
          ofNode(
              name,
              ProblemKind.UPGRADE_NEEDED,
              "%s runs version %s, which cannot work together with the version of %s"
                  .formatted(name, metadata.getVersion(), status.getAskedNode()),
              Remedy.of("Stop ", name, ", and upgrade it")));
    }
    if (metadata.getNoBackupRoom()) {
      warnings.add(
          ofNode(
              name,
              ProblemKind.BACKUP_SPACE,
              name + " has no space for more backups",
              Remedy.of("Free disk space on that node, or increase its backup.quota")));
    }
    if (metadata.getPhase() == Phase.INITIALIZE
        && node.getAppliedIndex() < status.getCommittedIndex()
        && !ProblemMessages.isGossiped(ProblemKind.ENTRY_FAILED, metadata)) {
      warnings.add(
          ofNode(
              name,
              ProblemKind.CATCHING_UP,
              name + " is catching up, and relays queries to other nodes in the meantime",
              Remedy.of(
                  "If its LAG does not decrease, check the node's log and disk, and that the leader can reach its port ",
                  metadata.getLogPort())));
    }
    return warnings;
  }

  /// Returns the remedy for an unreachable node. It does not suggest removing that node if this
  /// node might itself be cut off, which is assumed if no leader is reachable, or if this node is a
  /// follower and at least half of the nodes are unreachable.
  private Remedy unreachableRemedy(String name) {
    if (clocks.skewedNodes().containsKey(name)) {
      return Remedy.of("Correct that node's clock");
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
        ? Remedy.of("Start the node, or repair the network between it and ", status.getAskedNode())
        : Remedy.of(
            "Start the node or repair the network; if the node is permanently lost, run ",
            ShellCommand.of("swarmctl node remove", name));
  }

  /// Warns if live nodes use different geolocation databases. A node that has no database warns by
  /// itself, because only that node knows whether its zones need one.
  static Optional<Problem> ofGeoDatabases(SwarmStatus status) {
    var nodesByDatabase =
        liveNodes(status).stream()
            .filter(node -> !node.getGeoDatabase().isEmpty())
            .collect(
                Collectors.groupingBy(
                    NodeMetadata::getGeoDatabase,
                    TreeMap::new,
                    Collectors.mapping(NodeMetadata::getName, Collectors.joining(", "))));
    if (nodesByDatabase.size() < 2) {
      return Optional.empty();
    }
    var databases =
        nodesByDatabase.entrySet().stream()
            .map(entry -> entry.getKey() + " on " + entry.getValue())
            .collect(Collectors.joining("; "));
    return Optional.of(
        new Problem(
            ProblemKind.GEO_DATABASES,
            "the nodes use different geolocation databases, so they may steer a client differently: "
                + databases,
            Remedy.of("Install the same file for geo.database on all nodes")));
  }

  private static Problem ofNode(String name, ProblemKind kind, String message, Remedy remedy) {
    return new Problem(kind, message, remedy).about("node " + name);
  }
}
