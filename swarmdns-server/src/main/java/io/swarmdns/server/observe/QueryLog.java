package io.swarmdns.server.observe;

import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.server.config.QueryLogSection;
import io.swarmdns.zone.answer.QueryTap;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/// The query log: a line for each query of some clients or for some zones, for finding out what
/// they see. Switched on, off and over while queries are answered; off from the start. Thread-safe.
public final class QueryLog implements MetricSource, AutoCloseable {
  private final List<QueryLogTap> taps = new ArrayList<>();
  private final List<QueryLogRing> rings = new CopyOnWriteArrayList<>();
  private final QueryLogCounts counts = new QueryLogCounts();
  private @Nullable QueryLogFilter filter;
  private @Nullable QueryLogWriter writer;
  private @Nullable Thread thread;

  /// A tap for one more responder.
  public synchronized QueryTap tap() {
    var tap = new QueryLogTap();
    taps.add(tap);
    updateTaps();
    return tap;
  }

  /// Begins to do as the configuration says, with the file opened anew.
  public synchronized void apply(QueryLogSection settings) {
    stop();
    if (settings.enabled()) {
      filter = new QueryLogFilter(settings.clients(), settings.zones());
      writer = new QueryLogWriter(settings, rings, counts);
      thread = Thread.ofPlatform().daemon().name("query-log").start(writer);
      updateTaps();
    }
  }

  /// Writes out what has been handed over, and switches off.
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

  /// Two writers at one ring would tear records, so this waits whatever happens.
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

  /// Directs all taps to where they should now hand their queries. Rings are made when they are
  /// needed first: a node that never logs queries has none.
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
}
