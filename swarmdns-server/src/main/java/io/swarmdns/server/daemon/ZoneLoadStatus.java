package io.swarmdns.server.daemon;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.server.status.ClusterReadiness;
import io.swarmdns.server.status.NodeStatus;
import io.swarmdns.server.warning.NodeWarnings;
import io.swarmdns.server.zones.LoadReport;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import java.util.List;
import java.util.Optional;

/// The result of the last load of the zone files, for metrics and health checks. Thread-safe.
final class ZoneLoadStatus {
  private final ZoneStore store;
  private final ServedZones served;
  private volatile int failedCount;
  private volatile List<NodeStatus.FailedZone> failed = List.of();

  ZoneLoadStatus(ZoneStore store, ServedZones served) {
    this.served = served;
    this.store = store;
  }

  void update(LoadReport report) {
    failed =
        report.failures().stream()
            .limit(NodeStatus.FAILED_MAX)
            .map(f -> new NodeStatus.FailedZone(f.zone().toString(), f.cause().toString()))
            .toList();
    failedCount = report.failed();
  }

  /// Returns the number of zones with a rejected zone file.
  int failed() {
    return failedCount;
  }

  /// Private zones are counted but not listed, because `/ready` has no authentication.
  NodeStatus status(
      NodeStateTracker tracker, Optional<ClusterReadiness> cluster, boolean lagsWithoutLeader) {
    var listed =
        failed.stream().filter(each -> !served.isPrivate(ZoneId.parse(each.zone()))).toList();
    return new NodeStatus(
        tracker.state(),
        tracker.isServing(served.freshness(), lagsWithoutLeader),
        store.current().size(),
        failedCount,
        listed,
        cluster);
  }

  Optional<Problem> warning() {
    return NodeWarnings.ofFiles(failedCount, failed);
  }
}
