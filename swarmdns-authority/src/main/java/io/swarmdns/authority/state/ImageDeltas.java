package io.swarmdns.authority.state;

import io.swarmdns.proto.ImageDelta;
import io.swarmdns.zone.canonical.ZoneDiff;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.DigestSum;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneDigest;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Converts the parts of a zone version that are not in its base image to and from an [ImageDelta].
final class ImageDeltas {
  /// A parsed delta needs about ten times its size on the heap.
  static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 128;

  private final ImageDelta.Builder delta = ImageDelta.newBuilder();
  private long bytes;

  private ImageDeltas() {}

  /// Returns empty if the delta would exceed [#BYTES_MAX].
  static Optional<ImageDelta.Builder> of(ZoneVersion version) {
    var parts = new ImageDeltas();
    parts.collect(version);
    return parts.bytes > BYTES_MAX ? Optional.empty() : Optional.of(parts.delta);
  }

  private void collect(ZoneVersion version) {
    if (version.isEdited()) {
      var base = version.withoutEdits();
      try {
        ZoneDiff.eachCaseSensitive(base, version, change -> add(change, delta::addChanges));
      } finally {
        base.release();
      }
    }
    version
        .notes()
        .forEach(
            (owner, type, note) -> add(new RRsetChange(owner, type, null, note), delta::addNotes));
    version
        .updated()
        .all()
        .forEach(
            key -> add(new RRsetChange(key.owner(), key.type(), null, null), delta::addUpdated));
  }

  private boolean add(RRsetChange change, Consumer<io.swarmdns.proto.RRsetChange> list) {
    if (bytes <= BYTES_MAX) {
      var message = ZoneMessages.message(change);
      bytes += message.getSerializedSize();
      list.accept(message);
    }
    return bytes <= BYTES_MAX;
  }

  /// Computes the digest that the base image must have, by undoing the delta.
  static ZoneDigest baseDigest(ZoneDigest ofVersion, ImageDelta delta) {
    return DigestSum.after(
        ofVersion,
        Stream.of(delta.getChangesList(), delta.getNotesList())
            .flatMap(list -> ZoneMessages.changes(list).stream())
            .map(RRsetChange::inverted)
            .toList());
  }

  /// Returns the complete version. Takes over the reference to `base`, unless this method throws.
  static ZoneVersion apply(ImageDelta delta, ZoneVersion base, NameHash hasher) {
    var notes = ZoneNotes.NONE;
    for (var note : ZoneMessages.changes(delta.getNotesList())) {
      notes = notes.with(note.owner(), note.type(), note.after());
    }
    var updated = UpdatedRRsets.NONE;
    for (var rrset : delta.getUpdatedList()) {
      updated = updated.with(ZoneMessages.name(rrset.getOwner()), rrset.getType());
    }
    var version =
        delta.getChangesCount() == 0
            ? base
            : SavedZone.edited(base, ZoneMessages.changes(delta.getChangesList()), hasher);
    version.rememberNotes(notes);
    version.rememberUpdated(updated);
    return version;
  }
}
