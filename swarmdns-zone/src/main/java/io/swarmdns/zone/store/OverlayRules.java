package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Defines the content of an overlay zone, one name at a time.
///
/// An overlay is stored as a complete zone. A [NoteKind#OVERRIDE] note marks each RRset that the
/// overlay decides itself: the RRset is added or replaced if it exists, and otherwise hidden. All
/// other RRsets are inherited from the base zone, unless they conflict with an override. Notes and
/// derived data follow their RRset. DNSSEC records and the serial are never inherited.
///
/// Not thread-safe. The caller must keep the versions alive.
public final class OverlayRules {
  /// Deleting this note drops all overrides of a name.
  public static final int ALL_OVERRIDES = NoteKind.OVERRIDE.on(RrType.ANY);

  static final int OVERLAY_MARK = NoteKind.OVERLAY.on(RrType.SOA);
  static final RRsetData MARK = new RRsetData(0, List.of(new byte[] {1}));
  static final List<Integer> KEY_TYPES = List.of(RrType.DNSKEY, RrType.CDS, RrType.CDNSKEY);

  private static final Set<Integer> SIGNER_TYPES =
      Set.of(RrType.RRSIG, RrType.NSEC, RrType.NSEC3, RrType.NSEC3PARAM);

  private final ZoneVersion base;
  private final ZoneNotes marks;
  private final Function<DomainName, Map<Integer, RRsetData>> overlay;
  private final OwnerLookup lookup;
  private final NodeRRsets buffer;

  /// @param rrsets the RRsets and notes that the overlay must have at a name, with the base zone's
  ///   serial in an inherited SOA record
  /// @param conflicts for each type that is not inherited because of a conflict, the reason
  public record Content(Map<Integer, RRsetData> rrsets, Map<Integer, String> conflicts) {}

  /// @param marks notes that contain the overlay's override marks
  /// @param overlay returns the overlay's present RRsets and notes at a name
  OverlayRules(
      ZoneVersion base,
      ZoneNotes marks,
      Function<DomainName, Map<Integer, RRsetData>> overlay,
      OwnerLookup lookup) {
    this.base = base;
    this.marks = marks;
    this.overlay = overlay;
    this.lookup = lookup;
    buffer = new NodeRRsets(base.origin());
  }

  public static OverlayRules of(ZoneVersion base, ZoneVersion overlay, NameHash hasher) {
    var lookup = new OwnerLookup(hasher);
    var buffer = new NodeRRsets(base.origin());
    return new OverlayRules(
        base, overlay.notes(), name -> lookup.rrsets(overlay, name, buffer), lookup);
  }

  /// Returns whether the zone is an overlay that leaves this RRset to its base zone.
  public static boolean isInherited(ZoneVersion zone, DomainName owner, int type) {
    return zone.isOverlay() && !zone.notes().at(owner).containsKey(NoteKind.OVERRIDE.on(type));
  }

  /// Returns the change that marks an RRset of an overlay as an override.
  public static RRsetChange overriding(ZoneVersion overlay, DomainName owner, int type) {
    int mark = NoteKind.OVERRIDE.on(type);
    return new RRsetChange(owner, mark, overlay.notes().at(owner).get(mark), MARK);
  }

  /// Returns whether the signer maintains this type.
  boolean isDnssec(DomainName owner, int type) {
    return SIGNER_TYPES.contains(type)
        || NoteKind.VARIANT_SIGNATURES.has(type)
        || (KEY_TYPES.contains(type) || type == RrType.ZONEMD) && owner.equals(base.origin());
  }

  /// Returns whether the RRset or note is either inherited or overridden.
  boolean isInheritable(DomainName owner, int type) {
    return !isDnssec(owner, type) && !NoteRule.INHERITED.excludes(type);
  }

  /// Returns the type of the RRset that an RRset or note follows.
  static int principal(int type, Optional<SourceRecord> source, Map<Integer, RRsetData> notes) {
    int recordType = NoteKind.recordType(type);
    boolean mayBeDerived = !NoteKind.isNote(type) || NoteKind.isDerived(type);
    return mayBeDerived && source.isPresent() && source.get().covers(recordType, notes)
        ? source.get().type()
        : recordType;
  }

  /// Returns all RRsets and notes of the base zone at a name.
  Map<Integer, RRsetData> inBase(DomainName owner) {
    return lookup.rrsets(base, owner, buffer);
  }

  public Content at(DomainName owner) {
    var own = overrides(owner);
    var content = new Content(new TreeMap<>(own), new TreeMap<>());
    var offered = inBase(owner);
    var source = SourceRecord.of(owner, offered);
    offered.forEach((type, data) -> {
      int principal = principal(type, source, offered);
      if (isInheritable(owner, type) && !isOverridden(owner, principal)) {
        var conflict = conflict(owner, principal, own, offered);
        if (conflict == null) {
          content.rrsets.putIfAbsent(type, data);
        } else if (type == principal) {
          content.conflicts.put(type, conflict);
        }
      }
    });
    return content;
  }

