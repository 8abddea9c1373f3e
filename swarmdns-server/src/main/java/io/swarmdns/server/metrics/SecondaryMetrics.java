package io.swarmdns.server.metrics;

import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import java.util.function.Supplier;

/// The metrics of the secondary servers that this node notifies.

public record SecondaryMetrics(Supplier<SecondarySummary> secondaries) implements MetricSource {
  @Override
  public void collect(MetricSamples samples) {
    var now = secondaries.get();
    samples.add(Metric.SECONDARIES_BEHIND, now.behind());
    samples.add(Metric.SECONDARY_ZONES_BEHIND, now.zonesBehind());
    samples.add(Metric.SECONDARY_ZONES_AHEAD, now.zonesAhead());
    samples.add(Metric.NOTIFIES, now.notified() - now.failed(), "answered");
    samples.add(Metric.NOTIFIES, now.failed(), "failed");
  }
}
