package io.swarmdns.server.metrics;

import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The metrics of DNSSEC signing.
///
/// @param signatureSeconds the time until the first signature expires; empty if this node signs no
///   zone
/// @param dsMismatches the number of zones whose DS records match no key
/// @param hsmAvailable whether this node can use its HSM; empty if it has none

public record SigningMetrics(
    Supplier<OptionalLong> signatureSeconds,
    LongSupplier dsMismatches,
    Supplier<Optional<Boolean>> hsmAvailable)
    implements MetricSource {
  @Override
  public void collect(MetricSamples samples) {
    signatureSeconds.get().ifPresent(seconds -> samples.add(Metric.SIGNATURES_VALID, seconds));
    samples.add(Metric.DS_MISMATCHES, dsMismatches.getAsLong());
    hsmAvailable.get().ifPresent(works -> samples.add(Metric.SIGNING_DEVICE, works ? 1 : 0));
  }
}
