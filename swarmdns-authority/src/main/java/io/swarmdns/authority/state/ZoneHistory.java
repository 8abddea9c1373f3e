package io.swarmdns.authority.state;

import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.RRsetChange;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How a zone became what it is: who, when and what, the newest steps of it. Bounded in number and
/// bytes, alike on every node. A deletion is a step that changes nothing: the zone may come back.
/// Belongs to the thread that applies; others take [#newestFirst] under the [ZoneLedger]'s lock.
public final class ZoneHistory {
  /// Steps kept at most.
  public static final int COUNT_MAX = 1_000;

  /// Bytes of all steps kept at most; the newest is kept whatever its size.
  public static final long BYTES_MAX = 4L << 20;

  /// All but the newest, the oldest first, as bytes: as objects they would take five times the
  /// memory.
  private final Deque<byte[]> earlier = new ArrayDeque<>();

  private @Nullable HistoryRecord newest;
  private long bytes;

  void add(HistoryRecord record) {
    add(record, _ -> {});
  }

  /// @param dropped takes the steps that there is no more room for, the oldest first
  void add(HistoryRecord record, Consumer<byte[]> dropped) {
    if (newest != null) {
      earlier.addLast(newest.toByteArray());
    }
    newest = record;
    bytes += record.getSerializedSize();
    while (earlier.size() >= COUNT_MAX || (bytes > BYTES_MAX && !earlier.isEmpty())) {
      byte[] oldest = earlier.removeFirst();
      bytes -= oldest.length;
      dropped.accept(oldest);
    }
  }

  /// Of all steps that are kept.
  long bytes() {
    return bytes;
  }

  /// The steps as they are now, the newest first. Each is read when it is wanted: most callers want
  /// the first few, and edits wait for the lock that is held here.
  public List<HistoryRecord> newestFirst() {
    var before = List.copyOf(earlier).reversed();
    var steps = new HistoryRecord[newest == null ? 0 : before.size() + 1];
    newest().ifPresent(last -> steps[0] = last);
    return new AbstractList<>() {
      @Override
      public HistoryRecord get(int index) {
        if (steps[index] == null) {
          steps[index] = read(before.get(index - 1));
        }
        return steps[index];
      }

      @Override
      public int size() {
        return steps.length;
      }
    };
  }

  /// The steps as they are now, the oldest first. Another thread can go through them later.
  Iterable<HistoryRecord> frozen() {
    var before = List.copyOf(earlier);
    var last = newest();
    return () -> Stream.concat(before.stream().map(ZoneHistory::read), last.stream()).iterator();
  }

  /// The steps as bytes, the oldest first.
  List<byte[]> packed() {
    return Stream.concat(earlier.stream(), newest().stream().map(HistoryRecord::toByteArray))
        .toList();
  }

  /// The steps as they are now, the newest first, and others before them. Another thread can go
  /// through them later, and each is read only then.
  ///
  /// @param before the oldest first
  Iterable<HistoryRecord> frozenBackwards(List<byte[]> before) {
    var last = newest();
    var kept = List.copyOf(earlier).reversed();
    return () ->
        Stream.concat(
                last.stream(),
                Stream.concat(kept.stream(), before.reversed().stream()).map(ZoneHistory::read))
            .iterator();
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
  List<byte[]> leadingHere(List<byte[]> before) {
    var oldest = earlier.isEmpty() ? newest() : Optional.of(read(earlier.getFirst()));
    var wanted = oldest.filter(HistoryRecord::hasBefore).map(HistoryRecord::getBefore);
    int end = wanted.isPresent() ? before.size() : 0;
    while (end > 0 && !wanted.equals(Optional.of(read(before.get(end - 1)).getAfter()))) {
      end--;
    }
    return before.subList(0, end);
  }

  Optional<HistoryRecord> newest() {
    return Optional.ofNullable(newest);
  }

  /// The changes that lead from the newest version back to this serial, in the order to make them;
  /// empty when the serial is not kept, or a step in between replaced the whole zone.
  public Optional<List<RRsetChange>> backTo(int serial) {
    var changes = new ArrayList<RRsetChange>();
    for (var record : newestFirst()) {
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
}
