package io.swarmdns.authority.state;

import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.RRsetChange;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// How a zone became what it is: who, when and what, the newest steps of it. Bounded in number and
/// bytes, alike on every node. A deletion is a step that changes nothing: the zone may come back.
/// Belongs to the thread that applies; others read it, or take it [#snapshot], under the
/// [ZoneLedger]'s lock.
public final class ZoneHistory implements AutoCloseable {
  /// Steps kept at most.
  public static final int COUNT_MAX = 1_000;

  /// Bytes of all steps kept at most; the newest is kept whatever its size.
  public static final long BYTES_MAX = 4L << 20;

  private final PackedHistory steps;

  ZoneHistory() {
    this(new PackedHistory());
  }

  private ZoneHistory(PackedHistory steps) {
    this.steps = steps;
  }

  void add(HistoryRecord record) {
    add(record, _ -> {});
  }

  /// @param dropped takes the steps that there is no more room for, the oldest first
  void add(HistoryRecord record, Consumer<byte[]> dropped) {
    steps.addLast(record.toByteArray());
    while (steps.count() > COUNT_MAX || (steps.bytes() > BYTES_MAX && steps.count() > 1)) {
      dropped.accept(steps.removeFirst());
    }
  }

  /// Of all steps that are kept.
  long bytes() {
    return steps.bytes();
  }

  /// The steps as they are now, the newest first. Each is read when it is wanted: most callers want
  /// the first few, and edits wait for the lock that is held here.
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

  /// The history as it is now, for another thread to read and to close.
  ZoneHistory snapshot() {
    return new ZoneHistory(steps.snapshot());
  }

  /// The steps as bytes, the oldest first.
  List<byte[]> packed() {
    return stream(steps.oldestFirst()).toList();
  }

  /// Each step is read when it is wanted.
  Iterable<HistoryRecord> forwards() {
    return () -> stream(steps.oldestFirst()).map(ZoneHistory::read).iterator();
  }

  /// As [#forwards], the newest first, and then others from before them.
  ///
  /// @param before the oldest first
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
      throw new IllegalStateException("a step that this process has written", e);
    }
  }

  /// Of these steps those that lead to the oldest that is kept here.
  ///
  /// @param before the oldest first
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

  /// The changes that lead from the newest version back to this serial, in the order to make them;
  /// empty when the serial is not kept, or a step in between replaced the whole zone.
  public Optional<List<RRsetChange>> backTo(int serial) {
    var changes = new ArrayList<RRsetChange>();
    for (var record : backwards(List.of())) {
      if (record.getAfter().getSerial() == serial) {
        return Optional.of(changes);
      }
      if (!record.hasChanges() || !record.hasBefore()) {
        return Optional.empty();
      }
      for (var change : record.getChanges().getChangesList().reversed()) {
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
