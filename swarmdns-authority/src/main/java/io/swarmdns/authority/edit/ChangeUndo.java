package io.swarmdns.authority.edit;

import io.swarmdns.authority.state.AutomaticChanges;
import io.swarmdns.authority.state.ChangeSources;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.Refused;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.EditError;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.store.ZonemdRecords;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Computes the inverse of one change in a zone's history, so that the change can be undone while
/// later changes are kept. [ChangeSelector] selects the change.
record ChangeUndo(GroupContents state, ZoneId zone) {

  /// The edit that restores earlier content.
  ///
  /// @param marks whether each RRset was dynamic then; lacks the RRsets for which this is unknown
  record Reversal(Collection<RRsetChange> changes, Map<UpdatedRRsets.Key, Boolean> marks) {}

  /// Returns the zone's newest history record.
  HistoryRecord newest() throws ChangesetRefused {
    return state
        .lastChange(zone)
        .orElseThrow(() ->
            new ChangesetRefused(
                Refused.Kind.NO_SUCH_ZONE, zone, "zone " + zone + " does not exist"));
  }

  /// Returns the history records after the last replacement of the whole zone, newest first.
  List<HistoryRecord> revertibleSteps() {
    return state.history(zone).orElse(List.of()).stream()
        .takeWhile(HistoryRecord::hasChanges)
        .toList();
  }

  /// Returns the edit that undoes one change, or all steps of its finished scheduled change.
  ///
  /// @throws ChangesetRefused if undoing the change would also revert part of a later change
  Reversal inverseOf(HistoryRecord change) throws ChangesetRefused {
    var steps = revertibleSteps();
    var reverted = new TimedHistory(this::data).stepsToUndo(change, steps);
    int oldest = steps.indexOf(reverted.getLast());
    if (oldest < 0) {
      throw ChangeSelector.notInHistory(zone, change.getAfter().getSerial());
    }
    var inverse = new LinkedHashMap<UpdatedRRsets.Key, RRsetChange>();
    var marks = new HashMap<UpdatedRRsets.Key, Boolean>();
    var later = new HashMap<UpdatedRRsets.Key, LaterChange>();
    var restrictionsThen = new HashMap<UpdatedRRsets.Key, RRsetChange>();
    for (var step : steps.subList(0, oldest + 1)) {
      var changes = data(step);
      changes.stream()
          .filter(each -> NoteKind.RESTRICTED.has(each.type()))
          .forEach(each -> restrictionsThen.put(key(each), each));
      if (!reverted.contains(step)) {
        changes.forEach(each -> later.putIfAbsent(key(each), new LaterChange(step, each.after())));
        continue;
      }
      requireUntouched(changes, later, steps, reverted.getFirst());
      changes.forEach(each -> later.remove(key(each)));
      addFormerMarks(step, key -> !later.containsKey(key), marks);
      for (var each : changes) {
        inverse.put(key(each), each.inverted());
        // A restored source record needs its former mark, even if a later change removed the mark.
        var restriction =
            restrictionsThen.get(
                new UpdatedRRsets.Key(each.owner(), NoteKind.RESTRICTED.on(each.type())));
        if (RrType.isPseudo(each.type()) && restriction != null) {
          inverse.put(key(restriction), restriction.inverted());
        }
      }
    }
    requireNoRevival(inverse.values(), steps.subList(0, steps.indexOf(reverted.getFirst())));
    int next = SerialArithmetic.next(newest().getAfter().getSerial());
    inverse.replaceAll((key, each) -> key.type() == RrType.SOA ? Soa.withSerial(each, next) : each);
    return new Reversal(inverse.values(), marks);
  }

  private void requireNoRevival(Collection<RRsetChange> inverse, List<HistoryRecord> later)
      throws ChangesetRefused {
    var ended = new TimedHistory(this::data).revivedBy(inverse, later);
    if (ended.isPresent()) {
      throw new ChangesetRefused(
          Refused.Kind.PRECONDITION,
          zone,
          "the undo would restore the temporary records of %s, although timed change %s has ended: set the RRset with swarmctl record set instead"
              .formatted(ended.get().rrsets().getFirst(), ended.get().id()));
    }
  }

  /// The newest change of an RRset that is to be kept.
  private record LaterChange(HistoryRecord step, @Nullable RRsetData result) {}

  /// Returns the changes of a history record, without the serial and the cluster's own data.
  List<RRsetChange> data(HistoryRecord step) {
    return state.withoutDnssec(zone, ZoneMessages.changes(AutomaticChanges.authored(step))).stream()
        .filter(change -> !Soa.isOfSerialAlone(change))
        .toList();
  }

