package io.swarmdns.zone.store;

import io.swarmdns.zone.name.NameHash;
import java.util.List;

/// What a text makes of a zone that updates by DNS have written to: their RRsets stay as they are,
/// whatever the text says ([UpdatedRRsets]). So do notes, which no text has.
///
/// @param version with one count for the caller
/// @param left what the text says otherwise, and is not changed
public record TextBesideUpdates(ZoneVersion version, List<RRsetChange> left) {
  /// @param text the zone that the text is; the caller's count passes to this
  /// @param before the zone as it is, held meanwhile
  public static TextBesideUpdates of(ZoneVersion text, ZoneVersion before, NameHash hasher) {
    text.rememberNotes(before.notes());
    if (before.updated().isEmpty()) {
      return new TextBesideUpdates(text, List.of());
    }
    var lookup = new OwnerLookup(hasher);
    var there = new ZoneDraft(before, lookup, new NodeRRsets(before.origin()));
    var draft = new ZoneDraft(text, lookup, new NodeRRsets(text.origin()));
    var kept = UpdatedRRsets.NONE;
    for (var key : before.updated().all()) {
      var data = there.get(key.owner(), key.type());
      if (data != null) {
        kept = kept.with(key.owner(), key.type());
        draft.put(key.owner(), key.type(), data);
      }
    }
    var left = draft.changes();
    if (left.isEmpty()) {
      text.rememberUpdated(kept);
      return new TextBesideUpdates(text, left);
    }
    try {
      var version = ZoneEditor.apply(text, left, new Workbench(hasher));
      version.rememberUpdated(kept);
      return new TextBesideUpdates(version, left);
    } finally {
      text.release();
    }
  }
}
