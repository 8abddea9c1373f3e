package io.swarmdns.ctl.config.plan;

import io.swarmdns.ctl.config.LegacyServer.Software;
import io.swarmdns.ctl.peer.NodeDnsAddress;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/// What to add at the old server, so that nodes may transfer zones and hear of changes.
///
/// @param key that they sign with; empty: none
record LegacyConfigSnippet(Software program, List<NodeDnsAddress> nodes, String key) {
  LegacyConfigSnippet {
    key = key.replaceFirst("\\.$", ""); // NSD knows no other form
  }

  String text() {
    return switch (program) {
      case BIND -> bind();
      case KNOT -> knot();
      case NSD -> nsd();
      case PDNS -> pdns();
    };
  }

  /// What has to be done for the lines to count.
  String reloadCommand() {
    return switch (program) {
      case BIND -> "rndc reconfig";
      case KNOT -> "knotc reload";
      case NSD -> "nsd-control reconfig";
      case PDNS -> "pdns_control purge";
    };
  }

  private String joinNodes(String between, Function<NodeDnsAddress, String> text) {
    return nodes.stream().map(text).distinct().collect(Collectors.joining(between));
  }

  private String bind() {
    var who = key.isEmpty() ? joinNodes(" ", node -> node.ip() + ";") : "key \"" + key + "\";";
    return """
    allow-transfer { %s };
    also-notify { %s };
    # Where there is such a line, add to it. Without allow-transfer, BIND up to 9.18 lets everybody
    # transfer: then leave it so, or name your secondaries as well.\
    """
        .formatted(who, joinNodes(" ", node -> node.text(" port ") + ";"));
  }

  private String knot() {
    return """
    remote:
      - id: swarm
        address: [%s]
    %sacl:
      - id: swarm
        remote: swarm
        action: transfer
    # and in the zones or their template, beside what is there:
        acl: swarm
        notify: swarm\
    """
        .formatted(
            joinNodes(", ", node -> node.text("@")), key.isEmpty() ? "" : "    key: " + key + "\n");
  }

  private String nsd() {
    var signed = key.isEmpty() ? " NOKEY" : " " + key;
    return joinNodes("\n", node -> "provide-xfr: " + node.ip() + signed)
        + "\n"
        + joinNodes("\n", node -> "notify: " + node.text("@") + signed);
  }

  /// For each zone, because settings of the server count only when it is started again.
  private String pdns() {
    var transfer =
        key.isEmpty()
            ? "add-meta \"$zone\" ALLOW-AXFR-FROM " + joinNodes(" ", NodeDnsAddress::ip)
            : "activate-tsig-key \"$zone\" " + key + " primary";
    return """
    for zone in $(pdnsutil list-all-zones); do
      pdnsutil %s
      pdnsutil add-meta "$zone" ALSO-NOTIFY %s
    done\
    """
        .formatted(transfer, joinNodes(" ", node -> node.text(":")));
  }
}
