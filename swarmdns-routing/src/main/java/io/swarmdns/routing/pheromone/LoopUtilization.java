package io.swarmdns.routing.pheromone;

import java.util.function.Supplier;

/// Estimates the queue of a node's direct queries from the CPU time of its event loops. That queue
/// is in the kernel's socket buffers, and counting it would slow down the query path. Not
/// thread-safe.
public final class LoopUtilization {
  private static final long SAMPLE_NANOS = 50_000_000;

  /// Keeps the estimate for a saturated loop finite, at 1,000 queries.
  private static final double UTILIZATION_MAX = 0.999;

  private final Supplier<long[]> cpuNanos;
  private long[] sampled = {};
  private long sampledNanos;
  private int queue;

  /// @param cpuNanos supplies the CPU time that each event loop has used
  public LoopUtilization(Supplier<long[]> cpuNanos) {
    this.cpuNanos = cpuNanos;
  }

  /// Returns the mean number of direct queries that were waiting or in progress since the previous
  /// sample.
  public int queue(long nowNanos) {
    long elapsedNanos = nowNanos - sampledNanos;
    if (sampled.length > 0 && elapsedNanos < SAMPLE_NANOS) {
      return queue;
    }
    long[] current = cpuNanos.get();
    double sum = 0;
    for (int loop = 0; loop < Math.min(current.length, sampled.length); loop++) {
      double utilization =
          Math.clamp((current[loop] - sampled[loop]) / (double) elapsedNanos, 0, UTILIZATION_MAX);
      sum += utilization / (1 - utilization); // The mean length of an M/M/1 queue.
    }
    sampled = current;
    sampledNanos = nowNanos;
    queue = (int) Math.round(sum);
    return queue;
  }
}
