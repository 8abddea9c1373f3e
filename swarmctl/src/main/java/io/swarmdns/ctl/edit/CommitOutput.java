package io.swarmdns.ctl.edit;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.NodeLive;
import io.swarmdns.proto.ZoneSerial;
import io.swarmdns.system.Plural;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Prints the result lines of a committed edit. With `--wait live`, a terminal gets a summary of
/// the nodes in the same line. A pipe gets a line for each node, which scripts may read.
final class CommitOutput {
  /// The reason that is reported for an unreachable node.
  private static final String DEAD = "dead";

  private final CommandSession session;
  private final Map<String, NodeLive> nodes = new LinkedHashMap<>();

  CommitOutput(CommandSession session) {
    this.session = session;
  }

  /// Records the latest report about a node.
  void add(NodeLive node) {
    nodes.put(node.getNode(), node);
  }

  void printZone(ZoneSerial zone) {
    String name = Printable.of(zone.getOrigin());
    String result =
        zone.getRemoved()
            ? name + " deleted, committed"
            : name + " serial " + Integer.toUnsignedLong(zone.getSerial()) + " committed";
    boolean isSummarized = session.terminal().isTerminal() && !nodes.isEmpty();
    session.print(isSummarized ? result + ", and " + summary() : result);
  }

  /// Prints the nodes, unless the lines of the zones have summarized them.
  void printNodes() {
    if (session.terminal().isTerminal()) {
      return;
    }
    for (var node : nodes.values()) {
      var state = node.getLive() ? "live" : "not live: " + reason(node);
      session.print(Printable.of("  " + node.getNode() + " " + state));
    }
  }

  private String summary() {
    List<String> missing =
        nodes.values().stream().filter(node -> !node.getLive()).map(CommitOutput::cause).toList();
    var total = Plural.of(nodes.size(), "node");
    if (missing.isEmpty()) {
      return session.colours().good("live on " + (nodes.size() > 1 ? "all " : "") + total);
    }
    return "live on %d of %s; %s"
        .formatted(
            nodes.size() - missing.size(),
            total,
            session.colours().bad(Printable.of(String.join("; ", missing))));
  }

  private static String cause(NodeLive node) {
    return node.getNode() + (node.getReason().equals(DEAD) ? " is down" : ": " + reason(node));
  }

  private static String reason(NodeLive node) {
    return node.getReason().isEmpty() ? "no reason given" : node.getReason();
  }
}
