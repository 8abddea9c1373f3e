package io.swarmdns.admin.zone;

import java.util.ArrayDeque;
import java.util.Deque;

/// Lets so many texts of zones be worked on at once, and the others wait, in the order in which
/// they were complete. Thread-safe.
final class ImportTurns {
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private int free;

  /// @param together how many are worked on at once
  ImportTurns(int together) {
    free = together;
  }

  /// Runs the work now or when others are done. It must not block, and [#done] follows once.
  void take(Runnable work) {
    synchronized (this) {
      if (free == 0) {
        waiting.addLast(work);
        return;
      }
      free--;
    }
    work.run();
  }

  /// One of those that were begun is over.
  void done() {
    Runnable next;
    synchronized (this) {
      next = waiting.pollFirst();
      if (next == null) {
        free++;
        return;
      }
    }
    next.run();
  }
}
