package io.swarmdns.server.metrics;

import io.swarmdns.authority.xfrin.RefreshResult;
import io.swarmdns.authority.xfrin.UnconfirmedZone;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// The metrics of the zones that this node refreshes from primary servers.
///
/// @param refreshes the number of SOA refreshes, by result
/// @param unconfirmed the zones whose last refresh has failed
public record RefreshMetrics(
    Supplier<Map<RefreshResult, Long>> refreshes,
    Supplier<List<UnconfirmedZone>> unconfirmed,
    InstantSource clock)
    implements MetricSource {
  @Override
  public void collect(MetricSamples samples) {
    var counts = refreshes.get();
    for (var result : RefreshResult.values()) {
      samples.add(Metric.ZONE_REFRESHES, counts.getOrDefault(result, 0L), result.label());
    }
    var zones = unconfirmed.get();
    samples.add(Metric.ZONES_UNCONFIRMED, zones.size());
    zones.stream()
        .flatMap(zone -> zone.expiry().stream())
        .min(Comparator.naturalOrder())
        .map(end -> Duration.between(clock.instant(), end))
        .ifPresent(left -> samples.add(Metric.ZONE_EXPIRY, left.toSeconds(), "primary"));
  }
}
