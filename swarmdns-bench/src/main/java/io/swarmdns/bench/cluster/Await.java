package io.swarmdns.bench.cluster;

import java.io.IOException;
import java.time.Duration;

/// Polls a condition until it holds or a timeout expires.
public final class Await {
  private static final long POLL_MILLIS = 20;
  private static final long POLL_MILLIS_MAX = 500;

  /// Long waits poll less often, so that the polls do not slow the awaited work.
  private static final int WAIT_PER_POLL_INTERVAL = 30;

  /// A condition that is expected to become true.
  @FunctionalInterface
  public interface Condition {
    boolean holds() throws IOException, InterruptedException;
  }

  private Await() {}

  /// Waits until the condition holds.
  ///
  /// @param what the condition in words, for the error message
  /// @throws IOException if the timeout expires first
  public static void until(String what, Duration timeout, Condition condition)
      throws IOException, InterruptedException {
    long begun = System.nanoTime();
    long deadline = begun + timeout.toNanos();
    while (!condition.holds()) {
      if (System.nanoTime() > deadline) {
        throw new IOException(
            "timed out after " + timeout.toSeconds() + " s waiting until " + what);
      }
      long waitedMillis = (System.nanoTime() - begun) / 1_000_000;
      Thread.sleep(Math.clamp(waitedMillis / WAIT_PER_POLL_INTERVAL, POLL_MILLIS, POLL_MILLIS_MAX));
    }
  }
}
