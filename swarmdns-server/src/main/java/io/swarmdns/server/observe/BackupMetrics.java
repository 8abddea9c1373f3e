package io.swarmdns.server.observe;

import io.swarmdns.cluster.status.BackupSummary;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import java.util.Optional;
import java.util.function.Supplier;

/// Shows how backups are; nothing on a node that is alone.
///
/// @param summary how they are now
public record BackupMetrics(Supplier<Optional<BackupSummary>> summary) implements MetricSource {
  @Override
  public void collect(MetricSamples samples) {
    summary.get().ifPresent(now -> collect(samples, now));
  }

  private static void collect(MetricSamples samples, BackupSummary now) {
    now.spreads().forEach((spread, count) -> samples.add(Metric.BACKUP_GROUPS, count, spread));
    now.durableAgeSeconds().ifPresent(age -> samples.add(Metric.BACKUP_DURABLE_AGE, age));
    samples.add(Metric.BACKUP_RECIPIENTS, now.recipients());
    samples.add(Metric.BACKUP_FAILING, now.failing());
    samples.add(Metric.BACKUP_MISSING, now.missingObjects());
    now.scrubAgeSeconds().ifPresent(age -> samples.add(Metric.BACKUP_SCRUB_AGE, age));
    now.drillAgeSeconds().ifPresent(age -> samples.add(Metric.BACKUP_DRILL_AGE, age));
  }
}
