package io.swarmdns.authority.state;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.RRsetChange;
import io.swarmdns.proto.ZoneState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Several steps of a zone's history as one: what came and went meanwhile is not in it.
final class HistoryMerger {
  private record RRsetId(ByteString owner, int type) {}

  /// What the steps have changed: after them as the newest says, before them as the oldest does.
  private final Map<RRsetId, RRsetChange> changes = new LinkedHashMap<>();

  /// Where the next step must have led; null before the first.
  private @Nullable ZoneState expected;

  private HistoryMerger() {}

  /// What makes the version with one serial of that with another; empty when the steps do not go
  /// that far back, one of them replaced the whole zone, or too much has changed.
  ///
  /// @param changesMax what to keep in memory at most
  static Optional<List<RRsetChange>> between(
      Iterable<HistoryRecord> newestFirst, int fromSerial, int toSerial, int changesMax) {
    var merged = new HistoryMerger();
    var steps = newestFirst.iterator();
    while (steps.hasNext()) {
      var step = steps.next();
      if (merged.expected == null && step.getAfter().getSerial() != toSerial) {
        continue; // newer than what is asked for
      }
      if (!merged.add(step) || merged.changes.size() > changesMax) {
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

  /// Whether there were two contents with this serial, as when a primary has renewed signatures:
  /// nobody knows which of them is meant.
  private static boolean keepsSerial(HistoryRecord step) {
    return step.hasBefore()
        && step.getBefore().getSerial() == step.getAfter().getSerial()
        && !step.getBefore().equals(step.getAfter());
  }

  /// Adds the step before; false when nobody knows what it changed, or a step is missing.
  private boolean add(HistoryRecord step) {
    boolean follows = expected == null || expected.equals(step.getAfter());
    if (!follows || !step.hasBefore() || !step.hasChanges()) {
      return false;
    }
    expected = step.getBefore();
    for (var change : step.getChanges().getChangesList()) {
      changes.merge(
          new RRsetId(change.getOwner(), change.getType()), change, HistoryMerger::combine);
    }
    return true;
  }

  /// Both changes as one; null when the second has taken the first one back.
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
