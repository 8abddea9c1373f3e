package io.swarmdns.server.observe;

import io.swarmdns.authority.xfrin.RefreshResult;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Shows what comes of asking primaries; nothing on a node that has no log.
public record ZoneRefreshMetrics(Supplier<Optional<Map<RefreshResult, Long>>> counts)
    implements MetricSource {
  @Override
  public void collect(MetricSamples samples) {
    counts
        .get()
        .ifPresent(now -> {
          for (var outcome : RefreshResult.values()) {
            samples.add(Metric.ZONE_REFRESHES, now.getOrDefault(outcome, 0L), outcome.label());
          }
        });
  }
}
