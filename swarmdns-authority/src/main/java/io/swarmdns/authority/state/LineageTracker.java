package io.swarmdns.authority.state;

import io.swarmdns.proto.HistoryPosition;
import io.swarmdns.proto.Lineage;
import io.swarmdns.proto.LogEntry;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/// Derives a placement group's [Lineage] from the applied log entries, with the same result on
/// every node. Thread-safe.
final class LineageTracker {
  /// Limits the lineage in a snapshot or restore point to about 30 kB.
  private static final int SPANS_MAX = 1_000;

  /// The lineage, except that the end of its last span is in `index` and `timeMillis`.
  private Lineage started = Lineage.getDefaultInstance();

  private long index;
  private long timeMillis;

  synchronized void reset(Lineage lineage) {
    started = lineage;
    index = lastPosition().getIndex();
    timeMillis = lastPosition().getTimeMillis();
  }

  private HistoryPosition lastPosition() {
    return started.getSpansCount() == 0
        ? HistoryPosition.getDefaultInstance()
        : started.getSpansList().getLast().getLast();
  }

  synchronized Lineage lineage() {
    var lineage = started.toBuilder();
    if (lineage.getSpansCount() > 0) {
      lineage
          .getSpansBuilder(lineage.getSpansCount() - 1)
          .getLastBuilder()
          .setIndex(index)
          .setTimeMillis(timeMillis);
    }
    return lineage.build();
  }

  synchronized void append(long entryIndex, LogEntry entry) {
    if (started.getSpansCount() == 0
        || entry.getLeadership() != started.getLeadership()
        || entry.getTimeMillis() < timeMillis
        || entry.getRecovery()
        || entry.getSettings().getStartsSpan()) {
      startSpan(entryIndex, entry);
    }
    index = entryIndex;
    timeMillis = entry.getTimeMillis();
  }

  private void startSpan(long entryIndex, LogEntry entry) {
    var first =
        HistoryPosition.newBuilder().setSpan(spanId(entryIndex, entry)).setIndex(entryIndex);
    var next = lineage().toBuilder().setLeadership(entry.getLeadership());
    next.addSpansBuilder()
        .setFirstIndex(entryIndex)
        .setFirstTimeMillis(entry.getTimeMillis())
        .setLast(first);
    if (next.getSpansCount() > SPANS_MAX) {
      next.removeSpans(0);
    }
    if (entry.getRecovery()) {
      next.setRecovery(
          first.setTimeMillis(
              Math.max(entry.getTimeMillis(), started.getRecovery().getTimeMillis() + 1)));
    }
    started = next.build();
  }

  /// Returns a non-zero hash of the previous span and the span's first entry. The entry's
  /// leadership ID is random, so two histories get different IDs even if their clocks agree.
  private long spanId(long entryIndex, LogEntry entry) {
    var input =
        ByteBuffer.allocate(4 * Long.BYTES)
            .putLong(lastPosition().getSpan())
            .putLong(entry.getLeadership())
            .putLong(entryIndex)
            .putLong(entry.getTimeMillis());
    try {
      return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(input.array())).getLong()
          | 1;
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // the JDK always provides this algorithm
    }
  }
}
