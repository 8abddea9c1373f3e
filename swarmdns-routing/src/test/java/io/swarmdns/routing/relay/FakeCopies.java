package io.swarmdns.routing.relay;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// A [LocalCopies] implementation that the test controls. Initially the node is current and holds
/// no group.
final class FakeCopies implements LocalCopies {
  final Map<Integer, Long> applied = new ConcurrentHashMap<>();

  /// Edits that are published, but not yet counted as applied.
  final Map<Integer, Long> applying = new ConcurrentHashMap<>();

  volatile boolean current = true;
  volatile Set<Integer> outdated = Set.of();

  @Override
  public Map<Integer, Long> appliedEdits() {
    return Map.copyOf(applied);
  }

  @Override
  public Map<Integer, Long> visibleEdits() {
    var visible = new ConcurrentHashMap<>(applied);
    visible.putAll(applying);
    return visible;
  }

  @Override
  public boolean isCurrent() {
    return current;
  }

  @Override
  public void markOutdated(Set<Integer> groups) {
    outdated = Set.copyOf(groups);
  }
}
