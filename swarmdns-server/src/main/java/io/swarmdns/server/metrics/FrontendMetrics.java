package io.swarmdns.server.metrics;

import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.transport.core.FrontendCounters;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.zone.answer.Batch.Transport;
import java.util.Collection;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// Exports the socket and connection counters of the event loops as metrics.
///
/// @param counters supplies the counters of all event loops; must return the same instances each
///   time
public record FrontendMetrics(Supplier<? extends Collection<FrontendCounters>> counters)
    implements MetricSource {

  @Override
  public void collect(MetricSamples samples) {
    for (var counter : Counter.values()) {
      samples.add(Metric.FRONTEND, sum(each -> each.value(counter)), counter.label());
    }
    EngineMetrics.addLatency(
        samples,
        Metric.CLIENT_WAIT,
        Transport.UDP,
        bucket -> sum(each -> each.waits(bucket)),
        sum(FrontendCounters::waitNanos));
  }

  /// Returns the sum of one counter over all event loops.
  public long sum(ToLongFunction<FrontendCounters> counter) {
    return counters.get().stream().mapToLong(counter).sum();
  }
}
