package io.swarmdns.authority.state;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.proto.RRsetChange;
import io.swarmdns.proto.ZoneState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Merges consecutive records of a zone's history into one net difference. Changes that were later
/// reverted are omitted.
final class HistoryMerger {
  private record RRsetId(ByteString owner, int type) {}

  /// The net change of each RRset, from its content before the oldest merged record to its content
  /// after the newest.
  private final Map<RRsetId, RRsetChange> changes = new LinkedHashMap<>();

  /// The zone state in which the next older history record must end; null before the first record.
  private @Nullable ZoneState expected;

  private HistoryMerger() {}

  /// Returns the net changes between the zone versions with two serials. Returns empty if the
  /// history does not reach back far enough, if the whole zone was replaced, restored or made
  /// public in between, or if there are too many changes.
  ///
  /// @param changesMax the maximum number of changed RRsets to keep in memory
  static Optional<List<RRsetChange>> between(
      Iterable<HistoryRecord> newestFirst, int fromSerial, int toSerial, int changesMax) {
    var merged = new HistoryMerger();
    var steps = newestFirst.iterator();
    while (steps.hasNext()) {
      var step = steps.next();
      if (merged.expected == null && step.getAfter().getSerial() != toSerial) {
        continue; // newer than the requested version
      }
      // A restored cluster cannot know which serials were reused after its backup.
      if (step.getSource() == Source.RESTORE
          || madePublic(step)
          || !merged.add(step)
          || merged.changes.size() > changesMax) {
        return Optional.empty();
      }
      if (step.getBefore().getSerial() == fromSerial) {
        return steps.hasNext() && keepsSerial(steps.next())
            ? Optional.empty()
            : Optional.of(List.copyOf(merged.changes.values()));
      }
    }
    return Optional.empty();
  }

  /// A difference across such a record would list the records that were deleted while the zone was
  /// private, for any requester that may transfer public zones and claims an old serial.
  private static boolean madePublic(HistoryRecord step) {
    return step.getWasPrivate()
        && ZoneHistory.keepsRecords(step)
        && !step.getBefore().equals(step.getAfter());
  }

  /// Whether the history record changed the zone's content without changing the serial, as when a
  /// primary server renews signatures. Such a serial identifies two versions, so it cannot be the
  /// starting point of a difference.
  private static boolean keepsSerial(HistoryRecord step) {
    return step.hasBefore()
        && step.getBefore().getSerial() == step.getAfter().getSerial()
        && !step.getBefore().equals(step.getAfter())
        && !ZoneHistory.keepsRecords(step);
  }

  /// Merges the next older history record. Returns false if the record does not list its changes,
  /// or if there is a gap in the history.
  private boolean add(HistoryRecord step) {
    boolean follows = expected == null || expected.equals(step.getAfter());
    if (!follows || !step.hasBefore() || !step.hasChanges() || step.getAbridged()) {
      return false;
    }
    expected = step.getBefore();
    for (var change : step.getChanges().getChangesList()) {
      changes.merge(
          new RRsetId(change.getOwner(), change.getType()), change, HistoryMerger::combine);
    }
    return true;
  }

  /// Combines two changes of one RRset. Returns null if the newer change reverts the older one.
  private static @Nullable RRsetChange combine(RRsetChange newer, RRsetChange older) {
    boolean back =
        newer.hasAfter() == older.hasBefore() && newer.getAfter().equals(older.getBefore());
    if (back) {
      return null;
    }
    var both = newer.toBuilder().clearBefore();
    return older.hasBefore() ? both.setBefore(older.getBefore()).build() : both.build();
  }
}
