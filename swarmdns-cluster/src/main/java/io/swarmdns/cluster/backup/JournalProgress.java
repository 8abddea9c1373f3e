package io.swarmdns.cluster.backup;

import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;

/// How far a vault has a group's journal.
///
/// @param node whose vault it is
/// @param index up to which it has everything
/// @param failing whether it could not take more when it was to
record JournalProgress(String node, String region, long index, boolean failing) {
  /// Which copies it takes for an edit to be durable.
  ///
  /// @param regions that they are in
  record Requirement(int nodes, int regions) {
    boolean isMetBy(Collection<JournalProgress> copies) {
      return copies.size() >= nodes && regionsOf(copies) >= regions;
    }
  }

  static int regionsOf(Collection<JournalProgress> copies) {
    return (int) copies.stream().map(JournalProgress::region).distinct().count();
  }

  /// Those that have everything up to an index.
  static List<JournalProgress> atLeast(long index, Collection<JournalProgress> copies) {
    return copies.stream().filter(copy -> copy.index() >= index).toList();
  }

  /// Up to which index everything is durable; empty when nothing is.
  static OptionalLong durableIndex(Collection<JournalProgress> copies, Requirement wanted) {
    return copies.stream()
        .mapToLong(JournalProgress::index)
        .filter(index -> wanted.isMetBy(atLeast(index, copies)))
        .max();
  }

  /// The same, but for as many copies as there can be: one that lags for a moment is waited for.
  static OptionalLong settledIndex(Collection<JournalProgress> copies, Requirement wanted) {
    var working = copies.stream().filter(copy -> !copy.failing()).toList();
    return wanted.isMetBy(working)
        ? working.stream().mapToLong(JournalProgress::index).min()
        : durableIndex(copies, wanted);
  }
}
