package io.swarmdns.authority.timed;

import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// The content of a zone without temporary records and lowered TTLs, for exports and copies.
public final class PermanentState {
  private PermanentState() {}

  /// Returns the changes that lead from the served records to the permanent ones. The change of a
  /// dynamic RRset is marked. The caller must hold a lease on the version.
  public static List<RRsetChange> changes(ZoneVersion zone, NameHash hasher) {
    var steps = new TimedSteps(zone, hasher);
    var changes = new LinkedHashMap<UpdatedRRsets.Key, RRsetChange>();
    for (var change : TimedNotes.changes(zone.notes())) {
      if (!change.isInEffect()) {
        continue;
      }
      // A change that others have overwritten will stop, and then only its TTL is restored.
      boolean isReverted =
          change.isStarted() && change.isTemporary() && steps.conflict(change).isEmpty();
      for (var rrset : change.rrsets()) {
        var earlier = changes.get(rrset.key());
        var served = steps.current(rrset);
        var permanent =
            isReverted
                ? rrset.transition(
                    earlier == null ? served : earlier.after(), rrset.after(), rrset.before())
                : steps.withRestoredTtl(change, rrset);
        if ((isReverted || !rrset.isPartial())
            && (earlier != null || !rrset.isSame(served, permanent))) {
          var writes = new ArrayList<>(steps.writeBack(rrset, permanent));
          if (isReverted && zone.isOverlay() && !rrset.stored().getInherited()) {
            writes.add(OverlayRules.overriding(zone, rrset.owner(), rrset.type()));
          }
          for (var write : writes) {
            changes.put(new UpdatedRRsets.Key(write.owner(), write.type()), write);
          }
        }
      }
    }
    return List.copyOf(changes.values());
  }
}
