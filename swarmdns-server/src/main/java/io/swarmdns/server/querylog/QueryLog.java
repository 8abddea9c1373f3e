package io.swarmdns.server.querylog;

import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.server.config.QueryLogSection;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.zone.answer.QueryTap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/// The query log: writes one line for each query from selected clients or for selected zones, for
/// troubleshooting. The log is initially disabled, and can be enabled, disabled or reconfigured
/// while queries are being answered. Thread-safe.
public final class QueryLog implements MetricSource, AutoCloseable {
  private final List<QueryLogTap> taps = new ArrayList<>();
  private final List<QueryLogRing> rings = new CopyOnWriteArrayList<>();
  private final QueryLogCounts counts = new QueryLogCounts();
  private @Nullable QueryLogFilter filter;
  private volatile @Nullable QueryLogWriter writer;
  private @Nullable Thread thread;

  /// Creates the tap through which one more query engine passes its queries to the log.
  public synchronized QueryTap tap() {
    var tap = new QueryLogTap();
    taps.add(tap);
    updateTaps();
    return tap;
  }

  /// Applies the settings, and reopens the log file if the log is enabled.
  public synchronized void apply(QueryLogSection settings) {
    stop();
    if (settings.enabled()) {
      filter = new QueryLogFilter(settings.clients(), settings.zones());
      writer = new QueryLogWriter(settings, rings, counts);
      thread = Thread.ofPlatform().daemon().name("query-log").start(writer);
      updateTaps();
    }
  }

  /// Writes the pending entries and disables the log.
  @Override
  public synchronized void close() {
    stop();
  }

  private void stop() {
    filter = null;
    updateTaps();
    if (writer != null && thread != null) {
      writer.stop();
      joinUninterruptibly(thread);
    }
    writer = null;
    thread = null;
  }

  /// Waits for the writer thread to end, even if the caller is interrupted. Otherwise a new writer
  /// could start too early, and two writers that read the same ring buffer would corrupt records.
  private static void joinUninterruptibly(Thread thread) {
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /// Connects each tap to the current filter and to its ring, or disconnects the tap if the log is
  /// disabled. Rings are allocated on first use, so a node that never logs queries has none.
  private void updateTaps() {
    var wanted = filter;
    for (int i = 0; i < taps.size(); i++) {
      if (wanted == null) {
        taps.get(i).setTarget(null);
        continue;
      }
      if (i == rings.size()) {
        rings.add(new QueryLogRing());
      }
      taps.get(i).setTarget(new QueryLogTap.Target(wanted, rings.get(i)));
    }
  }

  @Override
  public void collect(MetricSamples samples) {
    samples.add(Metric.QUERY_LOG, counts.written().sum(), "written");
    samples.add(Metric.QUERY_LOG, counts.limited().sum(), "rate_limited");
    samples.add(Metric.QUERY_LOG, counts.failed().sum(), "failed");
    long dropped = rings.stream().mapToLong(QueryLogRing::dropped).sum();
    samples.add(Metric.QUERY_LOG, dropped, "ring_full");
  }

  public Optional<TaskFailure> failure() {
    return Optional.ofNullable(writer).flatMap(QueryLogWriter::failure);
  }
}
