package io.swarmdns.authority.timed;

import io.swarmdns.proto.StoredTimedRRset;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.UnsignedZonemd;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/// Converts the previewed result of an edit into the parts of a timed change.
///
/// @param isReplaced selects the RRsets that the edit sets or deletes as a whole
public record TimedRRsets(
    ZoneVersion before, ZoneVersion after, BiPredicate<DomainName, Integer> isReplaced) {

  /// @param changes the edit's changes, without the cluster's DNSSEC records
  public List<TimedRRset> of(List<RRsetChange> changes) {
    var rrsets = new ArrayList<TimedRRset>();
    for (var change : DerivedData.authored(changes)) {
      if (isWritten(change)) {
        rrsets.add(convert(change));
      }
    }
    return rrsets;
  }

  /// An overlay stops inheriting the RRsets that conflict with an override, and inherits them again
  /// without any further step. A ZONEMD record that cannot be recomputed is removed by any change.
  private boolean isWritten(RRsetChange change) {
    int type = change.type();
    boolean staysInherited =
        OverlayRules.isInherited(before, change.owner(), type)
            && OverlayRules.isInherited(after, change.owner(), type);
    return (!NoteKind.isNote(type) || RrType.isPseudo(type))
        && !Soa.isOfSerialAlone(change)
        && !staysInherited
        && UnsignedZonemd.removalWarning(after, List.of(change)).isEmpty();
  }

  private TimedRRset convert(RRsetChange change) {
    var owner = change.owner();
    int type = change.type();
    var from = change.before();
    var to = change.after();
    boolean isInherited = OverlayRules.isInherited(before, owner, type);
    var rrset = new TimedRRset(owner, type, StoredTimedRRset.getDefaultInstance());
    boolean onlyAddsOrRemoves =
        rrset.without(from, to).isEmpty() != rrset.without(to, from).isEmpty();
    boolean isPartial =
        onlyAddsOrRemoves
            && !isReplaced.test(owner, type)
            && !isSingle(type)
            && !(isInherited && from != null);
    var stored =
        StoredTimedRRset.newBuilder()
            .setPartial(isPartial)
            .setInherited(
                isInherited
                    || TimedNotes.parts(before.notes(), owner, type).stream()
                        .anyMatch(other -> other.rrsets().getFirst().stored().getInherited()))
            .setDynamic(before.updated().contains(owner, type))
            .setRestricted(before.notes().at(owner).containsKey(NoteKind.RESTRICTED.on(type)));
    if (from != null) {
      stored.setBefore(
          TimedRRset.message(from.ttlSeconds(), rrset.without(from, isPartial ? to : null)));
    }
    if (to != null) {
      stored.setAfter(
          TimedRRset.message(to.ttlSeconds(), rrset.without(to, isPartial ? from : null)));
    }
    return new TimedRRset(owner, type, stored.build());
  }

  /// The records of these types cannot be combined freely with those of another change.
  private static boolean isSingle(int type) {
    return type == RrType.CNAME || type == RrType.DNAME || RrType.isPseudo(type);
  }
}
