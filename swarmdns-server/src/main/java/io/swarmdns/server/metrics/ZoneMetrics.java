package io.swarmdns.server.metrics;

import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.zone.answer.ZoneClass;
import io.swarmdns.zone.memory.Region;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/// The metrics of the number and size of the zones, and of their DNSSEC signatures.
///
/// @param signatureSeconds the time until the first signature expires; empty if this node signs no
///   zone
/// @param dsMismatches the number of zones whose DS records match no key; empty before the node has
///   started
/// @param aliasFailures the number of failing ALIAS records in the groups that this node leads
/// @param hsmAvailable whether this node can use its HSM; empty if it has none
public record ZoneMetrics(
    Supplier<ZoneSummary> summary,
    Supplier<OptionalLong> signatureSeconds,
    Supplier<Optional<Long>> dsMismatches,
    IntSupplier aliasFailures,
    Supplier<Optional<Boolean>> hsmAvailable)
    implements MetricSource {
  @Override
  public void collect(MetricSamples samples) {
    var now = summary.get();
    samples.add(Metric.ZONES, now.unsigned(), EngineMetrics.label(ZoneClass.UNSIGNED));
    samples.add(Metric.ZONES, now.signed(), EngineMetrics.label(ZoneClass.SIGNED));
    samples.add(Metric.ZONES_FAILED, now.failed());
    samples.add(Metric.RECORDS, now.records());
    samples.add(Metric.OFF_HEAP, Region.bytesInUse());
    now.serials()
        .forEach((zone, serial) -> samples.add(Metric.ZONE_SERIAL, serial, zone.toString()));
    signatureSeconds.get().ifPresent(seconds -> samples.add(Metric.SIGNATURES_VALID, seconds));
    dsMismatches.get().ifPresent(zones -> samples.add(Metric.DS_MISMATCHES, zones));
    samples.add(Metric.ALIAS_FAILURES, aliasFailures.getAsInt());
    hsmAvailable.get().ifPresent(works -> samples.add(Metric.SIGNING_DEVICE, works ? 1 : 0));
  }
}
