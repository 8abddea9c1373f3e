package io.swarmdns.ctl.secondary;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.ZoneAtSecondaries;
import io.swarmdns.proto.ZoneAtSecondary;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Prints the responses of a zone's secondary servers as a table.
public final class SecondarySerialTable {
  private SecondarySerialTable() {}

  /// @param state returns the STATE cell for a server that responded without an error
  public static void show(
      CommandSession session, ZoneAtSecondaries zone, Function<ZoneAtSecondary, String> state) {
    var columns =
        Columns.<ZoneAtSecondary>none()
            .with("SECONDARY", "address", ZoneAtSecondary::getAddress)
            .with("SERIAL", "serial", SecondarySerialTable::serial)
            .with(
                "STATE",
                "state",
                each -> each.getProblem().isEmpty() ? state.apply(each) : failure(session, each))
            .with("PROBLEM", "problem", each -> Cells.orNull(each.getProblem()));
    if (zone.getSecondariesList().stream().anyMatch(each -> !each.getView().isEmpty())) {
      columns = columns.with("VIEW", "view", each -> Cells.orNull(each.getView()));
    }
    session.list(
        columns,
        "secondaries",
        "no secondary servers are configured for this zone",
        zone.getSecondariesList());
  }

  private static String failure(CommandSession session, ZoneAtSecondary each) {
    return each.getUnreachable() && session.isForPerson() ? "unreachable" : "failed";
  }

  private static @Nullable Object serial(ZoneAtSecondary each) {
    return each.hasSerial() ? Integer.toUnsignedLong(each.getSerial()) : null;
  }
}
