package io.swarmdns.backup.vault;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Knows which parts of journals are needed: those behind a point that is kept, up to the next
/// point.
final class NeededJournals {
  /// By group and by a point's index, whether it is kept.
  private final Map<String, NavigableMap<Long, Boolean>> points = new HashMap<>();

  void add(String group, long index, boolean kept) {
    points.computeIfAbsent(group, _ -> new TreeMap<>()).merge(index, kept, Boolean::logicalOr);
  }

  /// @param journal a part of one
  boolean isNeeded(ObjectName journal) {
    var ofGroup = points.get(journal.owner());
    if (ofGroup == null) {
      return true; // its first point may be on its way
    }
    var span = journal.span().orElseThrow();
    var before = ofGroup.floorKey(span.after());
    return ofGroup
        .subMap(before == null ? span.after() : before, true, span.last(), false)
        .containsValue(true);
  }
}
