package io.swarmdns.ctl.trail;

import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.Terminal;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.proto.Trail;
import java.util.List;

/// Displays the pheromone weights that the contacted node keeps for its peers. A peer with a
/// shorter expected delay has a higher weight and receives more of the relayed queries.
public final class PheromoneTable {
  private static final int BAR_LENGTH = 20;

  /// One row of the table: the routing statistics of one peer.
  ///
  /// @param leastMicros the lowest expected delay among all usable peers, to which this peer's
  ///   delay is compared
  record Row(Trail trail, double leastMicros) {}

  static final Columns<Row> COLUMNS =
      Columns.<Row>none()
          .with("PEER", "node", row -> row.trail().getNode())
          .withTableOnly("WEIGHT", PheromoneTable::bar)
          .with("DELAY MS", "expected_ms", row -> millis(row.trail().getExpectedMicros()))
          .with("NETWORK MS", "network_ms", row -> millis(row.trail().getNetworkMicros()))
          .with("SERVICE MS", "service_ms", row -> millis(row.trail().getServiceMicros()))
          .with("QUEUE", "queue", row -> Math.round(row.trail().getQueue()))
          .with("IN FLIGHT", "outstanding", row -> row.trail().getOutstanding())
          .with("ANSWERS", "answers", row -> row.trail().getAnswers())
          .with("FAILURES", "failures", row -> row.trail().getFailures())
          .with("GROUPS", "groups", row -> row.trail().getGroupsList().stream().sorted().toList())
          .withText("NOTE", row -> note(row.trail(), "failing: temporarily not used"))
          .withJson(
              "note", row -> Cells.orNull(note(row.trail(), "failing: left alone for a while")));

  private PheromoneTable() {}

  static List<Row> rows(SwarmStatus status) {
    double least =
        status.getTrailsList().stream()
            .filter(PheromoneTable::isUsable)
            .mapToDouble(Trail::getExpectedMicros)
            .min()
            .orElse(0);
    return status.getTrailsList().stream().map(trail -> new Row(trail, least)).toList();
  }

  private static boolean isUsable(Trail trail) {
    return trail.getConnected() && !trail.getEjected() && !trail.getDraining();
  }

  /// Draws the peer's weight as a bar, relative to the highest weight.
  private static String bar(Row row) {
    if (!isUsable(row.trail()) || row.trail().getExpectedMicros() <= 0) {
      return "";
    }
    double share = row.leastMicros() / row.trail().getExpectedMicros();
    return "#".repeat(Math.max(1, (int) Math.round(BAR_LENGTH * share)));
  }

  /// Converts microseconds to milliseconds, rounded to two decimals.
  private static double millis(double micros) {
    return Math.round(micros / 10) / 100.0;
  }

  static String note(Trail trail, String ejectedNote) {
    if (!trail.getConnected()) {
      return "not connected";
    }
    if (trail.getDraining()) {
      return "leaving";
    }
    if (trail.getEjected()) {
      return ejectedNote;
    }
    var lagging = trail.getLaggingGroupsList().stream().sorted().map(String::valueOf).toList();
    return lagging.isEmpty() ? "" : "lagging: used last for group " + String.join(", ", lagging);
  }

  /// Prints the table as text.
  public static void write(Terminal terminal, SwarmStatus status) {
    COLUMNS.printTable(terminal, rows(status));
  }
}
