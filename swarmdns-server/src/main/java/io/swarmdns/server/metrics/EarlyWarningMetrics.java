package io.swarmdns.server.metrics;

import io.swarmdns.cluster.status.EarlyWarnings;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import java.util.function.Supplier;

/// Exports the [EarlyWarnings] as metrics, such as the time until certificates and zones expire.
public record EarlyWarningMetrics(Supplier<EarlyWarnings> snapshot) implements MetricSource {
  @Override
  public void collect(MetricSamples samples) {
    var now = snapshot.get();
    now.certificates()
        .forEach((use, left) -> samples.add(Metric.CERTIFICATE_EXPIRY, left.toSeconds(), use));
    now.expiryWithoutLeader()
        .ifPresent(left -> samples.add(Metric.ZONE_EXPIRY, left.toSeconds(), "leader"));
    samples.add(Metric.SWARM_EDITORS_STALLED, now.editorsStalled());
    now.cluster().ifPresent(cluster -> collect(samples, cluster));
  }

  private static void collect(MetricSamples samples, EarlyWarnings.Cluster cluster) {
    cluster
        .alive()
        .forEach((node, isAlive) -> samples.add(Metric.SWARM_NODE_UP, isAlive ? 1 : 0, node));
    cluster
        .clockOffsets()
        .forEach((node, ahead) -> samples.addSeconds(Metric.CLOCK_OFFSET, ahead, node));
    samples.add(Metric.SWARM_VOTERS_WANTED, cluster.votersWanted());
    samples.add(Metric.SWARM_GROUPS_WITHOUT_LEADER, cluster.groupsWithoutLeader().size());
    for (var group : cluster.groupsWithoutLeader()) {
      samples.add(
          Metric.SWARM_GROUP_LEADERLESS,
          1,
          Integer.toString(group.group()),
          group.voters(),
          group.port());
    }
  }
}
