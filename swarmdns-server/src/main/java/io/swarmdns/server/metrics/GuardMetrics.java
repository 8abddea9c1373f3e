package io.swarmdns.server.metrics;

import io.swarmdns.authority.guard.GuardWarnings;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import java.time.InstantSource;
import java.util.function.Supplier;

/// The metrics of the change guards.
public record GuardMetrics(Supplier<Settings> settings, InstantSource clock)
    implements MetricSource {
  @Override
  public void collect(MetricSamples samples) {
    var warnings = new GuardWarnings(settings.get(), clock.millis());
    samples.add(Metric.GUARD_REFUSALS, warnings.refusals().count());
    samples.add(Metric.TRANSFERS_HELD, warnings.heldTransfers().count());
  }
}
