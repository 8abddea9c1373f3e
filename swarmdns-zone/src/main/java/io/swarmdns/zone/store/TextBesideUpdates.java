package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import java.util.List;

/// The result of merging a zone file into a zone that DNS UPDATEs have modified. RRsets written by
/// an UPDATE keep their current content, regardless of the zone file ([UpdatedRRsets]). Notes, such
/// as comments on RRsets, are also kept, because zone files cannot contain them.
///
/// @param version the merged zone; the caller owns one reference to it
/// @param left the RRsets for which the content written by an UPDATE overrode the zone file, as
///   changes from the file's content to the kept content
public record TextBesideUpdates(ZoneVersion version, List<RRsetChange> left) {
  /// Merges a zone that was built from a zone file with the current zone.
  ///
  /// @param text the zone built from the zone file; this method takes over the caller's reference
  /// @param before the current zone, which the caller keeps alive during the call
  /// @param dynamic the part of the current zone's dynamic RRsets to keep
  public static TextBesideUpdates of(
      ZoneVersion text, ZoneVersion before, UpdatedRRsets dynamic, NameHash hasher) {
    text.rememberNotes(
        merge(text.notes(), before.notes().filter(type -> !NoteKind.DYNAMIC.has(type))));
    var merged = withUpdates(text, before, dynamic, hasher);
    var version = merged.version;
    version.rememberNotes(
        CommentPairing.realigned(version.notes(), before, version, new OwnerLookup(hasher)));
    return merged;
  }

  private static TextBesideUpdates withUpdates(
      ZoneVersion text, ZoneVersion before, UpdatedRRsets dynamic, NameHash hasher) {
    if (dynamic.isEmpty()) {
      return new TextBesideUpdates(text, List.of());
    }
    var lookup = new OwnerLookup(hasher);
    var there = new ZoneDraft(before, lookup, new NodeRRsets(before.origin()));
    var draft = new ZoneDraft(text, lookup, new NodeRRsets(text.origin()));
    var kept = UpdatedRRsets.NONE;
    for (var key : dynamic.all()) {
      var data = there.get(key.owner(), key.type());
      if (DynamicMarks.isDisabled(before, key.owner(), key.type())) {
        keepDisabled(text, draft, key);
      } else if (data != null
          && Ownership.of(before, key.owner(), key.type()) == Ownership.UPDATE_CLIENT) {
        keepFixedFamily(text, before, key.owner(), key.type());
        if (!Ownership.of(text, key.owner(), key.type()).isDerived()) {
          kept = kept.with(key.owner(), key.type());
          draft.put(key.owner(), key.type(), data);
        }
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

  /// A disabled dynamic RRset stays disabled, even if the file has records for it.
  private static void keepDisabled(ZoneVersion text, ZoneDraft draft, UpdatedRRsets.Key key) {
    var owner = key.owner();
    var notes = text.notes().with(owner, NoteKind.DYNAMIC.on(key.type()), DynamicMarks.NOTE);
    if (!Ownership.of(text, owner, key.type()).isDerived()) {
      draft.put(owner, key.type(), null);
    }
    // An ALIAS record supplies the address family that has no records of its own.
    boolean isFixed = AliasFamilies.isFixed(notes.at(owner), key.type());
    text.rememberNotes(isFixed ? notes.with(owner, AliasFamilies.FIXED, null) : notes);
  }

  /// Keeps the addresses of another writer beside an existing ALIAS record. An export omits these
  /// addresses, so the ALIAS record in the file would otherwise replace them.
  public static void keepFixedFamily(
      ZoneVersion text, ZoneVersion before, DomainName owner, int type) {
    var current = before.notes().at(owner);
    var imported = text.notes().at(owner);
    if (AliasFamilies.isFixed(current, type)
        && imported.containsKey(RrType.ALIAS)
        && !imported.containsKey(AliasFamilies.FIXED)) {
      text.rememberNotes(
          text.notes().with(owner, AliasFamilies.FIXED, current.get(AliasFamilies.FIXED)));
    }
  }

  /// Combines the steering data of the zone file with the other notes of the current zone.
  private static ZoneNotes merge(ZoneNotes text, ZoneNotes current) {
    var notes = current.filter(NoteRule.KEPT_BY_IMPORT::includes);
    for (var name : text.byOwner().entrySet()) {
      for (var note : name.getValue().entrySet()) {
        if (NoteRule.IN_ZONE_FILE.includes(note.getKey()) || note.getKey() == AliasFamilies.FIXED) {
          notes = notes.with(name.getKey(), note.getKey(), note.getValue());
        }
      }
    }
    return notes;
  }
}
