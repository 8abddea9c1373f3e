package io.swarmdns.authority.edit;

import io.swarmdns.authority.timed.TimedChange;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.UpdatedRRsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Finds the steps of a timed change in a zone's history.
///
/// @param data returns the authored changes of a history record
record TimedHistory(Function<HistoryRecord, List<RRsetChange>> data) {

  /// Steps are due by the clocks of most nodes, whereas the history has the leader's time.
  private static final long CLOCK_SKEW_MILLIS = 2_000;

  /// Returns the history records that an undo of one record reverts, newest first. A scheduled
  /// change that has finished is undone as a whole, because undoing one step would leave a lowered
  /// TTL and a stopped change.
  ///
  /// @param history newest first
  List<HistoryRecord> stepsToUndo(HistoryRecord selected, List<HistoryRecord> history) {
    var id = changeOf(selected);
    if (id.isEmpty()) {
      return List.of(selected);
    }
    var steps = history.stream().filter(step -> changeOf(step).equals(id)).toList();
    return !steps.isEmpty() && hasFinished(id.get(), steps) ? steps : List.of(selected);
  }

  /// Whether the history has all steps of a scheduled change that has ended with its new records.
  private boolean hasFinished(String id, List<HistoryRecord> steps) {
    var stored = parts(steps.getLast(), id, RRsetChange::after);
    boolean isComplete =
        parts(steps.getLast(), id, RRsetChange::before).isEmpty()
            && parts(steps.getFirst(), id, RRsetChange::after).isEmpty();
    return isComplete
        && stored.stream().noneMatch(TimedChange::isTemporary)
        && changeRecords(steps);
  }

  /// A cancelled change has left the records as they were.
  private boolean changeRecords(List<HistoryRecord> steps) {
    var newest = new HashMap<UpdatedRRsets.Key, RRsetChange>();
    var net = new HashMap<UpdatedRRsets.Key, Boolean>();
    for (var step : steps) {
      for (var change : data.apply(step)) {
        var key = new UpdatedRRsets.Key(change.owner(), change.type());
        var result = newest.computeIfAbsent(key, _ -> change).after();
        net.put(
            key, !NoteKind.TIMED.has(change.type()) && !Objects.equals(change.before(), result));
      }
    }
    return net.containsValue(true);
  }

  private List<TimedChange> parts(
      HistoryRecord step, String id, Function<RRsetChange, @Nullable RRsetData> side) {
    return data.apply(step).stream()
        .filter(change -> NoteKind.TIMED.has(change.type()))
        .flatMap(note -> TimedNotes.parts(note.owner(), note.type(), side.apply(note)).stream())
        .filter(part -> part.id().equals(id))
        .toList();
  }

  /// Returns a temporary change that has ended in one of the later steps, and whose records an undo
  /// would publish again.
  Optional<TimedChange> revivedBy(Collection<RRsetChange> inverse, List<HistoryRecord> later) {
    var writes = new HashMap<UpdatedRRsets.Key, RRsetChange>();
    inverse.forEach(it -> writes.put(new UpdatedRRsets.Key(it.owner(), it.type()), it));
    for (var step : later) {
      var id = changeOf(step).filter(it -> parts(step, it, RRsetChange::after).isEmpty());
      for (var part : id.map(it -> parts(step, it, RRsetChange::before)).orElse(List.of())) {
        var rrset = part.rrsets().getFirst();
        var write = writes.get(rrset.key());
        if (part.isTemporary()
            && part.isStarted()
            && write != null
            && rrset.overlap(rrset.added(), write.after())
            && !rrset.overlap(rrset.added(), write.before())) {
          return Optional.of(part);
        }
      }
    }
    return Optional.empty();
  }

  /// Whether the cluster has made a step of a timed change at its due time, rather than on request.
  boolean isScheduledStep(HistoryRecord step) {
    var id = changeOf(step);
    return id.isPresent()
        && parts(step, id.get(), RRsetChange::before).stream()
            .anyMatch(part ->
                !part.isStopped() && part.dueMillis() <= step.getTimeMillis() + CLOCK_SKEW_MILLIS);
  }

  /// Returns the ID of the timed change of which a history record is a step. Returns empty if the
  /// record also changes anything else, as a rollback can.
  Optional<String> changeOf(HistoryRecord step) {
    if (step.getChanges().getChangesList().stream()
        .noneMatch(it -> NoteKind.TIMED.has(it.getType()))) {
      return Optional.empty();
    }
    var changes = data.apply(step);
    var ids = TimedNotes.changedIds(changes);
    var timed = new HashSet<UpdatedRRsets.Key>();
    var changed = new HashSet<UpdatedRRsets.Key>();
    for (var change : changes) {
      var key = new UpdatedRRsets.Key(change.owner(), NoteKind.recordType(change.type()));
      changed.add(key);
      if (NoteKind.TIMED.has(change.type())) {
        timed.add(key);
      }
    }
    return ids.size() == 1 && timed.equals(changed) ? ids.stream().findFirst() : Optional.empty();
  }
}
