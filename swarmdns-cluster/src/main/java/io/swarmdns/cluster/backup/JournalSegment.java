package io.swarmdns.cluster.backup;

import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.ObjectName.Span;
import java.util.List;
import java.util.Optional;

/// A part of a group's journal that lies in this node's vault.
///
/// @param key that it is sealed with
/// @param span the indexes that are in
/// @param firstMillis when the first edit of it was made
/// @param lastMillis when the last one was
/// @param plainBytes of its entries
/// @param bytes as it is stored
record JournalSegment(
    ObjectName name,
    ObjectName key,
    Span span,
    long firstMillis,
    long lastMillis,
    long plainBytes,
    long bytes) {
  /// So many small ones are a crowd.
  static final int COMPACTION_THRESHOLD = 100;

  /// All of a crowd fit into one.
  static final long SMALL_BYTES_MAX = GroupJournal.SEGMENT_BYTES_MAX / COMPACTION_THRESHOLD;

  JournalSegment(ObjectName name, ObjectName key, CommittedEdits edits, long bytes) {
    this(
        name,
        key,
        new Span(edits.after(), edits.last()),
        edits.firstMillis(),
        edits.lastMillis(),
        edits.plainBytes(),
        bytes);
  }

  /// Up to which index everything is in.
  long last() {
    return span.last();
  }

  /// What the last of these segments cover that are better joined to one: each has signatures that
  /// are larger than some edits, and must be checked when they are read. Empty when they are few.
  static Optional<Span> compactableSpan(List<JournalSegment> segments) {
    int first = segments.size();
    while (first > 0
        && segments.size() - first < COMPACTION_THRESHOLD
        && segments.get(first - 1).plainBytes <= SMALL_BYTES_MAX) {
      first--;
    }
    return segments.size() - first < COMPACTION_THRESHOLD
        ? Optional.empty()
        : Optional.of(new Span(segments.get(first).span.after(), segments.getLast().last()));
  }
}
