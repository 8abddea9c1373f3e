package io.swarmdns.admin.zone;

import java.util.ArrayDeque;
import java.util.Deque;

/// Lets so many texts of zones be worked on at once, and the others wait, in the order in which
/// they were complete. Thread-safe.
final class ImportLimiter {
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private int permits;

  /// @param concurrency how many are worked on at once
  ImportLimiter(int concurrency) {
    permits = concurrency;
  }

  /// Runs the work now or when others are done. It must not block, and [#release] follows once.
  void submit(Runnable work) {
    synchronized (this) {
      if (permits == 0) {
        waiting.addLast(work);
        return;
      }
      permits--;
    }
    work.run();
  }

  /// One of those that were begun is over.
  void release() {
    Runnable next;
    synchronized (this) {
      next = waiting.pollFirst();
      if (next == null) {
        permits++;
        return;
      }
    }
    next.run();
  }
}
