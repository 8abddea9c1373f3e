package io.swarmdns.backup.vault;

import io.swarmdns.proto.HistoryPosition;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.Lineage;
import java.util.stream.Collectors;

/// Functions of a [Lineage], the history of a placement group's log (docs/formats/backup.md).
public final class Lineages {
  /// The number of spans that an [#excerpt] has beyond the requested ones. They link a journal
  /// segment to an older restore point in a vault that lacks the newest one.
  private static final int EXTRA_SPANS = 8;

  /// The new log of a recovered group starts with term 1, far beyond every index of its
  /// predecessors. Journals and relayed answers refer to changes by index, and must not confuse a
  /// lost change with a new one.
  private static final long INDEXES_PER_FOUNDING = 1L << 36;

  private Lineages() {}

  /// Returns the first index of the log that a group's recovery creates.
  public static long recoveredLogIndex(int founding) {
    return founding * INDEXES_PER_FOUNDING;
  }

  /// Returns the `PlacedGroup.founding` of the recovered log with this index, or 0 for a first log.
  public static long founding(long index) {
    return index / INDEXES_PER_FOUNDING;
  }

  /// Returns the position of the last entry, or the default instance if the lineage is empty.
  public static HistoryPosition end(Lineage lineage) {
    return lineage.getSpansCount() == 0
        ? HistoryPosition.getDefaultInstance()
        : lineage.getSpansList().getLast().getLast();
  }

  /// Returns the index below which the lineage says nothing about the history.
  public static long startIndex(Lineage lineage) {
    return lineage.getSpansCount() == 0 ? Long.MAX_VALUE : lineage.getSpans(0).getFirstIndex();
  }

  /// Returns whether an entry is known not to be part of the history.
  public static boolean excludes(Lineage lineage, HistoryPosition entry) {
    return entry.getIndex() >= startIndex(lineage)
        && lineage.getSpansList().reversed().stream()
            .noneMatch(span -> isAtOrBefore(entry, span.getLast()));
  }

  /// Returns the first index at which a history may differ from another one.
  public static long forkIndex(Lineage lineage, Lineage other) {
    var ends =
        other.getSpansList().stream()
            .map(Lineage.Span::getLast)
            .collect(
                Collectors.toMap(HistoryPosition::getSpan, HistoryPosition::getIndex, Math::min));
    return lineage.getSpansList().stream()
        .map(Lineage.Span::getLast)
        .filter(end -> ends.containsKey(end.getSpan()))
        .mapToLong(end -> Math.min(end.getIndex(), ends.getOrDefault(end.getSpan(), 0L)) + 1)
        .max()
        .orElse(0);
  }

  /// Returns whether an entry can be `later` itself or a predecessor in the same span. The times
  /// are compared too, because a machine that is reverted with its memory continues its span.
  static boolean isAtOrBefore(HistoryPosition entry, HistoryPosition later) {
    return entry.equals(later)
        || (entry.getSpan() == later.getSpan()
            && entry.getIndex() < later.getIndex()
            && entry.getTimeMillis() <= later.getTimeMillis());
  }

  /// Returns the part of a history that includes `fromIndex` and ends with `last`, which the
  /// lineage must cover.
  public static Lineage excerpt(Lineage lineage, long fromIndex, JournalEntry last) {
    var spans =
        lineage.getSpansList().stream()
            .filter(span -> span.getFirstIndex() <= last.getIndex())
            .toList();

    int older = (int) spans.stream().filter(span -> span.getLast().getIndex() < fromIndex).count();
    var excerpt =
        lineage.toBuilder()
            .clearLeadership()
            .clearSpans()
            .addAllSpans(spans.subList(Math.max(0, older - EXTRA_SPANS), spans.size()));
    excerpt
        .getSpansBuilderList()
        .getLast()
        .getLastBuilder()
        .setIndex(last.getIndex())
        .setTimeMillis(last.getTimeMillis());
    return excerpt.build();
  }
}
