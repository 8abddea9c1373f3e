package io.swarmdns.authority.timed;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;

/// Records that belong to a timed change, and that zone-wide edits must leave alone.
///
/// @param dueMillis when a step will write the records; 0 if no step will
public record TimedRecords(
    String changeId, DomainName owner, int type, RRsetData data, long dueMillis) {
  /// Returns the served records of all timed changes, those that a step will write, and the new
  /// records of a change that has stopped before its switch. The caller must hold a lease on the
  /// version.
  public static List<TimedRecords> in(ZoneVersion zone, NameHash hasher) {
    var all = new ArrayList<TimedRecords>();
    var steps = new TimedSteps(zone, hasher);
    for (var change : TimedNotes.changes(zone.notes())) {
      for (var rrset : change.rrsets()) {
        var served = steps.current(rrset);
        if (served != null) {
          var records = rrset.isPartial() ? rrset.ownRecordsIn(served) : served.records();
          all.add(of(change, rrset, new RRsetData(served.ttlSeconds(), records), 0));
        }
        var pending = change.pending(rrset);
        if (pending != null) {
          all.add(of(change, rrset, pending, change.pendingMillis()));
        }
        var withheld = change.isStopped() && !change.isStarted() ? rrset.after() : null;
        if (withheld != null) {
          all.add(of(change, rrset, withheld, 0));
        }
      }
    }
    all.removeIf(records -> records.data().records().isEmpty());
    return all;
  }

  private static TimedRecords of(
      TimedChange change, TimedRRset rrset, RRsetData data, long dueMillis) {
    return new TimedRecords(change.id(), rrset.owner(), rrset.type(), data, dueMillis);
  }
}
