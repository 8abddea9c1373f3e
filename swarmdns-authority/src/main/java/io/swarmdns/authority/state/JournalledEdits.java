package io.swarmdns.authority.state;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.ZoneResult;
import io.swarmdns.proto.ZoneState;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.DigestSum;
import io.swarmdns.zone.store.ZoneDigest;
import java.util.Optional;
import java.util.function.Function;

/// Entries of the log as the journals of backups have them (docs/formats/backup.md). Two digests of
/// the zone are more than half of what a small edit takes, compressed. Who has the zone can compute
/// both, so only as much of the second stays as it takes to see that the edit leads where it did.
public final class JournalledEdits {
  /// One edit in 2^64 that leads elsewhere would not be noticed.
  private static final int DIGEST_BYTES = 8;

  private JournalledEdits() {}

  /// Leaves out what can be computed.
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

  /// Puts back what [#shorten] has left out of a changeset. One that did not fit to the zones when
  /// it was committed does not fit now either.
  ///
  /// @param digests of the zones as they are before it; empty: there is no such zone
  static FinishedChangeset complete(
      FinishedChangeset changeset, Function<DomainName, Optional<ZoneDigest>> digests) {
    var complete = changeset.toBuilder();
    try {
      for (var zone : complete.getZonesBuilderList()) {
        if (zone.hasChanges() && zone.getAfter().getDigest().size() == DIGEST_BYTES) {
          complete(zone, digests.apply(ZoneMessages.name(zone.getOrigin())));
        }
      }
    } catch (IllegalArgumentException e) {
      return changeset; // malformed, and refused for that
    }
    return complete.build();
  }

  private static void complete(ZoneResult.Builder zone, Optional<ZoneDigest> digest) {
    var before = digest.orElseGet(() -> new DigestSum().digest());
    var after = DigestSum.after(before, ZoneMessages.changes(zone.getChanges().getChangesList()));
    zone.getBeforeBuilder().setDigest(ByteString.copyFrom(before.bytes()));
    // Where the edit leads elsewhere than it did, this is the digest of nothing, and it is refused.
    var computed = ByteString.copyFrom(after.bytes()).substring(DIGEST_BYTES);
    zone.getAfterBuilder().setDigest(zone.getAfter().getDigest().concat(computed));
  }
}
