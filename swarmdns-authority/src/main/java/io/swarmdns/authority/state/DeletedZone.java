package io.swarmdns.authority.state;

import io.swarmdns.authority.state.DeletedZoneStore.Tombstone;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.zone.name.DomainName;
import java.util.OptionalInt;

/// A zone that was deleted, and of which something is left.
///
/// @param deletion who did it, when and why; its serial is the zone's last
/// @param records of the content; empty: only the history and the serial are kept
public record DeletedZone(DomainName origin, HistoryRecord deletion, OptionalInt records) {
  static DeletedZone of(DomainName origin, Tombstone left) {
    var content = left.content();
    return new DeletedZone(
        origin,
        left.deletion(),
        content == null ? OptionalInt.empty() : OptionalInt.of(content.recordCount()));
  }

  /// The last serial.
  public int serial() {
    return deletion.getAfter().getSerial();
  }
}
