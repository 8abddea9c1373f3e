package io.swarmdns.cluster.node;

import io.swarmdns.authority.live.LiveWaits;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.cluster.replica.GroupReplica;
import io.swarmdns.cluster.replica.LocalGroup;
import io.swarmdns.cluster.status.ClusterSummary;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogStatus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/// Collects the [ClusterSummary] of a running node.
record ClusterSummaryCollector(
    JoinedNode running,
    LocalGroup rootGroup,
    String name,
    ClusterFiles files,
    ClusterTrust trust,
    InstantSource clock) {
  ClusterSummary collect() {
    var group = rootGroup.group();
    var log = group.status();
    return new ClusterSummary(
        name,
        log.leader().map(PeerIds::node).orElse(""),
        rootGroup.contact().silence().toSeconds(),
        rootGroup.expiredZoneCount(),
        label(log.role()),
        log.term(),
        log.committedIndex(),
        log.appliedIndex(),
        PeerIds.voters(log),
        running.peers().alive(0).size(),
        lags(group, log),
        diverged(group),
        rootGroup.waits().map(LiveWaits::count).orElse(0),
        health(log.health()),
        log.health() instanceof LogHealth.Ok ? "" : log.health().text(),
        freeBytes(),
        Duration.between(clock.instant(), trust.identity().certificate().getNotAfter().toInstant())
            .toSeconds(),
        group
            .state()
            .settings()
            .backups()
            .backupOverdue(clock.instant())
            .map(Duration::toSeconds)
            .orElse(0L),
        running.ports().map(ClusterPorts::drops).orElse(Map.of()),
        running.ports().map(ClusterPorts::refusals).orElse(Map.of()));
  }

  private static String label(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  /// Returns the number of log entries by which each node lags behind the newest edit, according to
  /// the progress reports that this node has received.
  private static Map<String, Long> lags(GroupReplica group, LogStatus log) {
    long atLeader = log.leader().map(PeerIds::node).map(group.board()::index).orElse(-1L);
    long last = Math.max(atLeader, group.state().position().index());
    var lags = new TreeMap<String, Long>();
    for (var node : group.state().settings().nodes().keySet()) {
      if (lags.size() < ClusterSummary.NODES_MAX) {
        lags.put(node, Math.max(0, last - Math.max(-1, group.board().index(node))));
      }
    }
    return lags;
  }

  private static int diverged(GroupReplica group) {
    return (int)
        group.state().settings().nodes().keySet().stream()
            .filter(group.board()::hasDiverged)
            .count();
  }

  private static ClusterSummary.LogState health(LogHealth health) {
    return switch (health) {
      case LogHealth.Ok _ -> ClusterSummary.LogState.OK;
      case LogHealth.Repaired _ -> ClusterSummary.LogState.REPAIRED;
      case LogHealth.DiskShortage _ -> ClusterSummary.LogState.LOW;
      case LogHealth.Stopped _, LogHealth.Halted _ -> ClusterSummary.LogState.STOPPED;
      case LogHealth.Removed _ -> ClusterSummary.LogState.REMOVED;
    };
  }

  private OptionalLong freeBytes() {
    var directory = files.dataDirectory().toFile();
    return directory.exists() ? OptionalLong.of(directory.getUsableSpace()) : OptionalLong.empty();
  }
}
