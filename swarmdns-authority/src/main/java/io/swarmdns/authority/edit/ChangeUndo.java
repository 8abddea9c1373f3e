package io.swarmdns.authority.edit;

import io.swarmdns.authority.state.AutomaticChanges;
import io.swarmdns.authority.state.ChangeSources;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.ZoneHistory;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.text.RecordTypes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// Computes the inverse of one change in a zone's history, so that the change can be undone while
/// later changes are kept.
record ChangeUndo(GroupContents state, ZoneId zone) {

  /// Returns the RRset changes that undo one change.
  ///
  /// @param serial the SOA serial that the change produced
  /// @throws ChangesetRefused if the history does not contain the change, or if undoing it would
  ///   also revert part of a later change
  List<RRsetChange> inverseOf(int serial) throws ChangesetRefused {
    var later = new HashMap<UpdatedRRsets.Key, HistoryRecord>();
    var marksThen = new HashMap<UpdatedRRsets.Key, RRsetChange>();
    var steps = state.history(zone).orElse(List.of());
    for (var step : steps.stream().takeWhile(HistoryRecord::hasChanges).toList()) {
      var changes = data(step);
      changes.stream()
          .filter(change -> NoteKind.RESTRICTED.has(change.type()))
          .forEach(change -> marksThen.put(key(change), change));
      if (step.getAfter().getSerial() == serial && !ZoneHistory.keepsRecords(step)) {
        if (step.getAutomatic()) {
          throw new ChangesetRefused(
              Refused.Kind.INVALID,
              zone,
              "cannot undo serial "
                  + Integer.toUnsignedString(serial)
                  + ": it is an automatic change of derived records; change the pool or the"
                  + " source record instead");
        }
        if (ChangeSources.isChallenge(step)) {
          throw new ChangesetRefused(
              Refused.Kind.INVALID,
              zone,
              "cannot undo serial "
                  + Integer.toUnsignedString(serial)
                  + ": the cluster adds and deletes its own ACME challenges");
        }
        requireUntouched(changes, later);
        int next = SerialArithmetic.next(steps.getFirst().getAfter().getSerial());
        // A restored source record needs its former mark, even if a later change removed the mark.
        var marks =
            changes.stream()
                .filter(change -> RrType.isPseudo(change.type()))
                .map(it -> new UpdatedRRsets.Key(it.owner(), NoteKind.RESTRICTED.on(it.type())))
                .flatMap(mark -> Stream.ofNullable(marksThen.get(mark)));
        return Stream.concat(changes.stream(), marks)
            .distinct()
            .map(RRsetChange::inverted)
            .map(change -> change.type() == RrType.SOA ? Soa.withSerial(change, next) : change)
            .toList();
      }
      changes.forEach(change -> later.putIfAbsent(key(change), step));
    }
    throw new ChangesetRefused(
        Refused.Kind.NO_SUCH_SERIAL,
        zone,
        "cannot undo serial "
            + Integer.toUnsignedString(serial)
            + ": it is not in the zone's history, or the whole"
            + " zone has since been replaced or signed");
  }

  private List<RRsetChange> data(HistoryRecord step) {
    return state.withoutDnssec(zone, ZoneMessages.changes(AutomaticChanges.authored(step))).stream()
        .filter(change -> !Soa.isOfSerialAlone(change))
        .toList();
  }

  /// Rejects the undo if a later change modified one of the RRsets and has not been reverted.
  ///
  /// @param later for each RRset, the newest history record that modified the RRset
  private void requireUntouched(
      List<RRsetChange> changes, Map<UpdatedRRsets.Key, HistoryRecord> later)
      throws ChangesetRefused {
    for (var change : changes) {
      var step = later.get(key(change));
      if (step != null && data(step).stream().noneMatch(newer -> hasSameResult(newer, change))) {
        boolean isTimed = changes.stream().anyMatch(each -> NoteKind.TIMED.has(each.type()));
        throw new ChangesetRefused(
            Refused.Kind.PRECONDITION,
            zone,
            "%s %s was changed again by %s at serial %s: %s"
                .formatted(
                    change.owner(),
                    RecordTypes.name(NoteKind.recordType(change.type())),
                    step.getAuthor(),
                    Integer.toUnsignedString(step.getAfter().getSerial()),
                    isTimed
                        ? "to end a timed change, use swarmctl change cancel"
                        : "undo that change first"));
      }
    }
  }

  /// Whether both changes leave the same RRset with the same content, which means that any changes
  /// in between were reverted.
  private static boolean hasSameResult(RRsetChange newer, RRsetChange older) {
    return key(newer).equals(key(older)) && Objects.equals(newer.after(), older.after());
  }

  private static UpdatedRRsets.Key key(RRsetChange change) {
    return new UpdatedRRsets.Key(change.owner(), change.type());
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