  /// Rejects the undo if a later change modified one of the RRsets and has not been reverted.
  private void requireUntouched(
      List<RRsetChange> changes,
      Map<UpdatedRRsets.Key, LaterChange> later,
      List<HistoryRecord> steps,
      HistoryRecord newestReverted)
      throws ChangesetRefused {
    var conflict =
        changes.stream()
            .filter(change -> {
              var newer = later.get(key(change));
              return newer != null && !hasSameResult(change, newer);
            })
            .min(Comparator.comparingInt(change -> steps.indexOf(laterStep(later, change))));
    if (conflict.isPresent()) {
      var step = laterStep(later, conflict.get());
      var cause =
          " was changed again by %s at serial %s: %s"
              .formatted(
                  step.getAuthor(),
                  Integer.toUnsignedString(step.getAfter().getSerial()),
                  isInterleaved(step, newestReverted, steps)
                      ? "a timed change overlaps the other change, so set the RRset with swarmctl record set"
                      : remedy(step, steps));
      var error =
          EditError.ofRRset(
              conflict.get().owner(), NoteKind.recordType(conflict.get().type()), cause);
      throw new ChangesetRefused(ZoneMessages.refused(Refused.Kind.PRECONDITION, zone, error));
    }
  }

  /// A ZONEMD record that was deleted and restored has another digest, which no author chose.
  private boolean hasSameResult(RRsetChange change, LaterChange newer) {
    var since = new RRsetChange(change.owner(), change.type(), change.after(), newer.result());
    return Objects.equals(since.before(), since.after())
        || ZonemdRecords.isRecomputation(since, zone.origin());
  }

  /// Whether neither change can be undone before the other, because one lies between the steps of
  /// the other.
  private boolean isInterleaved(
      HistoryRecord obstacle, HistoryRecord newestReverted, List<HistoryRecord> steps) {
    var oldestOfObstacle = new TimedHistory(this::data).stepsToUndo(obstacle, steps).getLast();
    return steps.indexOf(oldestOfObstacle) > steps.indexOf(newestReverted);
  }

  private static HistoryRecord laterStep(
      Map<UpdatedRRsets.Key, LaterChange> later, RRsetChange change) {
    return Objects.requireNonNull(later.get(key(change))).step();
  }

  private String remedy(HistoryRecord obstacle, List<HistoryRecord> steps) {
    var notes = notes();
    return new TimedHistory(this::data)
        .changeOf(obstacle)
        .filter(id -> TimedNotes.find(notes, id).isPresent())
        .map(id ->
            "to end the timed change, run: swarmctl change cancel "
                + ShellCommand.word(zone)
                + " "
                + ShellCommand.word(id))
        .orElseGet(
            () -> "undo that change first: " + ChangeSelector.command(zone, obstacle, steps));
  }

  ZoneNotes notes() {
    try (var version = state.lease(zone).orElse(null)) {
      return version == null ? ZoneNotes.NONE : version.get().notes();
    }
  }

  private static UpdatedRRsets.Key key(RRsetChange change) {
    return new UpdatedRRsets.Key(change.owner(), change.type());
  }

  /// Returns whether the RRsets that have changed since a serial were dynamic at that serial.
  Map<UpdatedRRsets.Key, Boolean> marksAt(int serial) {
    var marks = new HashMap<UpdatedRRsets.Key, Boolean>();
    for (var step : state.history(zone).orElse(List.of())) {
      if (step.getAfter().getSerial() == serial) {
        break;
      }
      addFormerMarks(step, _ -> true, marks);
      if (step.getBefore().getSerial() == serial) {
        break;
      }
    }
    return marks;
  }

  /// Replaces the marks of newer steps with those from before this step.
  private static void addFormerMarks(
      HistoryRecord step,
      Predicate<UpdatedRRsets.Key> isReverted,
      Map<UpdatedRRsets.Key, Boolean> marks) {
    for (var change : step.getChanges().getChangesList()) {
      var key = new UpdatedRRsets.Key(ZoneMessages.name(change.getOwner()), change.getType());
      if (change.hasWasDynamic() && isReverted.test(key)) {
        marks.put(key, change.getWasDynamic());
      } else {
        marks.remove(key);
      }
    }
  }

  /// Returns the RRsets that only the cluster's ACME challenges have changed since a serial. A
  /// rollback must neither publish an old challenge nor delete a pending one.
  Set<UpdatedRRsets.Key> challengesSince(int serial) {
    var steps =
        state.history(zone).orElse(List.of()).stream()
            .takeWhile(step -> step.getAfter().getSerial() != serial)
            .toList();
    var keys = new HashSet<UpdatedRRsets.Key>();
    steps.stream()
        .filter(ChangeSources::isChallenge)
        .forEach(step -> data(step).forEach(change -> keys.add(key(change))));
    for (var step : steps) {
      if (!keys.isEmpty() && !ChangeSources.isChallenge(step)) {
        data(step).forEach(change -> keys.remove(key(change)));
      }
    }
    return keys;
  }
}
