package io.swarmdns.authority.state;

import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.RRsetChange;
import io.swarmdns.proto.RecentDeletion;
import io.swarmdns.proto.ReplacedTtl;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// The most recent history records (steps) of one zone, each with its author, time and changes. The
/// number and total size of the records are limited, identically on every node. The deletion of the
/// zone is stored as a record without changes, so that the history can continue if the zone is
/// undeleted.
///
/// Only the thread that applies log entries modifies a history. Other threads must hold the
/// [ZoneLedger]'s lock to read the history or to take a [#snapshot].
public final class ZoneHistory implements AutoCloseable {
  /// The maximum number of history records kept per zone.
  public static final int COUNT_MAX = 1_000;

  /// The maximum total size of a zone's history records. The newest record is kept regardless of
  /// its size.
  public static final long BYTES_MAX = 4L << 20;

  /// The limit for automatic records. It is less than a page of history, so the first page also has
  /// the last change by a person.
  private static final int AUTOMATIC_COUNT_MAX = COUNT_MAX / 2;

  private PackedHistory steps;

  /// The records that count towards the limits. Automatic changes have separate limits, so they
  /// never evict other changes. Abridged records are not counted, because at most one precedes each
  /// other record.
  private final Usage authored = new Usage();

  private final Usage automatic = new Usage();
  private List<ReplacedTtl> carriedTtls = List.of();
  private List<RecentDeletion> recentDeletions = List.of();
  private ReusedSerials reusedSerials = ReusedSerials.NONE;

  private static final class Usage {
    int count;
    long bytes;

    boolean exceeds(int countMax, long bytesMax) {
      return count > countMax || (bytes > bytesMax && count > 1);
    }
  }

  ZoneHistory() {
    this(new PackedHistory());
  }

  private ZoneHistory(PackedHistory steps) {
    this.steps = steps;
  }

  void add(HistoryRecord record) {
    add(record, _ -> {});
  }

  /// Appends a record, and evicts the oldest records if a limit is exceeded.
  ///
  /// @param dropped receives the evicted records, oldest first
  void add(HistoryRecord record, Consumer<byte[]> dropped) {
    if (record.getReusedSerialsCount() > 0) {
      reusedSerials = new ReusedSerials(record.getReusedSerialsList());
    }
    var before =
        record.hasBefore()
            ? Optional.of(record.getBefore())
            : newest().map(HistoryRecord::getAfter);
    before
        .filter(_ -> !keepsRecords(record))
        .ifPresent(state -> reusedSerials = reusedSerials.after(state, record.getAfter()));
    steps.addLast(record.toByteArray());
    carriedTtls = record.getReplacedTtlsList();
    recentDeletions = record.getRecentDeletionsList();
    count(record, 1);
    while (authored.exceeds(COUNT_MAX, BYTES_MAX)) {
      byte[] oldest = steps.removeFirst();
      if (steps.count() < authored.count) { // There are no automatic records, so skip the parsing.
        authored.count--;
        authored.bytes -= oldest.length;
      } else {
        count(read(oldest), -1);
      }
      dropped.accept(oldest);
    }
    if (automatic.exceeds(AUTOMATIC_COUNT_MAX, BYTES_MAX)) {
      abridge();
    }
  }

  /// Whether a record leaves the zone's DNS records unchanged, as a deletion, a move or a change of
  /// privacy does.
  public static boolean keepsRecords(HistoryRecord record) {
    return record.hasChanges() && record.getChanges().getChangesCount() == 0;
  }

  private void count(HistoryRecord record, int sign) {
    if (!record.getAbridged()) {
      var usage = record.getAutomatic() ? automatic : authored;
      usage.count += sign;
      usage.bytes += (long) sign * record.getSerializedSize();
    }
  }

  /// Replaces the oldest automatic records with summaries. The whole history is copied, so a
  /// quarter of the limit is freed at once.
  private void abridge() {
    var next = new PackedHistory();
    HistoryRecord summary = null;
    for (var record : forwards()) {
      if (record.getAbridged()
          || record.getAutomatic()
              && automatic.exceeds(AUTOMATIC_COUNT_MAX / 4 * 3, BYTES_MAX / 4 * 3)) {
        count(record, -1);
        summary = AutomaticChanges.abridge(summary == null ? record : summary, record);
        continue;
      }
      if (summary != null) {
        next.addLast(summary.toByteArray());
        summary = null;
      }
      next.addLast(record.toByteArray());
    }
    if (summary != null) {
      next.addLast(summary.toByteArray());
    }
    steps.close();
    steps = next;
  }

