package io.swarmdns.zone.canonical;

import io.swarmdns.zone.store.ZoneVersion;
import java.nio.charset.StandardCharsets;

/// The fixed parts of the zone stream, as docs/formats/zone-stream.md has them.
final class StreamLayout {
  static final int VERSION = 1;

  /// Of a zone that updates have written to: it tells where.
  static final int VERSION_WITH_UPDATED = 2;

  /// Of a zone with notes: they follow the RRsets.
  static final int VERSION_WITH_NOTES = 3;

  /// In a TTL's place: an update has written the RRset.
  static final int UPDATED = 1 << 31;

  /// The byte where an owner's length would be, behind the last RRset.
  static final int END = 0;

  /// Record count, digest, checksum.
  static final int TRAILER_BYTES = 8 + 32 + 4;

  /// Type, TTL, number of records: what stands between an owner and the records.
  static final int RRSET_BYTES = 2 + 4 + 4;

  private static final byte[] MAGIC = "SWARMZON".getBytes(StandardCharsets.US_ASCII);

  private StreamLayout() {}

  static boolean isKnown(int version) {
    return version >= VERSION && version <= VERSION_WITH_NOTES;
  }

  /// The lowest that can hold the zone.
  static int versionFor(ZoneVersion zone) {
    if (!zone.notes().isEmpty()) {
      return VERSION_WITH_NOTES;
    }
    return zone.updated().isEmpty() ? VERSION : VERSION_WITH_UPDATED;
  }

  static byte[] magic() {
    return MAGIC.clone();
  }
}
