package io.swarmdns.admin.zone.history;

import io.swarmdns.authority.state.AutomaticChanges;
import io.swarmdns.authority.state.ZoneHistory;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.RRsetChange;
import io.swarmdns.proto.Refused;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.List;

/// The changes that lead from one serial in a zone's history to another. Computing a path has no
/// side effects.
sealed interface HistoryPath {
  /// @param steps the changes, in the order in which they must be applied
  record Found(int from, int to, List<RRsetChange> steps) implements HistoryPath {
    public Found {
      steps = List.copyOf(steps);
    }
  }

  /// The history contains no path between the two serials.
  record None(Refused refused) implements HistoryPath {}

  /// @param steps the retained history entries, newest first
  /// @param from the starting serial; 0 for the serial before `to`
  /// @param to the target serial; 0 for the newest serial
  static HistoryPath find(ZoneId zone, List<HistoryRecord> steps, int from, int to) {
    return between(zone, steps.stream().filter(step -> !changesNothing(step)).toList(), from, to);
  }

  /// Returns true for entries that leave the records unchanged: zone deletions, changes of privacy,
  /// and moves between placement groups.
  private static boolean changesNothing(HistoryRecord step) {
    return ZoneHistory.keepsRecords(step)
        || step.hasBefore() && step.getBefore().equals(step.getAfter());
  }

  private static HistoryPath between(
      ZoneId zone, List<HistoryRecord> newestFirst, int from, int to) {
    if (newestFirst.isEmpty()) {
      return none(zone, "the zone has no recorded history", "");
    }
    // Position 0 is the newest version, and position i + 1 is the version before history entry i.
    int toAt = to == 0 ? 0 : indexOf(newestFirst, to);
    int fromAt = from == 0 ? toAt + 1 : indexOf(newestFirst, from);
    if (toAt < 0 || fromAt < 0 || fromAt > newestFirst.size()) {
      return none(
          zone,
          "serial "
              + Integer.toUnsignedString(toAt < 0 ? to : from)
              + " is not in the retained history",
          "see swarmctl zone history " + ShellCommand.word(zone));
    }
    var steps = new ArrayList<RRsetChange>();
    for (int i = Math.min(fromAt, toAt); i < Math.max(fromAt, toAt); i++) {
      var step = newestFirst.get(i);
      if (!step.hasBefore() || !step.hasChanges()) {
        return none(
            zone,
            "serial "
                + Integer.toUnsignedString(step.getAfter().getSerial())
                + (step.hasBefore()
                    ? " replaced the whole zone"
                    : i + 1 < newestFirst.size()
                        ? " recreated the zone after a deletion"
                        : " is the zone's first version")
                + ", so the history has no earlier content to compare with",
            "");
      }
      // Derived records are shown only for a single automatic change, which has nothing else.
      boolean isAlone = step.getAutomatic() && Math.abs(fromAt - toAt) == 1;
      var changes = isAlone ? step.getChanges().getChangesList() : AutomaticChanges.authored(step);
      if (fromAt < toAt) {
        changes.reversed().forEach(change -> steps.add(inverse(change)));
      } else {
        steps.addAll(0, changes);
      }
    }
    return new Found(serial(newestFirst, fromAt), serial(newestFirst, toAt), steps);
  }

  private static None none(ZoneId zone, String problem, String advice) {
    return new None(Refusals.of(Refused.Kind.NO_SUCH_SERIAL, zone, problem, advice));
  }

  private static int indexOf(List<HistoryRecord> newestFirst, int serial) {
    for (int i = 0; i < newestFirst.size(); i++) {
      if (newestFirst.get(i).getAfter().getSerial() == serial) {
        return i;
      }
    }
    var oldest = newestFirst.getLast();
    return oldest.hasBefore() && oldest.getBefore().getSerial() == serial ? newestFirst.size() : -1;
  }

  private static int serial(List<HistoryRecord> newestFirst, int place) {
    return place == 0
        ? newestFirst.getFirst().getAfter().getSerial()
        : newestFirst.get(place - 1).getBefore().getSerial();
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
