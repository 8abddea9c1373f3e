package io.swarmdns.server.observe;

import io.swarmdns.cluster.status.JournalSummary;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import java.util.Optional;
import java.util.function.Supplier;

/// Shows how soon edits are saved behind the newest backups; nothing on a node that is alone.
///
/// @param summary how it is now
public record JournalMetrics(Supplier<Optional<JournalSummary>> summary) implements MetricSource {
  @Override
  public void collect(MetricSamples samples) {
    summary
        .get()
        .ifPresent(now -> {
          samples.add(Metric.JOURNAL_LACKING, now.lagMillis() / 1000);
          samples.add(Metric.JOURNAL_BYTES, now.bytes());
          samples.add(Metric.JOURNAL_FAILURES, now.failures());
        });
  }
}
