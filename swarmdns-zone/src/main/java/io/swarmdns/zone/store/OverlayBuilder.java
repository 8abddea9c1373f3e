package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Builds a whole overlay zone from its base zone and its overrides, without DNSSEC records. Reads
/// the whole base zone, and needs no lock. Each instance builds one version.
public final class OverlayBuilder {
  private final ZoneVersion base;
  private final ZoneVersion overlay;
  private final NameHash hasher;
  private final OwnerLookup lookup;
  private final NodeRRsets buffer;
  private ZoneNotes marks;
  private ZoneNotes notes = ZoneNotes.NONE;

  /// The caller must keep both versions alive.
  ///
  /// @param overlay the version that supplies the overrides
  public OverlayBuilder(ZoneVersion base, ZoneVersion overlay, NameHash hasher) {
    this.base = base;
    this.overlay = overlay;
    this.hasher = hasher;
    lookup = new OwnerLookup(hasher);
    buffer = new NodeRRsets(base.origin());
    marks = overlay.notes();
  }

  /// Marks a version as an overlay. Must be called before the version is shared.
  public static void mark(ZoneVersion zone) {
    zone.rememberNotes(
        zone.notes().with(zone.origin(), OverlayRules.OVERLAY_MARK, OverlayRules.MARK));
  }

  /// Like [#build], for an overlay from a backup, which was built with another hash seed.
  public static ZoneVersion restore(
      ZoneVersion base, ZoneVersion saved, int serial, NameHash hasher) {
    var copy = ImageCompaction.imageOf(saved, hasher);
    try {
      return new OverlayBuilder(base, copy, hasher).build(serial);
    } finally {
      copy.release();
    }
  }

  /// Treats the overlay as an imported zone file, in which each difference from the base zone is an
  /// override.
  public OverlayBuilder overridingDifferences() {
    return overriding(rrset ->
        marks.at(rrset.owner()).containsKey(NoteKind.OVERRIDE.on(rrset.type()))
            || !OverlayRules.isSame(rrset.type(), rrset.before(), rrset.after()));
  }

  /// Makes [#overriding] decide an RRset, even if neither zone has it.
  void consider(DomainName owner, int type) {
    marks = marks.with(owner, NoteKind.OVERRIDE.on(type), OverlayRules.MARK);
  }

  /// Selects the overrides.
  ///
  /// @param isOverride receives each RRset as a change from the base zone to the overlay
  OverlayBuilder overriding(Predicate<RRsetChange> isOverride) {
    var rules = rules();
    forEachName(owner -> {
      var offered = DerivedData.authored(base, owner, lookup);
      var wanted = DerivedData.authored(overlay, owner, lookup);
      var types = new TreeSet<>(offered.keySet());
      types.addAll(wanted.keySet());
      marks.at(owner).keySet().stream()
          .filter(note -> !NoteKind.PLAN_PARTS.has(note))
          .forEach(note -> types.add(NoteKind.recordType(note)));
      for (int type : types) {
        boolean isOwn =
            rules.isInheritable(owner, type)
                && isOverride.test(
                    new RRsetChange(owner, type, offered.get(type), wanted.get(type)));
        marks = marks.with(owner, NoteKind.OVERRIDE.on(type), isOwn ? OverlayRules.MARK : null);
      }
      keepAliasWithFixedFamily(owner);
    });
    return this;
  }

  /// An overlay's own ALIAS record would keep the addresses beside it from being inherited.
  private void keepAliasWithFixedFamily(DomainName owner) {
    for (int type : AliasFamilies.TYPES) {
      if (AliasFamilies.isFixed(overlay.notes().at(owner), type)
          && marks.at(owner).containsKey(NoteKind.OVERRIDE.on(RrType.ALIAS))) {
        consider(owner, type);
      }
    }
  }

  private OverlayRules rules() {
    return new OverlayRules(base, marks, name -> lookup.rrsets(overlay, name, buffer), lookup);
  }

  /// Visits each name that has records or notes in either zone once.
  private void forEachName(Consumer<DomainName> visitor) {
    var rest = new TreeSet<>(base.notes().byOwner().keySet());
    rest.addAll(marks.byOwner().keySet());
    lookup.forEachAtOrBelow(
        overlay,
        base.origin(),
        owner -> {
          if (lookup.find(base, owner) == 0) {
            rest.add(owner);
          }
        });
    lookup.forEachAtOrBelow(
        base,
        base.origin(),
        owner -> {
          rest.remove(owner);
          visitor.accept(owner);
        });
    rest.forEach(visitor);
  }

  /// Returns the new version. The caller owns one reference to it.
  public ZoneVersion build(int serial) {
    var rules = rules();
    try (var builder = new ZoneBuilder(overlay.id(), hasher)) {
      forEachName(owner -> add(builder, owner, rules.at(owner).rrsets(), serial));
      var version = builder.build();
      var apex = (overlay.isPrivate() ? overlay : base).notes().at(base.origin());
      version.rememberNotes(
          SharedPlans.completed(notes, base.origin())
              .with(base.origin(), PrivacyMark.TYPE, apex.get(PrivacyMark.TYPE)));
      version.rememberUpdated(overlay.updated());
      mark(version);
      return version;
    }
  }

  private void add(
      ZoneBuilder builder, DomainName owner, Map<Integer, RRsetData> rrsets, int serial) {
    marks.at(owner).keySet().stream()
        .filter(NoteKind.OVERRIDE::has)
        .forEach(mark -> notes = notes.with(owner, mark, OverlayRules.MARK));
    marks
        .at(owner)
        .forEach((type, note) -> {
          boolean isOwn = marks.at(owner).containsKey(NoteKind.OVERRIDE.on(type));
          if (NoteKind.TIMED.has(type) || (NoteKind.DYNAMIC.has(type) && isOwn)) {
            notes = notes.with(owner, type, note);
          }
        });
    byte[] name = owner.wire();
    rrsets.forEach((type, data) -> {
      if (NoteKind.isNote(type)) {
        notes = notes.with(owner, type, data);
        return;
      }
      for (byte[] rdata : (type == RrType.SOA ? Soa.withSerial(data, serial) : data).records()) {
        builder.record(name, name.length, type, data.ttlSeconds(), rdata, 0, rdata.length, 0);
      }
    });
  }
}
