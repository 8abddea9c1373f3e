package io.swarmdns.cluster.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Starts each component exactly once, whether it is added before, during or after [#startAll].
/// Thread-safe.
final class DeferredStarter<T> {
  private final List<T> waiting = new ArrayList<>();
  private @Nullable Consumer<T> start;

  synchronized void add(T component) {
    if (start == null) {
      waiting.add(component);
    } else {
      start.accept(component);
    }
  }

  /// Cancels the start of a component, or waits until that start has finished.
  synchronized void remove(T component) {
    waiting.remove(component);
  }

  /// Applies `action` to the waiting components, and to all that are added later.
  synchronized void startAll(Consumer<T> action) {
    start = action;
    waiting.forEach(action);
    waiting.clear();
  }
}
