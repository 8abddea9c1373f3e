package io.swarmdns.zone.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Prefix;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The notes of a reverse zone whose PTR records follow the addresses in other zones. A note at the
/// apex lists those zones, and each PTR RRset that the cluster maintains has a mark. Marked RRsets
/// are derived data ([DerivedData]).
public final class AutomaticPtrs {
  /// The type of the note that lists the IDs of the forward zones, as text.
  public static final int SOURCES = NoteKind.AUTOMATIC_PTR.on(RrType.SOA);

  /// The type of the mark, whose content is [#PUBLIC_NAMES] or [#PRIVATE_NAMES].
  public static final int MARK = NoteKind.AUTOMATIC_PTR.on(RrType.PTR);

  public static final RRsetData PUBLIC_NAMES = new RRsetData(0, List.of(new byte[] {1}));

  /// Marks an RRset with a name from a private zone. Only a private zone can have such an RRset.
  public static final RRsetData PRIVATE_NAMES = new RRsetData(0, List.of(new byte[] {2}));

  /// Follows the ID of a forward zone that is followed only while it is public.
  private static final String PUBLIC_ONLY = " public";

  private AutomaticPtrs() {}

  /// Returns the forward zones that a reverse zone follows.
  public static List<ZoneId> sources(ZoneVersion zone) {
    return records(zone).map(AutomaticPtrs::source).toList();
  }

  /// Decodes one record of the [#SOURCES] note.
  public static ZoneId source(byte[] record) {
    return ZoneId.parse(new String(record, US_ASCII).split(" ", -1)[0]);
  }

  /// Marks a record of the [#SOURCES] note: the author could no longer read the names of this
  /// forward zone if it became private.
  public static byte[] asPublicOnly(byte[] record) {
    return (new String(record, US_ASCII).replace(PUBLIC_ONLY, "") + PUBLIC_ONLY).getBytes(US_ASCII);
  }

  private static boolean isPublicOnly(ZoneVersion reverse, ZoneId source) {
    return records(reverse)
        .anyMatch(record ->
            source(record).equals(source) && new String(record, US_ASCII).endsWith(PUBLIC_ONLY));
  }

  private static Stream<byte[]> records(ZoneVersion zone) {
    var note = zone.notes().at(zone.origin()).get(SOURCES);
    return note == null ? Stream.empty() : note.records().stream();
  }

  /// Returns the addresses that the operator has declared for a classless reverse zone.
  public static Optional<Prefix> network(ZoneVersion zone) {
    return records(zone).findFirst().flatMap(AutomaticPtrs::network);
  }

  /// Decodes the network that may follow the zone's ID in a record of the [#SOURCES] note.
  public static Optional<Prefix> network(byte[] record) {
    return Stream.of(new String(record, US_ASCII).replace(PUBLIC_ONLY, "").split(" ", -1))
        .skip(1)
        .findFirst()
        .map(Prefix::parse);
  }

  /// Returns whether the names of one of its forward zones may now appear in a reverse zone.
  public static boolean accepts(ZoneVersion reverse, ZoneId source, boolean isSourcePrivate) {
    return obstacle(reverse, source, isSourcePrivate).isEmpty()
        && !(isSourcePrivate && isPublicOnly(reverse, source));
  }

  /// Returns the operation that replaces the forward zones of a reverse zone.
  ///
  /// @param network the addresses of a classless reverse zone
  public static EditOperation setSources(
      DomainName origin, Collection<ZoneId> sources, Optional<Prefix> network) {
    var suffix = network.map(it -> " " + it).orElse("");
    var records = sources.stream().map(zone -> (zone + suffix).getBytes(US_ASCII)).toList();
    return records.isEmpty()
        ? new EditOperation.DeleteRRset(origin, SOURCES)
        : new EditOperation.SetRRset(origin, SOURCES, 0, records);
  }

  /// Returns why a forward zone's names must not appear in a reverse zone, if they must not.
  public static Optional<String> obstacle(
      ZoneVersion reverse, ZoneId source, boolean isSourcePrivate) {
    if (!source.isInDefaultView() && !source.view().equals(reverse.id().view())) {
      return Optional.of(
          "the names of %s can only appear in a reverse zone of view %s"
              .formatted(source, source.view()));
    }
    return isSourcePrivate && !reverse.isPrivate()
        ? Optional.of(
            "zone %s is private, so its names can only appear in a private reverse zone"
                .formatted(source))
        : Optional.empty();
  }

  /// Returns the owners of the automatic PTR RRsets, in canonical order.
  public static List<DomainName> owners(ZoneVersion zone) {
    return zone.notes().byOwner().entrySet().stream()
        .filter(name -> name.getValue().containsKey(MARK))
        .map(Map.Entry::getKey)
        .toList();
  }

  /// Returns whether a name's PTR RRset is automatic.
  public static boolean isAt(ZoneVersion zone, DomainName owner) {
    return zone.notes().at(owner).containsKey(MARK);
  }

  /// Returns whether an automatic PTR RRset has a name from a private zone.
  public static boolean hasPrivateNames(ZoneVersion zone) {
    return zone.notes().byOwner().values().stream()
        .anyMatch(notes -> PRIVATE_NAMES.equals(notes.get(MARK)));
  }

  /// Returns whether a name with these record types can have an automatic PTR RRset.
  public static boolean hasRoom(Collection<Integer> authoredTypes) {
    return !authoredTypes.contains(RrType.PTR) && !authoredTypes.contains(RrType.CNAME);
  }

  /// Copies the forward zones and the automatic RRsets into the content that replaces a zone.
  ///
  /// @param text the new content; the caller's reference is exchanged for one to the result
  /// @param current the zone that is being replaced, which the caller keeps alive
  public static ZoneVersion carryOver(ZoneVersion text, ZoneVersion current, NameHash hasher) {
    var sources = current.notes().at(current.origin()).get(SOURCES);
    if (sources == null) {
      return text;
    }
    var lookup = new OwnerLookup(hasher);
    var draft = new ZoneDraft(text, lookup, new NodeRRsets(text.origin()));
    draft.put(text.origin(), SOURCES, sources);
    for (var owner : owners(current)) {
      if (hasRoom(draft.types(owner))) {
        var rrsets = DerivedData.rrsets(current, owner, lookup);
        draft.put(owner, RrType.PTR, rrsets.get(RrType.PTR));
        draft.put(owner, MARK, rrsets.get(MARK));
      }
    }
    return Derivations.applyDraft(text, draft, hasher);
  }
}
