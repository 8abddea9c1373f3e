package io.swarmdns.backup.archive;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Numbered things that are mostly wanted one after the other: while one is in use, the next is
/// made. Not thread-safe.
final class Prefetcher<T> implements AutoCloseable {
  private static final int NONE = -1;

  private final Source<T> source;
  private final BackgroundTask<T> background = new BackgroundTask<>();
  private int number = NONE;
  private @Nullable T current;
  private int next = NONE;

  /// Makes them, one at a time.
  @FunctionalInterface
  interface Source<T> {
    /// @param last as it was said to [#get]
    T make(int number, int last) throws IOException;
  }

  Prefetcher(Source<T> source) {
    this.source = source;
  }

  /// What this returned before is no longer in use.
  ///
  /// @param last the highest number that is going to be wanted: nothing beyond it is made
  T get(int wanted, int last) throws IOException {
    var made = current;
    if (made != null && number == wanted) {
      return made;
    }
    current = null; // before another one takes as much memory
    made = make(wanted, last);
    current = made;
    number = wanted;
    if (wanted < last) {
      next = wanted + 1;
      background.start(() -> source.make(wanted + 1, last));
    }
    return made;
  }

  private T make(int wanted, int last) throws IOException {
    boolean begun = next == wanted;
    next = NONE;
    if (begun) {
      return background.await();
    }
    background.close();
    return source.make(wanted, last);
  }

  @Override
  public void close() {
    next = NONE;
    background.close();
  }
}
