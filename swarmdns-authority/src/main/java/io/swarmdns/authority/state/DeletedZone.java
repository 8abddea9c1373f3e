package io.swarmdns.authority.state;

import io.swarmdns.authority.state.DeletedZoneStore.Tombstone;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.zone.name.ZoneId;
import java.util.OptionalInt;

/// A deleted zone for which the history, and possibly the content, is still kept.
///
/// @param deletion the history record of the deletion, with its author, time and comment, and the
///   zone's last serial
/// @param records the number of records in the kept content; empty if only the history and the
///   serial are kept
public record DeletedZone(ZoneId zone, HistoryRecord deletion, OptionalInt records) {
  public static DeletedZone of(ZoneId zone, Tombstone left) {
    var content = left.content();
    return new DeletedZone(
        zone,
        left.deletion(),
        content == null ? OptionalInt.empty() : OptionalInt.of(content.recordCount()));
  }

  /// The SOA serial that the zone had when it was deleted.
  public int serial() {
    return deletion.getAfter().getSerial();
  }
}
