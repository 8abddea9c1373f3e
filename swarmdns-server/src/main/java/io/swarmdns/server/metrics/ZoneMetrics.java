package io.swarmdns.server.metrics;

import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.zone.answer.ZoneClass;
import io.swarmdns.zone.memory.Region;
import java.util.function.Supplier;

/// The metrics of the number and size of the zones.
public record ZoneMetrics(Supplier<ZoneSummary> summary) implements MetricSource {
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
  }
}
