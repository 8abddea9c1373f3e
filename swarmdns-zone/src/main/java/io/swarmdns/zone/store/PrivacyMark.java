package io.swarmdns.zone.store;

import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import java.util.List;

/// The note at the apex that makes a zone private ([ZoneVersion#isPrivate]). The mark is not DNS
/// data, so setting or removing it keeps the serial and needs no signature.
public final class PrivacyMark {
  /// The type number of the note.
  public static final int TYPE = NoteKind.PRIVATE.on(RrType.SOA);

  private static final RRsetData CONTENT = new RRsetData(0, List.of(new byte[] {1}));

  private PrivacyMark() {}

  /// Returns the change that makes a public zone private, or a private zone public.
  ///
  /// @throws EditRefused if that would publish the names of another private zone
  static List<RRsetChange> toggle(ZoneVersion zone) {
    if (zone.isPrivate() && AutomaticPtrs.hasPrivateNames(zone)) {
      throw new EditRefused(
          "the zone has automatic PTR records with names from a private zone; first run: swarmctl zone ptr %s --off"
              .formatted(ShellCommand.word(zone.id())));
    }
    return inversion(zone);
  }

  private static List<RRsetChange> inversion(ZoneVersion zone) {
    var addition = new RRsetChange(zone.origin(), TYPE, null, CONTENT);
    return List.of(zone.isPrivate() ? addition.inverted() : addition);
  }

  /// Returns a private version with the same content.
  ///
  /// @param zone a version that is not published; the caller's reference is exchanged for one to
  ///   the result
  public static ZoneVersion marked(ZoneVersion zone, NameHash hasher) {
    if (zone.isPrivate()) {
      return zone;
    }
    var version = ZoneEditor.apply(zone, toggle(zone), new Workbench(hasher));
    zone.release();
    return version;
  }

  /// Returns whether two versions have the same content, regardless of their privacy.
  public static boolean isSameApartFromMark(ZoneVersion a, ZoneVersion b) {
    if (a.serial() != b.serial()) {
      return false; // Computing the digest of a transferred zone would read all its records.
    }
    var marks = a.isPrivate() == b.isPrivate() ? List.<RRsetChange>of() : inversion(a);
    return DigestSum.after(a.digest(), marks).equals(b.digest());
  }
}
