package io.swarmdns.authority.restore;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.ZoneResult;
import io.swarmdns.proto.ZoneState;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.DigestSum;
import io.swarmdns.zone.store.ZoneDigest;
import java.util.Optional;
import java.util.function.Function;

/// Converts log entries to and from the compact form used in backup journals
/// (docs/formats/backup.md). An entry contains the zone's digests before and after the edit. For a
/// small edit, these digests make up more than half of the compressed entry, and both can be
/// recomputed from the zone. The compact form therefore keeps only a prefix of the digest after the
/// edit, which is enough to verify that replaying the edit produces the original result.
public final class JournalledEdits {
  /// The length of the digest prefix that is kept. A wrong result goes undetected with a
  /// probability of 2^-64.
  private static final int DIGEST_BYTES = 8;

  private JournalledEdits() {}

  /// Returns the entry without the digest bytes that can be recomputed.
  public static LogEntry shorten(LogEntry entry) {
    if (!entry.hasChangesets()) {
      return entry;
    }
    var shortened = entry.toBuilder();
    for (var changeset : shortened.getChangesetsBuilder().getChangesetsBuilderList()) {
      for (var zone : changeset.getZonesBuilderList()) {
        if (hasFullDigest(zone.getBefore())
            && zone.hasChanges()
            && hasFullDigest(zone.getAfter())) {
          zone.getBeforeBuilder().clearDigest();
          var after = zone.getAfterBuilder();
          after.setDigest(after.getDigest().substring(0, DIGEST_BYTES));
        }
      }
    }
    return shortened.build();
  }

  private static boolean hasFullDigest(ZoneState state) {
    return state.getDigest().size() == ZoneDigest.BYTES;
  }

  /// Restores the digests that [#shorten] removed from a changeset. A changeset that was rejected
  /// in the original log, because it did not match the zones, is also rejected after its digests
  /// are restored.
  ///
  /// @param digests returns a zone's digest before the changeset, or empty if the zone does not
  ///   exist
  static FinishedChangeset complete(
      FinishedChangeset changeset, Function<ZoneId, Optional<ZoneDigest>> digests) {
    var complete = changeset.toBuilder();
    try {
      for (var zone : complete.getZonesBuilderList()) {
        if (zone.hasChanges() && zone.getAfter().getDigest().size() == DIGEST_BYTES) {
          complete(zone, digests.apply(ZoneMessages.zone(zone.getOrigin())));
        }
      }
    } catch (IllegalArgumentException e) {
      return changeset; // malformed, so it is rejected when applied
    }
    return complete.build();
  }

  private static void complete(ZoneResult.Builder zone, Optional<ZoneDigest> digest) {
    var before = digest.orElseGet(() -> new DigestSum().digest());
    var after = DigestSum.after(before, ZoneMessages.changes(zone.getChanges().getChangesList()));
    zone.getBeforeBuilder().setDigest(ByteString.copyFrom(before.bytes()));
    // Join the stored prefix with the rest of the computed digest. If the edit now has a different
    // result than it originally had, the joined digest is invalid, and the edit is rejected.
    var computed = ByteString.copyFrom(after.bytes()).substring(DIGEST_BYTES);
    zone.getAfterBuilder().setDigest(zone.getAfter().getDigest().concat(computed));
  }
}
