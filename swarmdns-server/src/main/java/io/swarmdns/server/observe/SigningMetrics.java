package io.swarmdns.server.observe;

import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/// Shows for how long signed zones stay valid; nothing on a node that keeps none signed.
///
/// @param secondsValid until the first signature ends
/// @param hsm whether this node can use its device for keys; empty: it has none
public record SigningMetrics(Supplier<OptionalLong> secondsValid, Supplier<Optional<Boolean>> hsm)
    implements MetricSource {
  @Override
  public void collect(MetricSamples samples) {
    secondsValid.get().ifPresent(seconds -> samples.add(Metric.SIGNATURES_VALID, seconds));
    hsm.get().ifPresent(works -> samples.add(Metric.SIGNING_DEVICE, works ? 1 : 0));
  }
}
