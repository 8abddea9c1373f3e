package io.swarmdns.authority.edit;

import io.swarmdns.authority.settings.SourcePlans;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SharedPlans;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.SteeredRRset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the copy of a deleted pool or policy that a zone has stored for a name. Any edit can use
/// the name's current copy, and a rollback or undo can also use the copies in the zone's history.
/// Each instance handles one change of one zone.
final class StoredPlans {
  private final GroupContents state;
  private final ZoneEditRequest edit;

  /// For each name, the notes that the records of the history replaced, newest first.
  private @Nullable Map<DomainName, List<Map<Integer, RRsetData>>> formerNotes;

  StoredPlans(GroupContents state, ZoneEditRequest edit) {
    this.state = state;
    this.edit = edit;
  }

  /// Returns the plans that the settings define for a record, or else its stored plans.
  ///
  /// @throws IllegalArgumentException if there are neither
  List<SteeringPlan> resolve(SourcePlans defined, SourceRecord source) {
    try {
      return defined.of(source);
    } catch (IllegalArgumentException e) {
      return current(source).or(() -> former(source)).orElseThrow(() -> e);
    }
  }

  private Optional<List<SteeringPlan>> current(SourceRecord source) {
    try (var version = state.lease(edit.zone()).orElse(null)) {
      return version == null
          ? Optional.empty()
          : plans(version.get().notes().at(source.owner()), source);
    }
  }

  private Optional<List<SteeringPlan>> former(SourceRecord source) {
    if (!(edit instanceof ZoneEditRequest.RollBack || edit instanceof ZoneEditRequest.Undo)) {
      return Optional.empty();
    }
    if (formerNotes == null) {
      formerNotes = readHistory();
    }
    return formerNotes.getOrDefault(source.owner(), List.of()).stream()
        .flatMap(notes -> plans(notes, source).stream())
        .findFirst();
  }

  private Map<DomainName, List<Map<Integer, RRsetData>>> readHistory() {
    var all = new HashMap<DomainName, List<Map<Integer, RRsetData>>>();
    for (var record : state.history(edit.zone()).orElse(List.of())) {
      var byOwner = new HashMap<DomainName, Map<Integer, RRsetData>>();
      for (var change : ZoneMessages.changes(record.getChanges().getChangesList())) {
        var before = change.before();
        if (before != null && NoteKind.isNote(change.type())) {
          byOwner
              .computeIfAbsent(change.owner(), _ -> new HashMap<>())
              .put(change.type(), SharedPlans.interned(change.type(), before));
        }
      }
      byOwner.forEach(
          (owner, notes) -> all.computeIfAbsent(owner, _ -> new ArrayList<>()).add(notes));
    }
    return all;
  }

  /// Returns the plans in the notes of a name, if the notes refer to the same pool or policy.
  private static Optional<List<SteeringPlan>> plans(
      Map<Integer, RRsetData> notes, SourceRecord source) {
    var record = notes.get(source.type());
    if (record == null
        || !new RRsetData(source.ttlSeconds(), record.records())
            .isSame(source.type(), source.data())) {
      return Optional.empty();
    }
    var plans = SteeredRRset.in(notes).stream().map(SteeredRRset::plan).toList();
    return plans.isEmpty() ? Optional.empty() : Optional.of(plans);
  }
}
