package io.swarmdns.ctl.node;

import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.SwarmStatus;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The columns that display a node.
public final class NodeColumns {
  private static final long MILLIS_PER_SECOND = 1000;

  /// A node's status, together with the committed index of the replicated log.
  public record Row(NodeStatus node, long committedIndex) {}

  public static final Columns<Row> COLUMNS =
      Columns.<Row>none()
          .with("NODE", "node", row -> name(row.node()))
          .with("ROLE", "role", row -> Cells.orNull(Cells.enumText(row.node().getRole())))
          .with("REGION", "region", row -> Cells.orNull(row.node().getMetadata().getRegion()))
          .with("PHASE", "phase", NodeColumns::phase)
          .with("VOTE", "vote", row -> Cells.orNull(Cells.enumText(row.node().getVote())))
          .with("APPLIED", "applied_index", row -> row.node().getAppliedIndex())
          .with("LAG", "lag", NodeColumns::lag)
          .with("ALIVE", "alive", row -> alive(row.node()))
          .with(
              "LAST CONTACT",
              "last_heard",
              row ->
                  (row.node().getNeverHeard() ? "> " : "")
                      + ago(row.node().getLastHeardMillisAgo()))
          .with("NOTE", "note", NodeColumns::note)
          .withDetail(
              "VERSION", "version", row -> Cells.orNull(row.node().getMetadata().getVersion()))
          .withDetail(
              "ZONE LABEL",
              "zone_label",
              row -> Cells.orNull(row.node().getMetadata().getZoneLabel()))
          .withDetail("ADDRESS", "address", NodeColumns::address)
          .withDetail(
              "DNS ADDRESSES",
              "dns",
              row -> List.copyOf(row.node().getMetadata().getDnsAddressesList()))
          .withDetail("CORES", "cores", row -> row.node().getMetadata().getCores())
          .withDetail("MEMORY (MIB)", "memory_mib", row -> row.node().getMetadata().getMemoryMib());

  /// The few columns that `status` shows on a terminal.
  public static final Columns<Row> BRIEF =
      Columns.<Row>none()
          .withTableOnly("NODE", row -> name(row.node()))
          .withTableOnly("REGION", row -> row.node().getMetadata().getRegion())
          .withTableOnly("ROLE", row -> Cells.enumText(row.node().getRole()))
          .withTableOnly("VOTE", row -> Cells.enumText(row.node().getVote()))
          .withTableOnly("STATE", NodeColumns::state)
          .withTableOnly("LAG", row -> lag(row) == 0 ? null : lag(row))
          .withTableOnly("NOTE", NodeColumns::note);

  private NodeColumns() {}

  public static List<Row> rows(SwarmStatus status) {
    return status.getNodesList().stream()
        .map(node -> new Row(node, status.getCommittedIndex()))
        .toList();
  }

  static Optional<Row> row(SwarmStatus status, String node) {
    return rows(status).stream().filter(row -> name(row.node()).equals(node)).findFirst();
  }

  static String name(NodeStatus node) {
    return node.getMetadata().getName();
  }

  private static @Nullable Object phase(Row row) {
    return row.node().getDraining()
        ? "draining"
        : Cells.orNull(Cells.enumText(row.node().getMetadata().getPhase()));
  }

  private static @Nullable Object state(Row row) {
    return row.node().getLiveness() == NodeStatus.Liveness.SILENT
        ? "down for " + silence(row.node())
        : phase(row);
  }

  /// Returns the time for which an unreachable node has not responded.
  private static String silence(NodeStatus node) {
    return ago(node.getLastHeardMillisAgo()) + (node.getNeverHeard() ? " or longer" : "");
  }

  /// Returns the number of committed log entries that the node has not applied yet.
  private static long lag(Row row) {
    return Math.max(0, row.committedIndex() - row.node().getAppliedIndex());
  }

  private static Object alive(NodeStatus node) {
    return node.getLiveness() == NodeStatus.Liveness.ALIVE_NODE;
  }

  /// Formats an elapsed time compactly.
  public static String ago(long millis) {
    if (millis < MILLIS_PER_SECOND) {
      return millis + " ms";
    }
    long seconds = millis / MILLIS_PER_SECOND;
    return seconds < 120 ? seconds + " s" : seconds / 60 + " min";
  }

  private static @Nullable Object note(Row row) {
    return row.node().getDigestDiffers() ? "zones differ" : null;
  }

  private static @Nullable Object address(Row row) {
    var metadata = row.node().getMetadata();
    return metadata.getSwarmHost().isEmpty()
        ? null
        : metadata.getSwarmHost() + ":" + metadata.getControlPort();
  }
}
