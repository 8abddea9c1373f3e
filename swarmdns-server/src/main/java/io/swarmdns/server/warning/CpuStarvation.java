package io.swarmdns.server.warning;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import java.time.Duration;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.LongSupplier;

/// Detects a lack of processor time from the lateness of a periodic task. Unlike the CPU usage, the
/// lateness also reveals a container's quota, a busy hypervisor and swapping. Thread-safe.
public final class CpuStarvation {
  /// The delay between calls of [#sample].
  public static final Duration INTERVAL = Duration.ofSeconds(1);

  /// This lateness is a third of the shortest election timeout.
  private static final Duration LATENESS_MAX = Duration.ofMillis(100);

  private static final int SAMPLES = 16;
  private static final int LATE_SAMPLES_MAX = 5;

  private final LongSupplier nanoTime;
  private final BitSet late = new BitSet(SAMPLES);
  private int nextSample;
  private long sampledNanos;
  private boolean isStarved;

  /// Creates a detector that reads the given monotonic clock.
  public CpuStarvation(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    sampledNanos = nanoTime.getAsLong();
  }

  /// Records one run of the task. Starvation ends only when almost all recent runs were on time.
  public synchronized void sample() {
    long now = nanoTime.getAsLong();
    late.set(nextSample, now - sampledNanos > INTERVAL.plus(LATENESS_MAX).toNanos());
    nextSample = (nextSample + 1) % SAMPLES;
    sampledNanos = now;
    isStarved = late.cardinality() > (isStarved ? 1 : LATE_SAMPLES_MAX);
  }

  /// Returns a warning while the node is starved.
  public synchronized Optional<Problem> warning() {
    return isStarved
        ? Optional.of(
            new Problem(
                ProblemKind.CPU,
                "the node is starved of CPU time, which delays answers and can cause elections"))
        : Optional.empty();
  }
}
