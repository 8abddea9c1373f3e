package io.swarmdns.cluster.backup;

import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;

/// How far a vault has a group's journal.
///
/// @param node whose vault it is
/// @param index up to which it has everything
/// @param failing whether it could not take more when it was to
record JournalReach(String node, String region, long index, boolean failing) {
  /// Which copies it takes for an edit to be durable.
  ///
  /// @param regions that they are in
  record Wanted(int nodes, int regions) {
    boolean isMetBy(Collection<JournalReach> copies) {
      return copies.size() >= nodes && regionsOf(copies) >= regions;
    }
  }

  static int regionsOf(Collection<JournalReach> copies) {
    return (int) copies.stream().map(JournalReach::region).distinct().count();
  }

  /// Those that have everything up to an index.
  static List<JournalReach> having(long index, Collection<JournalReach> copies) {
    return copies.stream().filter(copy -> copy.index() >= index).toList();
  }

  /// Up to which index everything is durable; empty when nothing is.
  static OptionalLong durable(Collection<JournalReach> copies, Wanted wanted) {
    return copies.stream()
        .mapToLong(JournalReach::index)
        .filter(index -> wanted.isMetBy(having(index, copies)))
        .max();
  }

  /// The same, but for as many copies as there can be: one that lags for a moment is waited for.
  static OptionalLong settled(Collection<JournalReach> copies, Wanted wanted) {
    var working = copies.stream().filter(copy -> !copy.failing()).toList();
    return wanted.isMetBy(working)
        ? working.stream().mapToLong(JournalReach::index).min()
        : durable(copies, wanted);
  }
}
