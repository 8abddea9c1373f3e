package io.swarmdns.server.observe;

import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import java.util.Optional;
import java.util.function.Supplier;

/// Shows how far secondaries are; nothing on a node that has no log.
///
/// @param summary how it is now
public record SecondaryMetrics(Supplier<Optional<SecondarySummary>> summary)
    implements MetricSource {
  @Override
  public void collect(MetricSamples samples) {
    summary
        .get()
        .ifPresent(now -> {
          samples.add(Metric.SECONDARIES_BEHIND, now.behind());
          samples.add(Metric.SECONDARY_ZONES_BEHIND, now.zonesBehind());
          samples.add(Metric.NOTIFIES, now.notified() - now.failed(), "answered");
          samples.add(Metric.NOTIFIES, now.failed(), "failed");
        });
  }
}
