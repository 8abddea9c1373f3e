package io.swarmdns.authority.state;

import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.RRsetChange;
import io.swarmdns.proto.RRsetChanges;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Handles derived data in history records. An automatic record changes only derived data, for
/// example because a health check failed.
public final class AutomaticChanges {
  private AutomaticChanges() {}

  /// Whether the cluster raises the zone's serial on its own, to sign or to update derived data.
  public static boolean occurIn(GroupView state, DomainName origin) {
    var zone = state.store.current().get(origin);
    return state.isSignedHere(origin) || zone != null && SourceRecord.anyIn(zone.current());
  }

  /// Copies the derived data of the current zone into the content that is about to replace it.
  ///
  /// @param text the new content; the caller's reference is exchanged for one to the result
  /// @param reach the reach of the source records that are new or changed
  public static ZoneVersion carryOver(GroupView state, ZoneVersion text, Reach reach) {
    try (var zone = state.store.lease(text.origin()).orElse(null)) {
      var current = Optional.ofNullable(zone).map(Lease::get);
      return DerivedData.carryOver(text, current, reach, state.store.hasher());
    }
  }

  /// Returns the changes that a rollback must consider: the serial, and whatever a person changed.
  public static List<RRsetChange> authored(HistoryRecord record) {
    var changes = record.getChanges().getChangesList();
    if (record.getAutomatic()) {
      return changes.stream().filter(change -> change.getType() == RrType.SOA).toList();
    }
    return changes.stream().anyMatch(change -> RrType.isPseudo(change.getType()))
        ? ZoneMessages.message(DerivedData.authored(ZoneMessages.changes(changes))).getChangesList()
        : changes;
  }

  /// Omits plans, health and variant signatures, which neither IXFR nor a rollback needs.
  static RRsetChanges withoutDerivedNotes(RRsetChanges changes) {
    var all = changes.getChangesList();
    return all.stream().noneMatch(change -> NoteKind.isDerived(change.getType()))
        ? changes
        : RRsetChanges.newBuilder()
            .addAllChanges(all.stream().filter(it -> !NoteKind.isDerived(it.getType())).toList())
            .build();
  }

  /// Returns a history in which each run of automatic records is replaced by its summary.
  public static List<HistoryRecord> abridgeAll(List<HistoryRecord> newestFirst) {
    var abridged = new ArrayList<HistoryRecord>();
    for (var record : newestFirst) {
      if (!record.getAutomatic()) {
        abridged.add(record);
      } else {
        boolean continues = !abridged.isEmpty() && abridged.getLast().getAutomatic();
        abridged.add(abridge(record, continues ? abridged.removeLast() : record));
      }
    }
    return abridged;
  }

  /// Summarizes consecutive automatic records in one small record. The summary keeps the history
  /// contiguous for rollbacks, but cannot serve an IXFR.
  static HistoryRecord abridge(HistoryRecord first, HistoryRecord last) {
    var soa =
        authored(last).getFirst().toBuilder().setBefore(authored(first).getFirst().getBefore());
    return last.toBuilder()
        .setAbridged(true)
        .setBefore(first.getBefore())
        .setChanges(RRsetChanges.newBuilder().addChanges(soa))
        .setComment("automatic changes, of which only the serials are kept")
        .build();
  }
}
