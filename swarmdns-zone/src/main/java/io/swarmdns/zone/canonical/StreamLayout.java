package io.swarmdns.zone.canonical;

import io.swarmdns.zone.store.ZoneVersion;
import java.nio.charset.StandardCharsets;

/// The constants of the zone stream format, as specified in docs/formats/zone-stream.md.
final class StreamLayout {
  static final int VERSION = 1;

  /// The format version that adds a flag for RRsets written by a DNS UPDATE.
  static final int VERSION_WITH_UPDATED = 2;

  /// The format version that adds notes, which follow the RRsets.
  static final int VERSION_WITH_NOTES = 3;

  /// The format version that adds the name of the view, which follows the origin.
  static final int VERSION_WITH_VIEW = 4;

  /// The flag in the TTL field that marks an RRset as written by a DNS UPDATE.
  static final int UPDATED = 1 << 31;

  /// The end marker, which takes the place of an owner name length after the last RRset and after
  /// the last note.
  static final int END = 0;

  /// The size of the trailer: record count, digest and checksum.
  static final int TRAILER_BYTES = 8 + 32 + 4;

  /// The size of the fields between an RRset's owner name and its records: type, TTL and record
  /// count.
  static final int RRSET_BYTES = 2 + 4 + 4;

  private static final byte[] MAGIC = "SWARMZON".getBytes(StandardCharsets.US_ASCII);

  private StreamLayout() {}

  static boolean isKnown(int version) {
    return version >= VERSION && version <= VERSION_WITH_VIEW;
  }

  /// Returns the lowest format version that can represent the zone.
  static int versionFor(ZoneVersion zone) {
    if (!zone.id().isInDefaultView()) {
      return VERSION_WITH_VIEW;
    }
    if (!zone.notes().isEmpty()) {
      return VERSION_WITH_NOTES;
    }
    return zone.updated().isEmpty() ? VERSION : VERSION_WITH_UPDATED;
  }

  static byte[] magic() {
    return MAGIC.clone();
  }
}
