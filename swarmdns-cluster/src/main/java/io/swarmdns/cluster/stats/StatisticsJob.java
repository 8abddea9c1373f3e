package io.swarmdns.cluster.stats;

import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.SharedTimer;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.store.ZoneStore;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the periodic work of [NodeStatistics]. The file has its own thread, so that a hung disk
/// stops nothing else. Thread-safe.
public final class StatisticsJob implements MetricSource, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StatisticsJob.class);
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);
  private static final Duration MAINTENANCE_INTERVAL = Duration.ofSeconds(3);
  private static final Duration SAVE_INTERVAL = Duration.ofMinutes(4);
  private static final Duration FIRST_SAVE_DELAY = Duration.ofSeconds(15);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final NodeStatistics statistics;
  private final SharedTimer timer;
  private final ExecutorService collector = thread("statistics");
  private final ExecutorService disk = thread("statistics-file");
  private final AtomicLong saveFailures = new AtomicLong();
  private boolean isFailing;

  public StatisticsJob(NodeStatistics statistics, SharedTimer timer) {
    this.statistics = statistics;
    this.timer = timer.child();
  }

  private static ExecutorService thread(String name) {
    return new ThreadPoolExecutor(
        1,
        1,
        0,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(),
        Thread.ofPlatform().daemon().name(name).factory(),
        new ThreadPoolExecutor.DiscardPolicy());
  }

  public void watch(ZoneStore store) {
    statistics.watch(store, () -> collector.execute(this::collectSamples));
  }

  private void collectSamples() {
    if (statistics.isAvailable()) {
      statistics.collectSamples();
    } else if (statistics.sink().usage != null) {
      statistics.times.makeRoom(0);
    }
  }

  /// Starts the recording. Call this method before the first query.
  public void start() {
    statistics.open();
    disk.execute(() -> {
      statistics.load();
      collectSamples();
    });
    timer.repeatOn(
        "query sampling", collector, SAMPLE_INTERVAL, SAMPLE_INTERVAL, this::collectSamples);
  }

  /// Call this method instead of [#start], so that a later start reports the gap.
  public void stayDisabled() {
    var _ = statistics.file().clearComplete();
  }

  /// Call this method once the node has loaded its zones.
  public void startMaintenance() {
    timer
        .repeatOn(
            "statistics maintenance",
            collector,
            MAINTENANCE_INTERVAL,
            MAINTENANCE_INTERVAL,
            () -> {
              if (statistics.isAvailable()) {
                statistics.maintain();
              }
            })
        .allow(TaskMonitor.LONG_STEP);
    // The early save lets a new node that is killed report a short gap instead of a lost file.
    timer
        .repeatOn("statistics file", disk, FIRST_SAVE_DELAY, SAVE_INTERVAL, this::save)
        .allow(TaskMonitor.LONG_STEP);
  }

  private void save() {
    try {
      if (statistics.isAvailable()) {
        statistics.save();
      }
      isFailing = false;
    } catch (IOException e) {
      reportFailure(e);
    }
  }

  private void reportFailure(IOException failure) {
    saveFailures.incrementAndGet();
    if (!isFailing) {
      LOG.warn(
          "cannot save the query statistics in {}; answers and changes are not affected: {}",
          statistics.file().path(),
          ExceptionText.of(failure));
    }
    isFailing = true;
    TaskMonitor.failRun(ExceptionText.of(failure));
  }

  @Override
  public void collect(MetricSamples samples) {
    samples.add(Metric.STATISTICS_SAVE_FAILURES, saveFailures.get());
    if (statistics.isAvailable()) {
      statistics.addMetrics(samples);
    }
  }

  @Override
  public void close() {
    timer.shutdown();
    disk.execute(() -> {
      collector.close();
      try {
        statistics.close();
      } catch (IOException e) {
        reportFailure(e);
      }
    });
    disk.shutdown();
    try {
      if (!disk.awaitTermination(CLOSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        LOG.warn(
            "saving the query statistics takes more than {} s, so the latest ones may be lost",
            CLOSE_TIMEOUT.toSeconds());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
