package io.swarmdns.cluster.backup.journal;

import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.ObjectName.Span;
import java.util.List;
import java.util.Optional;

/// A segment of a group's journal that is stored in this node's vault.
///
/// @param key the name of the object with the key that encrypts the segment
/// @param span the range of log indexes that the segment covers
/// @param firstMillis the time of the first edit
/// @param lastMillis the time of the last edit
/// @param plainBytes the size of the entries in the replicated log
/// @param bytes the stored size of the segment
record JournalSegment(
    ObjectName name,
    ObjectName key,
    Span span,
    long firstMillis,
    long lastMillis,
    long plainBytes,
    long bytes) {
  /// The number of consecutive small segments that are merged into one segment.
  static final int COMPACTION_THRESHOLD = 100;

  /// The lower threshold for segments that are waiting for a slow vault.
  static final int BACKLOG_THRESHOLD = 4;

  /// The size limit for a small segment, chosen so that the merged segments fit into one segment.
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

  /// Returns the last log index that the segment covers.
  long last() {
    return span.last();
  }

  /// Returns whether this segment contains all entries of another one.
  boolean covers(JournalSegment other) {
    return span.after() <= other.span.after() && other.last() <= last();
  }

  /// Returns the index range of the trailing small segments that should be merged, or empty if
  /// there are too few. Merging is worthwhile because the signatures of a segment are larger than
  /// several edits, and must be verified whenever the segment is read.
  static Optional<Span> compactableSpan(List<JournalSegment> segments) {
    return trailingSmallSpan(segments, COMPACTION_THRESHOLD);
  }

  /// Like [#compactableSpan], for the segments that a vault still lacks. Without merging, a vault
  /// that stores segments more slowly than they are written would fall further and further behind.
  static Optional<Span> backlogSpan(List<JournalSegment> segments, long replicatedIndex) {
    var waiting =
        segments.stream()
            .filter(segment -> segment.last() > replicatedIndex)
            .skip(1) // probably being copied
            .toList();
    return trailingSmallSpan(waiting, BACKLOG_THRESHOLD);
  }

  private static Optional<Span> trailingSmallSpan(List<JournalSegment> segments, int countMin) {
    int first = segments.size();
    while (first > 0
        && segments.size() - first < COMPACTION_THRESHOLD
        && segments.get(first - 1).plainBytes <= SMALL_BYTES_MAX) {
      first--;
    }
    return segments.size() - first < countMin
        ? Optional.empty()
        : Optional.of(new Span(segments.get(first).span.after(), segments.getLast().last()));
  }
}
