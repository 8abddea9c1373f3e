package io.swarmdns.bench.cluster;

import io.swarmdns.proto.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/// Submits single-record edits to one node at a fixed rate until stopped. Failed edits are counted
/// and not retried.
public final class SteadyEdits implements AutoCloseable {
  private static final int WRITERS = 10;
  private static final int NAMES = 100;
  private static final long TIMEOUT_MILLIS = 20_000;
  private static final long NANOS_MAX = TimeUnit.SECONDS.toNanos(60);

  private final BenchAdminClient admin;
  private final List<Thread> threads = new ArrayList<>();
  private final Histogram nanos = new ConcurrentHistogram(NANOS_MAX, 3);
  private final AtomicLong failed = new AtomicLong();
  private final CountDownLatch ended = new CountDownLatch(1);

  /// The results of a run. Latency is the time until an edit is durable on a majority.
  public record Result(long edits, long failed, double p50Millis, double p99Millis) {}

  private SteadyEdits(BenchAdminClient admin) {
    this.admin = admin;
  }

  /// Starts submitting edits.
  ///
  /// @param perSecond the total number of edits per second
  public static SteadyEdits start(BenchNode node, String origin, int perSecond) {
    var edits = new SteadyEdits(node.newAdminClient());
    long interval = TimeUnit.SECONDS.toNanos(WRITERS) / perSecond;
    for (int i = 0; i < WRITERS; i++) {
      String prefix = "e" + i + "-";
      long offset = interval * i / WRITERS;
      edits.threads.add(
          Thread.ofVirtual().start(() -> edits.write(origin, prefix, offset, interval)));
    }
    return edits;
  }

  private void write(String origin, String prefix, long offsetNanos, long intervalNanos) {
    long due = System.nanoTime() + offsetNanos;
    try {
      for (int i = 0; ; i++) {
        long left = due - System.nanoTime();
        if (ended.await(left, TimeUnit.NANOSECONDS)) {
          return;
        }
        var request = RecordEdits.address(origin, prefix + i % NAMES, i, Wait.COMMITTED);
        switch (EditAttempt.send(admin, request, TIMEOUT_MILLIS)) {
          case AttemptResult.Done done ->
              nanos.recordValue(Math.min(NANOS_MAX, done.committedNanos()));
          case AttemptResult.Rejected _, AttemptResult.Unknown _ -> failed.incrementAndGet();
        }
        // Skip missed edits instead of catching up, so that a stalled cluster is not flooded when
        // it resumes.
        due = Math.max(due + intervalNanos, System.nanoTime() - intervalNanos);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Stops submitting, waits for outstanding edits, and returns the results.
  public Result end() throws InterruptedException {
    ended.countDown();
    for (Thread thread : threads) {
      thread.join();
    }
    close();
    return new Result(
        nanos.getTotalCount(),
        failed.get(),
        nanos.getValueAtPercentile(50) / 1e6,
        nanos.getValueAtPercentile(99) / 1e6);
  }

  @Override
  public void close() {
    ended.countDown();
    admin.close();
  }
}
