package io.swarmdns.bench.faults;

import java.util.concurrent.atomic.AtomicLong;

/// Whether a node has to answer: not while it is dead, frozen, cut off or starting.
///
/// Whoever waits for an answer takes a ticket before, and shows it when none has come: silence
/// counts only if the node had to answer all the time.
final class ExpectedAvailability {
  /// How often it has begun and ended; odd while the node is excused.
  private final AtomicLong changes = new AtomicLong(1);

  void suspend() {
    changes.updateAndGet(count -> count | 1);
  }

  void resume() {
    changes.updateAndGet(count -> count + (count & 1));
  }

  long generation() {
    return changes.get();
  }

  boolean wasRequiredSince(long generation) {
    return (generation & 1) == 0 && generation == changes.get();
  }
}
