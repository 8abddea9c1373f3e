package io.swarmdns.server.metrics;

import io.swarmdns.authority.xfrin.RefreshResult;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// The metrics of zone transfers. A node without a replicated log does not export these metrics.
///
/// @param secondaries the state of the secondary servers that this node notifies
/// @param refreshes the number of SOA refreshes from primary servers, by result
public record TransferMetrics(
    Supplier<Optional<SecondarySummary>> secondaries,
    Supplier<Optional<Map<RefreshResult, Long>>> refreshes)
    implements MetricSource {
  @Override
  public void collect(MetricSamples samples) {
    secondaries.get().ifPresent(now -> collect(samples, now));
    refreshes.get().ifPresent(counts -> collect(samples, counts));
  }

  private static void collect(MetricSamples samples, SecondarySummary now) {
    samples.add(Metric.SECONDARIES_BEHIND, now.behind());
    samples.add(Metric.SECONDARY_ZONES_BEHIND, now.zonesBehind());
    samples.add(Metric.SECONDARY_ZONES_AHEAD, now.zonesAhead());
    samples.add(Metric.NOTIFIES, now.notified() - now.failed(), "answered");
    samples.add(Metric.NOTIFIES, now.failed(), "failed");
  }

  private static void collect(MetricSamples samples, Map<RefreshResult, Long> counts) {
    for (var result : RefreshResult.values()) {
      samples.add(Metric.ZONE_REFRESHES, counts.getOrDefault(result, 0L), result.label());
    }
  }
}
