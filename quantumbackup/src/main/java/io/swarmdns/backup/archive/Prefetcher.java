package io.swarmdns.backup.archive;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Provides numbered items that are usually requested in sequence. While the caller uses one item,
/// the next item is produced in the background. Not thread-safe.
final class Prefetcher<T> implements AutoCloseable {
  private static final int NONE = -1;

  private final Source<T> source;
  private final BackgroundTask<T> background = new BackgroundTask<>();
  private int number = NONE;
  private @Nullable T current;
  private int next = NONE;

  /// Produces the items. Calls never overlap.
  @FunctionalInterface
  interface Source<T> {
    /// Produces one item.
    ///
    /// @param last the value that was passed to [#get]
    T make(int number, int last) throws IOException;
  }

  Prefetcher(Source<T> source) {
    this.source = source;
  }

  /// Returns an item. The caller must no longer use the item from the previous call.
  ///
  /// @param last the highest number that the caller will request; nothing beyond it is prefetched
  T get(int wanted, int last) throws IOException {
    var made = current;
    if (made != null && number == wanted) {
      return made;
    }
    current = null; // free the old item before the next one is allocated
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
    current = null;
    next = NONE;
    background.close();
  }
}
