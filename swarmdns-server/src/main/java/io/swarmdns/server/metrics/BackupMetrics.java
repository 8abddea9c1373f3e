package io.swarmdns.server.metrics;

import io.swarmdns.cluster.status.BackupSummary;
import io.swarmdns.cluster.status.JournalSummary;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import java.util.function.Supplier;

/// The metrics of backups and of their journals.
public record BackupMetrics(Supplier<BackupSummary> backups, Supplier<JournalSummary> journals)
    implements MetricSource {
  @Override
  public void collect(MetricSamples samples) {
    collect(samples, backups.get());
    collect(samples, journals.get());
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

  private static void collect(MetricSamples samples, JournalSummary now) {
    samples.add(Metric.JOURNAL_LACKING, now.lagMillis() / 1000);
    samples.add(Metric.JOURNAL_BYTES, now.bytes());
    samples.add(Metric.JOURNAL_FAILURES, now.failures());
  }
}
