package io.swarmdns.raft.log;

import java.util.List;

/// The committed entries in a range of log indexes.
///
/// @param after the start of the range, exclusive
/// @param last the end of the range, inclusive; equal to `after` if there are no new entries
/// @param entries the entries in index order, excluding the log's internal entries
public record CommittedEntries(long after, long last, List<Entry> entries) {
  /// A log entry with its content as proposed.
  ///
  /// @param bytes the content, which must not be modified
  public record Entry(long term, long index, byte[] bytes) {}

  /// Returns the part of this range up to and including the given index.
  public CommittedEntries upTo(long index) {
    return new CommittedEntries(
        after,
        Math.min(last, index),
        entries.stream().filter(entry -> entry.index() <= index).toList());
  }
}