  RecentDeletions recentDeletions() {
    return new RecentDeletions(recentDeletions);
  }

  ReusedSerials reusedSerials() {
    return reusedSerials;
  }

  /// Returns the [ReplacedTtls] summary in the newest record; empty if the record has none.
  List<ReplacedTtl> carriedTtls() {
    return carriedTtls;
  }

  /// Returns the [ReplacedTtls] summary. If the records were written at a feature level without
  /// summaries, it covers only the changes that the history lists.
  List<ReplacedTtl> replacedTtls() {
    var summary = new ReplacedTtls(carriedTtls);
    if (carriedTtls.isEmpty()) {
      forwards()
          .forEach(
              step -> summary.add(ReplacedTtls.Longest.replacedBy(step), step.getTimeMillis()));
    }
    return summary.entries();
  }

  /// The total size of the records that are kept.
  long bytes() {
    return steps.bytes();
  }

  /// Returns a copy of the current records, newest first. Records are parsed lazily, because most
  /// callers need only the first few, and edits wait for the lock that is held during this call.
  public List<HistoryRecord> newestFirst() {
    var packed = packed().reversed();
    var records = new HistoryRecord[packed.size()];
    return new AbstractList<>() {
      @Override
      public HistoryRecord get(int index) {
        if (records[index] == null) {
          records[index] = read(packed.get(index));
        }
        return records[index];
      }

      @Override
      public int size() {
        return records.length;
      }
    };
  }

  /// Returns a snapshot of the history, which another thread can read and must close.
  ZoneHistory snapshot() {
    return new ZoneHistory(steps.snapshot());
  }

  /// Returns the serialized records, oldest first.
  List<byte[]> packed() {
    return stream(steps.oldestFirst()).toList();
  }

  /// Iterates over the records, oldest first, and parses each one on access.
  Iterable<HistoryRecord> forwards() {
    return () -> stream(steps.oldestFirst()).map(ZoneHistory::read).iterator();
  }

  /// Iterates over the records, newest first, and then continues with the given older records.
  ///
  /// @param before serialized records that precede this history, oldest first
  Iterable<HistoryRecord> backwards(List<byte[]> before) {
    return () ->
        Stream.concat(stream(steps.newestFirst()), before.reversed().stream())
            .map(ZoneHistory::read)
            .iterator();
  }

  private static Stream<byte[]> stream(Iterable<byte[]> packed) {
    return StreamSupport.stream(packed.spliterator(), false);
  }

  private static HistoryRecord read(byte[] step) {
    try {
      return HistoryRecord.parseFrom(step);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException(
          "cannot parse a history record that this process serialized", e);
    }
  }

  /// Returns the given older records up to the one that directly precedes this history's oldest
  /// record. Returns an empty list if none of them directly precedes that record.
  ///
  /// @param before serialized history records, oldest first
  List<byte[]> contiguousPrefix(List<byte[]> before) {
    var oldest = stream(steps.oldestFirst()).findFirst().map(ZoneHistory::read);
    var wanted = oldest.filter(HistoryRecord::hasBefore).map(HistoryRecord::getBefore);
    int end = wanted.isPresent() ? before.size() : 0;
    while (end > 0 && !wanted.equals(Optional.of(read(before.get(end - 1)).getAfter()))) {
      end--;
    }
    return before.subList(0, end);
  }

  Optional<HistoryRecord> newest() {
    return stream(steps.newestFirst()).findFirst().map(ZoneHistory::read);
  }

  /// Returns the changes that revert the newest version to the given serial, in the order in which
  /// they must be applied. Returns empty if the serial is not in the history, or if the whole zone
  /// has been replaced since.
  public Optional<List<RRsetChange>> backTo(int serial) {
    var changes = new ArrayList<RRsetChange>();
    for (var record : backwards(List.of())) {
      if (record.getAfter().getSerial() == serial) {
        return Optional.of(changes);
      }
      if (!record.hasChanges() || !record.hasBefore()) {
        return Optional.empty();
      }
      for (var change : AutomaticChanges.authored(record).reversed()) {
        changes.add(inverse(change));
      }
      if (record.getBefore().getSerial() == serial) {
        return Optional.of(changes);
      }
    }
    return Optional.empty();
  }

  private static RRsetChange inverse(RRsetChange change) {
    var inverse = change.toBuilder().clearBefore().clearAfter();
    if (change.hasAfter()) {
      inverse.setBefore(change.getAfter());
    }
    if (change.hasBefore()) {
      inverse.setAfter(change.getBefore());
    }
    return inverse.build();
  }

  @Override
  public void close() {
    steps.close();
  }
}
