package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The notes that treat the two address families of an ALIAS record differently.
public final class AliasFamilies {
  public static final List<Integer> TYPES = List.of(RrType.A, RrType.AAAA);

  /// The note that names the type of the owner's own address records.
  public static final int FIXED = NoteKind.FIXED_FAMILY.on(RrType.ALIAS);

  /// A [NoteKind#NO_ADDRESSES] note: no lookup of the family has succeeded yet.
  public static final RRsetData UNKNOWN = new RRsetData(0, List.of(new byte[] {0}));

  /// A [NoteKind#NO_ADDRESSES] note: the target has only addresses of the fixed family.
  public static final RRsetData ABSENT = new RRsetData(0, List.of(new byte[] {1}));

  private AliasFamilies() {}

  private static RRsetData mark(int type) {
    return new RRsetData(0, List.of(new byte[] {(byte) type}));
  }

  /// Returns the [#FIXED] note for a name with these authored types, or null.
  public static @Nullable RRsetData markFor(Set<Integer> authored) {
    return authored.contains(RrType.ALIAS)
        ? TYPES.stream()
            .filter(authored::contains)
            .findFirst()
            .map(AliasFamilies::mark)
            .orElse(null)
        : null;
  }

  public static boolean isFixed(Map<Integer, RRsetData> notes, int type) {
    return TYPES.contains(type) && mark(type).equals(notes.get(FIXED));
  }

  /// Sets the marks in a version that has no derived data and is not shared yet.
  static void markAll(ZoneVersion zone, NameHash hasher) {
    var lookup = new OwnerLookup(hasher);
    var buffer = new NodeRRsets(zone.origin());
    for (var source : SourceRecord.in(zone)) {
      zone.rememberNotes(
          zone.notes()
              .with(
                  source.owner(),
                  FIXED,
                  markFor(lookup.rrsets(zone, source.owner(), buffer).keySet())));
    }
  }

  /// Returns the address types for which a name's ALIAS record has no result.
  public static List<Integer> unresolved(ZoneVersion zone, DomainName owner, OwnerLookup lookup) {
    var notes = zone.notes().at(owner);
    if (!notes.containsKey(RrType.ALIAS)) {
      return List.of();
    }
    long node = lookup.find(zone, owner);
    boolean hasResult =
        SourceRecord.DERIVED_TYPES.stream()
            .anyMatch(
                type -> !isFixed(notes, type) && node != 0 && OwnerNode.rrset(node, type) != 0);
    return TYPES.stream()
        .filter(type ->
            !isFixed(notes, type)
                && notes
                    .getOrDefault(NoteKind.NO_ADDRESSES.on(type), hasResult ? ABSENT : UNKNOWN)
                    .equals(UNKNOWN))
        .toList();
  }
}
