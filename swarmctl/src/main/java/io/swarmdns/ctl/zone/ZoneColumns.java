package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.SerialConverter;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.ZoneInfo;
import org.jspecify.annotations.Nullable;

/// What is shown of zones.
final class ZoneColumns {
  static final Columns<ZoneInfo> COLUMNS =
      Columns.<ZoneInfo>none()
          .with("ZONE", "origin", ZoneInfo::getOrigin)
          .with(
              "SERIAL",
              "serial",
              zone -> ifAvailable(zone, SerialConverter.unsigned(zone.getSerial())))
          .with("RECORDS", "records", zone -> ifAvailable(zone, zone.getRecords()))
          .with("SIGNED", "signed", zone -> ifAvailable(zone, zone.getIsSigned()))
          .with("GROUP", "group", zone -> Integer.toUnsignedLong(zone.getGroup()))
          .with("CHANGED", "changed", zone -> Cells.time(zone.getChangedMillis()))
          .with("BY", "changed_by", zone -> Cells.orNull(zone.getChangedBy()))
          .with("FOLLOWS FILE AT", "follows_node", zone -> Cells.orNull(zone.getFollowsNode()))
          .withTableOnly("PRIMARY", ZoneColumns::primary)
          .withDetail("PRIMARY", "primaries", zone -> Cells.orNull(primaries(zone)))
          .withDetail("CONFIRMED", "confirmed", zone -> Cells.time(zone.getConfirmedMillis()))
          .withDetail("FAILURE", "failure", zone -> Cells.orNull(zone.getFailure()));

  /// With the digest, which costs the node some work and so is not in lists.
  static final Columns<ZoneInfo> DETAILS =
      COLUMNS.withDetail("DIGEST", "digest", zone -> digest(zone));

  private ZoneColumns() {}

  private static String primaries(ZoneInfo zone) {
    return String.join(",", zone.getPrimariesList());
  }

  /// Where the zone comes from, and whether it does.
  private static @Nullable Object primary(ZoneInfo zone) {
    return zone.getFailure().isEmpty() ? Cells.orNull(primaries(zone)) : primaries(zone) + " fails";
  }

  private static @Nullable Object digest(ZoneInfo zone) {
    return zone.getDigest().isEmpty() ? null : Cells.hex(zone.getDigest());
  }

  /// Null where no node could be asked that holds the zone, or it has not come yet.
  private static @Nullable Object ifAvailable(ZoneInfo zone, Object value) {
    return zone.getUnreachable() || zone.getAwaited() ? null : value;
  }
}
