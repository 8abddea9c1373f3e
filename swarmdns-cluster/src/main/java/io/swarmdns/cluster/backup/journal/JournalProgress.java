package io.swarmdns.cluster.backup.journal;

import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;

/// The progress of copying a group's journal to one vault.
///
/// @param node the holder of the vault
/// @param index the log index up to which the vault has all entries
/// @param failing whether the last attempt to copy a segment failed
record JournalProgress(String node, String region, long index, boolean failing) {
  /// The minimum number of copies that make an edit durable.
  ///
  /// @param regions the minimum number of regions that the copies must span
  record Requirement(int nodes, int regions) {
    boolean isMetBy(Collection<JournalProgress> copies) {
      return copies.size() >= nodes && regionsOf(copies) >= regions;
    }
  }

  static int regionsOf(Collection<JournalProgress> copies) {
    return (int) copies.stream().map(JournalProgress::region).distinct().count();
  }

  /// Returns the copies that have all entries up to an index.
  static List<JournalProgress> atLeast(long index, Collection<JournalProgress> copies) {
    return copies.stream().filter(copy -> copy.index() >= index).toList();
  }

  /// Returns the index up to which all entries are durable, or empty if no entry is durable.
  static OptionalLong durableIndex(Collection<JournalProgress> copies, Requirement wanted) {
    return copies.stream()
        .mapToLong(JournalProgress::index)
        .filter(index -> wanted.isMetBy(atLeast(index, copies)))
        .max();
  }

  /// Returns the highest log index that every non-failing copy has reached, so that a briefly
  /// lagging copy is still listed as a holder of the journal. If the non-failing copies alone do
  /// not meet the requirement, returns [#durableIndex].
  static OptionalLong settledIndex(Collection<JournalProgress> copies, Requirement wanted) {
    var working = copies.stream().filter(copy -> !copy.failing()).toList();
    return wanted.isMetBy(working)
        ? working.stream().mapToLong(JournalProgress::index).min()
        : durableIndex(copies, wanted);
  }
}
