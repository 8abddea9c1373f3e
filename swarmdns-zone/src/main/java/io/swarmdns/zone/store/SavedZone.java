package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/// Selects the data that a restore of one zone brings back: everything except derived data, which
/// the cluster derives again from its current state.
///
/// @param zone the zone in the backup, with any hash seed; the caller keeps it alive
/// @param as the ID of the restored zone
public record SavedZone(ZoneVersion zone, ZoneId as) {

  /// A copy is a separate zone without timed changes. Forward zones apply only to the original zone
  /// name.
  private boolean keepsNote(int type) {
    if (NoteKind.OVERLAY.has(type) || NoteKind.OVERRIDE.has(type) || NoteKind.TIMED.has(type)) {
      return as.equals(zone.id());
    }

    return NoteRule.RESTORED.includes(type)
        && (type != AutomaticPtrs.SOURCES || as.origin().equals(zone.origin()));
  }

  /// Builds the zone to restore. The caller owns one reference to the result.
  ///
  /// @param omits selects further RRsets to omit, by owner name and type
  /// @throws IllegalArgumentException if the data does not fit under the new zone name
  public ZoneVersion build(BiPredicate<DomainName, Integer> omits, NameHash hasher) {
    var moved = new MovedApex(zone.origin(), as.origin());
    var updated = UpdatedRRsets.NONE;
    var rrsets = new NodeRRsets(zone.origin());
    var nodes = zone.nodes();
    try (var builder = new ZoneBuilder(as, hasher)) {
      for (long node = nodes.next(); node != 0; node = nodes.next()) {
        var owner = NodeNames.absolute(node, zone.origin());
        rrsets.read(node);
        var kept = new TreeMap<Integer, RRsetData>();
        for (int i = 0; i < rrsets.count(); i++) {
          if (!omits.test(owner, rrsets.type(i))
              && !Ownership.of(zone, owner, rrsets.type(i)).isDerived()) {
            kept.put(rrsets.type(i), rrsets.data(i));
          }
        }
        for (var rrset : (as.equals(zone.id()) ? kept : moved.rrsets(kept)).entrySet()) {
          byte[] name = moved.owner(owner).wire();
          int type = rrset.getKey();
          for (byte[] data : rrset.getValue().records()) {
            builder.record(
                name, name.length, type, rrset.getValue().ttlSeconds(), data, 0, data.length, 0);
          }
          if (Ownership.of(zone, owner, type) == Ownership.UPDATE_CLIENT) {
            updated = updated.with(moved.owner(owner), type);
          }
        }
      }
      var notes = notes(moved);
      var version = builder.build();
      if (builder.problemCount() > 0) {
        version.release();
        throw new IllegalArgumentException(builder.problems().getFirst().message());
      }
      version.rememberNotes(notes);
      version.rememberUpdated(updated);
      return version;
    }
  }

  private ZoneNotes notes(MovedApex moved) {
    var notes = ZoneNotes.NONE;
    for (var name : zone.notes().byOwner().entrySet()) {
      var all = as.equals(zone.id()) ? name.getValue() : moved.rrsets(name.getValue());
      for (var note : all.entrySet()) {
        if (keepsNote(note.getKey())) {
          notes = notes.with(moved.owner(name.getKey()), note.getKey(), note.getValue());
        }
      }
    }
    return notes;
  }

  /// Applies exactly the given changes to an unpublished version, in exchange for the caller's
  /// reference.
  public static ZoneVersion edited(ZoneVersion zone, List<RRsetChange> changes, NameHash hasher) {
    var next = ZoneEditor.apply(zone, changes, new Workbench(hasher));
    zone.release();
    return next;
  }

  /// Returns the differences in the restored notes, other than source records and privacy.
  public static Stream<RRsetChange> noteChanges(ZoneNotes before, ZoneNotes after) {
    return union(before.byOwner().keySet(), after.byOwner().keySet())
        .flatMap(owner ->
            union(before.at(owner).keySet(), after.at(owner).keySet())
                .filter(type ->
                    NoteRule.RESTORED.includes(type)
                        && !RrType.isPseudo(type)
                        && type != AliasFamilies.FIXED
                        && type != PrivacyMark.TYPE)
                .map(type ->
                    new RRsetChange(
                        owner, type, before.at(owner).get(type), after.at(owner).get(type))))
        .filter(change -> !Objects.equals(change.before(), change.after()));
  }

  private static <T> Stream<T> union(Set<T> one, Set<T> other) {
    return Stream.concat(one.stream(), other.stream()).distinct();
  }

  /// Like [#edited], for a published version, whose memory only its store may extend. The caller
  /// keeps its reference.
  public static ZoneVersion editedCopy(
      ZoneVersion zone, List<RRsetChange> changes, NameHash hasher) {
    return edited(ImageCompaction.imageOf(zone, hasher), changes, hasher);
  }
}