  /// Returns whether the overlay has the content that it must have at a name.
  public boolean isCurrent(DomainName owner) {
    var wanted = at(owner).rrsets;
    var present = new TreeMap<>(overlay.apply(owner));
    present.keySet().removeIf(type -> !isInheritable(owner, type));
    return present.keySet().equals(wanted.keySet())
        && wanted.keySet().stream().allMatch(it -> isSame(it, present.get(it), wanted.get(it)));
  }

  /// Compares two RRsets, ignoring the serial of an SOA record.
  static boolean isSame(int type, @Nullable RRsetData a, @Nullable RRsetData b) {
    if (a == null || b == null) {
      return a == null && b == null;
    }
    return a.isSame(type, type == RrType.SOA ? Soa.withSerial(b, Soa.serial(a)) : b);
  }

  private boolean isOverridden(DomainName owner, int type) {
    return marks.at(owner).containsKey(NoteKind.OVERRIDE.on(type));
  }

  /// Returns the RRsets that the overlay adds or replaces at a name, with their notes.
  private Map<Integer, RRsetData> overrides(DomainName owner) {
    if (marks.at(owner).keySet().stream().noneMatch(NoteKind.OVERRIDE::has)) {
      return Map.of();
    }
    var own = new TreeMap<>(overlay.apply(owner));
    own.keySet().removeIf(type -> RrType.isPseudo(type) && !isOverridden(owner, type));
    var source = SourceRecord.of(owner, own);
    own.keySet()
        .removeIf(it ->
            !isInheritable(owner, it)
                || !isOverridden(owner, principal(it, source, overlay.apply(owner))));
    return own;
  }

  private @Nullable String conflict(
      DomainName owner, int type, Map<Integer, RRsetData> own, Map<Integer, RRsetData> offered) {
    if (owner.equals(base.origin()) && (type == RrType.SOA || type == RrType.NS)) {
      return null;
    }
    if (!canCoexist(owner, type, own, offered)) {
      return "it cannot coexist with the overrides at this name";
    }
    for (var name : owner.upwards().takeWhile(it -> it.isAtOrBelow(base.origin())).toList()) {
      var there = overrides(name);
      if (there.containsKey(RrType.DNAME) && !name.equals(owner)) {
        return "it is below the overlay's DNAME record at " + name;
      }
      boolean isOfCut = isAddress(type) || type == RrType.DS && name.equals(owner);
      if (there.containsKey(RrType.NS) && !name.equals(base.origin()) && !isOfCut) {
        return "the overlay delegates " + name;
      }
    }
    return occlusion(owner, type, own, offered.get(RrType.NS));
  }

  private static boolean isAddress(int type) {
    return type == RrType.A || type == RrType.AAAA;
  }

  private static boolean isRecord(int type) {
    return !NoteKind.isNote(type) || RrType.isPseudo(type);
  }

  /// Applies the rules for CNAME records (RFC 2181 §10.1) and for source records.
  private boolean canCoexist(
      DomainName owner, int type, Map<Integer, RRsetData> own, Map<Integer, RRsetData> offered) {
    var ownSource = SourceRecord.of(owner, own);
    var source = SourceRecord.of(owner, offered).filter(it -> it.type() == type);
    boolean isCname =
        type == RrType.CNAME || source.isPresent() && offered.containsKey(RrType.CNAME);
    if (own.containsKey(RrType.CNAME) && type != RrType.KEY
        || isCname && own.keySet().stream().anyMatch(it -> isRecord(it) && it != RrType.KEY)) {
      return false;
    }
    if (source.isEmpty()) {
      return ownSource.filter(it -> it.covers(type)).isEmpty();
    }
    return ownSource.isEmpty()
        && SourceRecord.DERIVED_TYPES.stream()
            .noneMatch(it -> source.get().covers(it, offered) && isOverridden(owner, it));
  }

  /// Returns a conflict if a delegation or DNAME record of the base zone would occlude an override.
  ///
  /// @param servers the base zone's NS RRset at the name
  private @Nullable String occlusion(
      DomainName owner, int type, Map<Integer, RRsetData> own, @Nullable RRsetData servers) {
    boolean isOfCut = servers != null && (type == RrType.NS || type == RrType.DS);
    if (isOfCut && isOverridden(owner, RrType.NS)) {
      return own.containsKey(RrType.NS) ? null : "the overlay hides the delegation";
    }
    if (!isOfCut && type != RrType.DNAME) {
      return null;
    }
    for (var name : marks.namesAtOrBelow(owner)) {
      if (!isOfCut && name.equals(owner)) {
        continue; // RFC 6672 §2.3: a DNAME record does not affect its own name.
      }
      boolean isGlue = isOfCut && servers != null && servers.contains(RrType.NS, name.wire());
      if (overrides(name).keySet().stream()
          .filter(it -> !(isGlue && isAddress(it)) && !(it == RrType.DS && name.equals(owner)))
          .anyMatch(OverlayRules::isRecord)) {
        return "it would occlude the overlay's records at " + name;
      }
    }
    return null;
  }
}
