package io.swarmdns.ctl.peer;

import io.swarmdns.ctl.peer.PeerParameters.PeerRole;
import io.swarmdns.system.ShellCommand;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Generates `pdnsutil` commands for PowerDNS.
final class PdnsConfigTemplate implements PeerConfigTemplate {
  private static final String UNSIGNED =
      """

      # PowerDNS transfers member zones without the TSIG key, so also allow its address:
      # swarmctl grant transfer --all-zones --from ADDRESS\
      """;

  @Override
  public String globalSection(PeerParameters params) {
    return "# pdns.conf needs "
        + (params.role().transfersFromCluster() ? "secondary" : "primary")
        + "=yes";
  }

  @Override
  public String zoneSection(PeerParameters params) {
    var nodes = params.nodes(PdnsConfigTemplate::address, " ");
    var commands =
        switch (params.role()) {
          case SECONDARY -> Stream.of("create-secondary-zone %s " + nodes);
          case CONSUMER -> Stream.of("create-secondary-zone %s " + nodes, "set-kind %s consumer");
          case PRIMARY -> Stream.of("set-kind %s primary", "set-meta %s ALSO-NOTIFY " + nodes);
          case PRODUCER -> Stream.of("set-kind %s producer", "set-meta %s ALSO-NOTIFY " + nodes);
        };
    var text =
        Stream.concat(commands, Stream.of(access(params)))
            .filter(command -> !command.isEmpty())
            .map(command -> "pdnsutil " + command.formatted(ShellCommand.word(params.zone())))
            .collect(
                Collectors.joining("\n", "", params.role() == PeerRole.CONSUMER ? UNSIGNED : ""));
    return params.isRestricted()
        ? (dnsdistRule(params) + text).replaceAll("(?m)^(?!#)", "# ")
        : text;
  }

  /// The views of PowerDNS 5 are no substitute for an ACL, because a client can select one with
  /// ECS.
  private static String dnsdistRule(PeerParameters params) {
    var networks =
        params.clientsAndNodes().stream()
            .map("\"%s\""::formatted)
            .collect(Collectors.joining(", "));
    boolean isCatalog = params.role() == PeerRole.CONSUMER || params.role() == PeerRole.PRODUCER;
    return """
    PowerDNS has no query ACL, and would publish this zone. Make it reachable only through
    dnsdist with this rule, or only from these networks. Then run the commands below.
      addAction(AndRule({makeRule("%s"), NotRule(makeRule({%s}))}), RCodeAction(DNSRCode.REFUSED))
    """
        .formatted(isCatalog ? "." : params.zone(), networks);
  }

  /// Returns the command that sets up authorization for transfers in either direction, or an empty
  /// string if no command is needed.
  private static String access(PeerParameters params) {
    boolean isFromHere = params.role().transfersFromCluster();
    if (params.key().isPresent()) {
      var role = isFromHere ? " secondary" : " primary";
      return "activate-tsig-key %s "
          + ShellCommand.word(params.key().get()).replace("%", "%%")
          + role;
    }
    return isFromHere ? "" : "set-meta %s ALLOW-AXFR-FROM " + params.nodes(NodeDnsAddress::ip, " ");
  }

  private static String address(NodeDnsAddress node) {
    return node.ip().contains(":") ? "[" + node.ip() + "]:" + node.port() : node.text(":");
  }
}
