package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.PlanCodec;
import io.swarmdns.zone.text.ExportComments;
import io.swarmdns.zone.text.ExportComments.OwnRRset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Builds an overlay from a zone file, by deciding which RRsets are overrides.
///
/// An export has two fingerprints for each inherited RRset: one of its name and type, and one of
/// its content. An import can therefore tell the user's changes from later changes of the base
/// zone. The fingerprints contain no names, so they survive when a name is replaced or deleted
/// throughout the file.
///
/// The caller must keep the versions alive. Not thread-safe.
public final class OverlayFile {
  private final ZoneVersion text;
  private final ZoneVersion base;
  private final ZoneVersion current;
  private final ExportComments comments;
  private final long[] inherited;
  private final NameHash hasher;
  private final OwnerLookup lookup;

  /// @param text the file's records, with the current notes and the RRsets of UPDATE clients
  /// @param current the zone so far; the base zone if the overlay is new
  public OverlayFile(
      ZoneVersion text,
      ExportComments comments,
      ZoneVersion base,
      ZoneVersion current,
      NameHash hasher) {
    this.text = text;
    this.comments = comments;
    this.base = base;
    this.current = current;
    this.hasher = hasher;
    inherited = comments.fingerprints();
    lookup = new OwnerLookup(hasher);
  }

  /// Returns the comment with which an export marks an RRset as inherited.
  public static String inheritedComment(DomainName owner, int type, RRsetData data) {
    return ExportComments.inherited(fingerprint(owner, type, null), fingerprint(owner, type, data));
  }

  /// Ignores the letter case of names, and the serial.
  private static long fingerprint(DomainName owner, int type, @Nullable RRsetData data) {
    var text = new StringBuilder(HexFormat.of().formatHex(owner.wire())).append(' ').append(type);
    if (data != null) {
      text.append(' ').append(data.ttlSeconds());
      for (byte[] record : (type == RrType.SOA ? Soa.withSerial(data, 0) : data).records()) {
        HexFormat.of().formatHex(text.append(' '), CanonicalRdata.folded(type, record));
      }
    }
    return PlanCodec.hash(text.toString().getBytes(StandardCharsets.US_ASCII));
  }

  /// Returns the overlay. The caller owns one reference to it.
  ///
  /// @param isIgnored selects the names and types that keep their override marks, whatever the file
  ///   says
  /// @param isFutureOfBase selects the differences of a plain file that the base zone will make
  ///   too, and that therefore override nothing
  public ZoneVersion build(
      int serial,
      BiPredicate<DomainName, Integer> isIgnored,
      Predicate<RRsetChange> isFutureOfBase) {
    var builder = new OverlayBuilder(base, text, hasher);
    boolean isExport = comments.form() != ExportComments.Form.ZONE;
    if (isExport) {
      comments.ownRRsets().forEach(own -> builder.consider(own.owner(), own.type()));
    }
    Predicate<RRsetChange> byFile =
        isExport
            ? this::isOverrideInExport
            : rrset ->
                isOverrideInPlainFile(rrset)
                    && !(comesFromBase(rrset) && isFutureOfBase.test(rrset));
    return builder
        .overriding(rrset -> {
          if (isKeptForTimedChange(rrset)) {
            return !OverlayRules.isInherited(current, rrset.owner(), rrset.type());
          }
          return isIgnored.test(rrset.owner(), rrset.type())
              ? staysOverride(rrset)
              : byFile.test(rrset);
        })
        .build(serial);
  }

  private boolean isKeptForTimedChange(RRsetChange rrset) {
    var owner = rrset.owner();
    int type = rrset.type();
    return current.isOverlay()
        && current.notes().at(owner).containsKey(NoteKind.TIMED.on(type))
        && OverlayRules.isSame(
            type, DerivedData.authored(current, owner, lookup).get(type), rrset.after());
  }

  /// Whether the view's clients get the RRset from the base zone so far.
  private boolean comesFromBase(RRsetChange rrset) {
    return current.id().equals(base.id())
        || OverlayRules.isInherited(current, rrset.owner(), rrset.type());
  }

  private boolean staysOverride(RRsetChange rrset) {
    return rrset.after() != null
        || current.notes().at(rrset.owner()).containsKey(NoteKind.OVERRIDE.on(rrset.type()));
  }

  /// @param rrset the base zone's RRset, and the file's
  private boolean isOverrideInExport(RRsetChange rrset) {
    var owner = rrset.owner();
    int type = rrset.type();
    var data = rrset.after();
    if (DynamicMarks.has(text, owner, type)
        || comments.ownRRsets().contains(new OwnRRset(owner, type, /* isHidden= */ true))) {
      return true;
    }
    boolean isListed = Arrays.binarySearch(inherited, fingerprint(owner, type, data)) >= 0;
    if (data != null) {
      return !isListed && !Placeholders.matches(type, data);
    }
    // The user has deleted the RRset, or the base zone did not have it at the time of the export.
    return rrset.before() != null
        && (isListed
            || comments.ownRRsets().contains(new OwnRRset(owner, type, /* isHidden= */ false)));
  }

  /// Each difference from the base zone is an override, and an unchanged override stays one.
  private boolean isOverrideInPlainFile(RRsetChange rrset) {
    var owner = rrset.owner();
    int type = rrset.type();
    if (!OverlayRules.isSame(type, rrset.before(), rrset.after())) {
      return true;
    }
    var fixed = text.notes().at(owner).get(AliasFamilies.FIXED);
    if (type == RrType.ALIAS
        && fixed != null
        && !fixed.equals(base.notes().at(owner).get(AliasFamilies.FIXED))) {
      return true; // The addresses beside the record prevent its inheritance.
    }
    if (!current.isOverlay()) {
      return DynamicMarks.has(text, owner, type)
          || (!notes(text, rrset).isEmpty() && !notes(text, rrset).equals(notes(base, rrset)));
    }
    var present = DerivedData.authored(current, owner, lookup).get(type);
    boolean isInherited = OverlayRules.isInherited(current, owner, type);
    if (present == null && rrset.after() != null && (isInherited || RrType.isPseudo(type))) {
      return true; // A conflict may prevent the inheritance.
    }
    return !isInherited
        && (OverlayRules.isSame(type, present, rrset.after())
            || !notes(text, rrset).equals(notes(base, rrset)));
  }

  private static List<Map.Entry<Integer, RRsetData>> notes(ZoneVersion zone, RRsetChange rrset) {
    return zone.notes().at(rrset.owner()).entrySet().stream()
        .filter(note ->
            NoteKind.recordType(note.getKey()) == rrset.type()
                && NoteRule.INHERITED.includes(note.getKey())
                && NoteRule.KEPT_BY_IMPORT.includes(note.getKey()))
        .toList();
  }
}
