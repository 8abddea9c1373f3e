package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.migrate.LegacyZone;
import io.swarmdns.ctl.peer.NodeDnsAddress;
import io.swarmdns.ctl.typed.ZoneOrigins;
import java.util.List;
import java.util.Set;

/// Writes the configuration of an Unbound resolver that sends the queries for the imported zones to
/// the nodes.
final class UnboundConfig {
  private static final int ZONES_MAX = 5;

  private static final String SERVER =
      """
      # Views and query grants see Unbound's address, not the client's. Allow that address, and run
      # one Unbound for each view, because its clients share one cache.
      server:
        interface: 0.0.0.0
        access-control: 10.0.0.0/8 allow  # replace this with your clients' networks
      # domain-insecure turns off DNSSEC validation for a zone. Remove it if the zone is signed and its
      # parent has the DS record, or replace it with a trust-anchor for a signed internal zone.
      """;

  private UnboundConfig() {}

  static String text(List<LegacyZone> zones, List<NodeDnsAddress> nodes) {
    var origins = zones.stream().map(zone -> ZoneOrigins.origin(zone.origin())).distinct().toList();
    var topmost = ZoneHierarchy.topmost(origins, Set.of());
    var text = new StringBuilder(SERVER);
    for (var origin : topmost.stream().limit(ZONES_MAX).toList()) {
      text.append(stubZone(origin));
      nodes.forEach(node -> text.append("  stub-addr: ").append(node.text("@")).append('\n'));
    }
    if (topmost.size() > ZONES_MAX) {
      text.append("# Add the same lines for each of the other ")
          .append(topmost.size() - ZONES_MAX)
          .append(" zones that is internal.\n");
    }
    return text.toString();
  }

  /// `transparent` overrides Unbound's built-in empty zones, such as `10.in-addr.arpa`.
  private static String stubZone(String origin) {
    return """
    server:
      local-zone: "%1$s" transparent
      domain-insecure: "%1$s"
    stub-zone:
      name: "%1$s"
    """
        .formatted(origin);
  }
}
