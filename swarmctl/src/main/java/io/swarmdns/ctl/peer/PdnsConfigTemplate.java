package io.swarmdns.ctl.peer;

import io.swarmdns.ctl.peer.PeerParameters.PeerRole;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Commands of `pdnsutil`.
final class PdnsConfigTemplate implements PeerConfigTemplate {
  private static final String UNSIGNED =
      """

      # It asks for the listed zones without the key, so let its address have them:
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
    return Stream.concat(commands, Stream.of(access(params)))
        .filter(command -> !command.isEmpty())
        .map(command -> "pdnsutil " + command.formatted(params.zone()))
        .collect(Collectors.joining("\n", "", params.role() == PeerRole.CONSUMER ? UNSIGNED : ""));
  }

  /// What lets this swarm transfer the zone, or has it let the other server.
  private static String access(PeerParameters params) {
    boolean isFromHere = params.role().transfersFromCluster();
    if (params.key().isPresent()) {
      var role = isFromHere ? " secondary" : " primary";
      return "activate-tsig-key %s " + params.key().get() + role;
    }
    return isFromHere ? "" : "set-meta %s ALLOW-AXFR-FROM " + params.nodes(NodeDnsAddress::ip, " ");
  }

  private static String address(NodeDnsAddress node) {
    return node.ip().contains(":") ? "[" + node.ip() + "]:" + node.port() : node.text(":");
  }
}
