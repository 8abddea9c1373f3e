package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.DeletedZone;
import io.swarmdns.proto.ListDeletedZonesRequest;
import java.util.List;
import java.util.Optional;

/// Looks up deleted zones and defines the columns that display them.
public final class DeletedZoneLookup {
  static final Columns<DeletedZone> COLUMNS =
      Columns.<DeletedZone>none()
          .with("ZONE", "origin", DeletedZone::getOrigin)
          .with("SERIAL", "serial", zone -> Integer.toUnsignedLong(zone.getSerial()))
          .with("RECORDS", "records", zone -> zone.getRecoverable() ? zone.getRecords() : null)
          .with("GROUP", "group", zone -> Integer.toUnsignedLong(zone.getGroup()))
          .with("DELETED", "deleted", zone -> Cells.time(zone.getDeletedMillis()))
          .with("DELETED BY", "deleted_by", DeletedZone::getDeletedBy)
          .with("COMMENT", "comment", zone -> Cells.orNull(zone.getComment()));

  private DeletedZoneLookup() {}

  /// Returns the deleted zones that have the string `contains` in their name, most recently deleted
  /// first.
  static List<DeletedZone> all(CommandSession session, String contains)
      throws InterruptedException {
    var request = ListDeletedZonesRequest.newBuilder().setContains(contains).build();
    return session.cluster().call(admin -> admin.listDeletedZones(request)).getZonesList();
  }

  /// Returns the most recently deleted zone with this name. Returns empty if there is no such
  /// deleted zone, or if the name is in use again.
  public static Optional<DeletedZone> find(CommandSession session, String origin)
      throws InterruptedException {
    return all(session, origin).stream()
        .filter(zone -> zone.getOrigin().equalsIgnoreCase(origin))
        .findFirst();
  }
}
