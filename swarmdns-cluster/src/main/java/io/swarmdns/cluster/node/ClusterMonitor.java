package io.swarmdns.cluster.node;

import io.swarmdns.authority.edit.StallDetector;
import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.ChangeSources;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.cluster.clock.ClockSkewMonitor;
import io.swarmdns.cluster.status.ClusterSummary;
import io.swarmdns.cluster.status.EarlyWarnings;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.raft.log.WriteDelay;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Collects this node's view of the cluster, for problems and metrics. Thread-safe.
public record ClusterMonitor(ClusterContext context, ClockSkewMonitor clocks) {
  public EarlyWarnings earlyWarnings() {
    var now = Instant.now();
    var certificates = new TreeMap<String, Duration>();
    certificateExpiries().forEach((use, end) -> certificates.put(use, Duration.between(now, end)));
    return new EarlyWarnings(certificates, expiryWithoutLeader(), stalledEditors(), redundancy());
  }

  private Optional<EarlyWarnings.Cluster> redundancy() {
    if (context.options().isStandalone()) {
      return Optional.empty();
    }
    var settings = context.state().settings();
    var heard =
        settings.nodes().keySet().stream()
            .sorted()
            .limit(ClusterSummary.NODES_MAX)
            .collect(Collectors.toMap(node -> node, context.peers()::isAlive));
    return Optional.of(
        new EarlyWarnings.Cluster(
            heard, clocks.last().offsets(), settings.wantedVoters(), leaderless(settings)));
  }

  private List<EarlyWarnings.LeaderlessGroup> leaderless(Settings settings) {
    var groups = new ArrayList<EarlyWarnings.LeaderlessGroup>();
    var log = context.log().status();
    if (!log.hasLeaderContact()) {
      groups.add(
          new EarlyWarnings.LeaderlessGroup(
              0,
              String.join(",", PeerIds.voters(log)),
              Integer.toString(context.options().logPort(0))));
    }
    for (var quorum : GroupQuorum.all(settings, context.peers()::holder)) {
      if (quorum.isLeaderless()) {
        groups.add(
            new EarlyWarnings.LeaderlessGroup(
                quorum.group(), String.join(",", quorum.voters()), quorum.ports()));
      }
    }
    return groups;
  }

  /// Returns the number of placement groups in which this node's editor makes no progress.
  private int stalledEditors() {
    return (int) localGroups().filter(group -> group.editorStalled().getAsBoolean()).count();
  }

  /// Returns the reasons why changes of a group are delayed on this node.
  public static List<Problem> delays(GroupContext group) {
    var warnings = new ArrayList<Problem>();
    var subject = "group " + group.number();
    group.log().writeDelays().stream().sorted().forEach(delay -> warnings.add(warning(delay)));
    if (group.editorStalled().getAsBoolean()) {
      var text =
          "the editor of placement %s has made no progress for more than %d s"
              .formatted(subject, StallDetector.STALL_AFTER.toSeconds());
      warnings.add(new Problem(ProblemKind.EDITOR_STALLED, text).about(subject));
    }
    if (group.cannotForward().getAsBoolean()) {
      var leader = group.reachableLeader().map(name -> " (" + name + ")").orElse("");
      warnings.add(
          new Problem(
              ProblemKind.LEADER_LINK,
              "changes cannot be forwarded to the leader" + leader + " of placement " + subject));
    }
    return warnings;
  }

  private static Problem warning(WriteDelay delay) {
    return switch (delay) {
      case SLOW_DISK -> new Problem(ProblemKind.SLOW_DISK, "the disk hangs or is very slow");
      case NO_COMMITS -> new Problem(ProblemKind.NO_COMMITS, "the leader cannot commit changes");
    };
  }

  /// Returns whether the current version of a local zone was transferred from a primary server.
  public boolean wasTransferred(ZoneId zone) {
    return context
        .groups()
        .apply(context.state().settings().placedZone(zone).getGroup())
        .flatMap(group -> group.state().lastChange(zone))
        .filter(change -> ChangeSources.of(change) == Source.PRIMARY_SERVER)
        .isPresent();
  }

  public Stream<GroupContext> localGroups() {
    return Stream.concat(Stream.of(0), context.state().settings().groups().keySet().stream())
        .flatMap(number -> context.groups().apply(number).stream());
  }

  /// Returns the expiry times of the cluster's certificates, by purpose. The result is empty on a
  /// standalone node, which presents no certificates, and on a node with a wrong clock.
  public Map<String, Instant> certificateExpiries() {
    var ends = new TreeMap<String, Instant>();
    if (!context.options().isStandalone()
        && !clocks.last().skewedNodes().containsKey(context.name())) {
      var identity = context.trust().identity();
      ends.put("node", identity.certificate().getNotAfter().toInstant());
      ends.put("issuer", identity.chain().get(1).getNotAfter().toInstant());
      ends.put("root", identity.root().getNotAfter().toInstant());
      context.state().settings().administratorExpiries().values().stream()
          .min(Comparator.naturalOrder())
          .ifPresent(end -> ends.put("administrator", end));
    }
    return ends;
  }

  /// Returns the time until the first zone expires in any local group that has no contact with a
  /// leader.
  private Optional<Duration> expiryWithoutLeader() {
    return localGroups()
        .map(GroupContext::store)
        .filter(store -> store.silentSeconds() > 0)
        .flatMap(store ->
            store.current().zones().stream()
                .filter(zone -> zone.silentSeconds() != 0) // not confirmed at a primary server
                .map(zone ->
                    Duration.ofSeconds(zone.current().expireSeconds() - store.silentSeconds())))
        .min(Comparator.naturalOrder());
  }
}
