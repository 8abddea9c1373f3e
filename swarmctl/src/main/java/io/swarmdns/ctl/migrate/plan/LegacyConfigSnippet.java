package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.migrate.LegacyServer.Software;
import io.swarmdns.ctl.peer.NodeDnsAddress;
import io.swarmdns.system.ShellCommand;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The configuration that the operator must add on the server being migrated, so that this server
/// allows zone transfers to the nodes and sends them NOTIFY.
///
/// @param key the TSIG key that the nodes sign with; empty for none
record LegacyConfigSnippet(Software program, List<NodeDnsAddress> nodes, String key) {
  LegacyConfigSnippet {
    key = key.replaceFirst("\\.$", ""); // NSD needs the key name without the trailing dot
  }

  String text() {
    return switch (program) {
      case BIND -> bind();
      case KNOT -> knot();
      case NSD -> nsd();
      case PDNS -> pdns();
    };
  }

  /// Returns the command that makes the old server apply the added configuration.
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
    # If these options already exist, extend them. BIND up to 9.18 allows all transfers if
    # allow-transfer is absent: in that case omit it, or also list your other secondary servers.\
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
    # Add these to the existing values in each zone or its template:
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

  /// Returns commands that set metadata on each zone, because global PowerDNS settings take effect
  /// only after a restart.
  private String pdns() {
    var transfer =
        key.isEmpty()
            ? "add-meta \"$zone\" ALLOW-AXFR-FROM " + joinNodes(" ", NodeDnsAddress::ip)
            : "activate-tsig-key \"$zone\" " + ShellCommand.word(key) + " primary";
    return """
    for zone in $(pdnsutil list-all-zones); do
      pdnsutil %s
      pdnsutil add-meta "$zone" ALSO-NOTIFY %s
    done\
    """
        .formatted(transfer, joinNodes(" ", node -> node.text(":")));
  }
}
