package io.swarmdns.admin.lookup;

import io.swarmdns.authority.guard.Dependencies;
import io.swarmdns.authority.guard.RecordTarget;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.proto.NameReference;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneNotes;
import java.util.ArrayList;
import java.util.List;

/// A reference in a record that a step of a timed change will write.
record PendingReference(RecordTarget record, String changeId, long dueMillis) {
  static List<PendingReference> in(ZoneNotes notes) {
    var references = new ArrayList<PendingReference>();
    for (var change : TimedNotes.changes(notes)) {
      for (var rrset : change.rrsets()) {
        var write = new RRsetChange(rrset.owner(), rrset.type(), null, change.pending(rrset));
        for (var record : Dependencies.added(write)) {
          references.add(new PendingReference(record, change.id(), change.pendingMillis()));
        }
      }
    }
    return references;
  }

  NameReference.Builder message(ZoneId zone) {
    return ReferenceSearch.reference(zone, record).setTimedChange(changeId).setDueMillis(dueMillis);
  }
}
