package io.swarmdns.cluster.request;

import io.swarmdns.cluster.request.DnsRequestHandler.Outcome;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/// Repeats an UPDATE while its zone moves to another placement group, or after its fence was
/// renewed. Each attempt has the same request ID. Thread-safe.
final class MoveRetries {
  private static final Duration PAUSE = Duration.ofMillis(50);

  private final Semaphore waiting;
  private final Duration timeout;

  @FunctionalInterface
  interface Attempt {
    Outcome run(ClientMessage message) throws InterruptedException;
  }

  /// @param waitingMax limits the waiting UPDATEs, so that an interrupted move leaves capacity for
  ///   other zones
  MoveRetries(int waitingMax, Duration timeout) {
    waiting = new Semaphore(waitingMax);
    this.timeout = timeout;
  }

  /// Blocks until an attempt has produced a response.
  Outcome run(ClientMessage message, Attempt attempt) throws InterruptedException {
    long endNanos = System.nanoTime() + timeout.toNanos();
    var outcome = attempt.run(message);
    if (outcome == Outcome.MOVING && waiting.tryAcquire()) {
      try {
        while (outcome == Outcome.MOVING && System.nanoTime() - endNanos < 0) {
          Thread.sleep(PAUSE);
          outcome = attempt.run(message);
        }
      } finally {
        waiting.release();
      }
    }
    return outcome == Outcome.MOVING ? attempt.run(message.lastAttempt()) : outcome;
  }
}
