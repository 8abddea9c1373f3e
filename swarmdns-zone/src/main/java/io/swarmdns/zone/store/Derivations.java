package io.swarmdns.zone.store;

import io.swarmdns.zone.name.NameHash;
import java.util.List;

/// Stores derived data in a zone version that is not published yet, such as an imported zone.
public final class Derivations {
  private Derivations() {}

  /// Returns the zone with the derived data, which is not signed yet. Skips each derivation that
  /// conflicts with other records.
  ///
  /// @param zone the caller's reference is exchanged for one to the result
  public static ZoneVersion apply(ZoneVersion zone, List<Derivation> derivations, NameHash hasher) {
    if (derivations.isEmpty()) {
      return zone;
    }
    var lookup = new OwnerLookup(hasher);
    var draft = new ZoneDraft(zone, lookup, new NodeRRsets(zone.origin()));
    for (var derivation : derivations) {
      if (derivation.conflict(zone, lookup).isEmpty()) {
        derivation.writeTo(draft);
      }
    }
    return applyDraft(zone, draft, hasher);
  }

  /// Returns the zone with the draft's changes, in exchange for the caller's reference to `zone`.
  static ZoneVersion applyDraft(ZoneVersion zone, ZoneDraft draft, NameHash hasher) {
    var changes = draft.changes();
    if (changes.isEmpty()) {
      return zone;
    }
    var version = ZoneEditor.apply(zone, changes, new Workbench(hasher));
    zone.release();
    return version;
  }
}
