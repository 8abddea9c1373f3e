package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.migrate.LegacyZone;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Determines which updates the nodes can forward to an old server with views. That server selects
/// the view by the node's address and the client's TSIG key.
record UpdateForwardingPlan(LegacyTransferAccess access, LegacyZone zone) {
  /// Returns the zone's `update_keys`, and warns about the clients whose updates will be refused.
  List<String> keys() {
    var updaters = zone.updates().unrestricted().or(zone.updates().restrictedClients());
    if (updaters.isNobody() || !zone.primaries().isEmpty()) {
      return List.of();
    }
    var route = access.route(zone).orElseThrow();
    var clients = access.viewClients(zone, route.address());
    if (clients.isAnybody() && access.server().views().isEmpty()) {
      return List.of();
    }
    if (access.includesNodes(clients.regardlessOfKey())) {
      return List.of("all");
    }
    var forwarded = new TreeSet<>(Set.of(name(route.key())));
    var refused = new TreeSet<String>();
    for (var key :
        Stream.concat(Stream.of(""), updaters.byKey().keySet().stream())
            .filter(key -> !updaters.addressesFor(key).isEmpty())
            .toList()) {
      (access.includesNodes(clients.addressesFor(key)) ? forwarded : refused).add(name(key));
    }
    if (!refused.isEmpty()) {
      access
          .server()
          .remarks()
          .warn(
              zone.place(),
              ("the nodes refuse these updates instead of forwarding them, because the old server would select another view: %s;"
                      + " let the clients update the old server until you run swarmctl zone release")
                  .formatted(
                      ZoneHierarchy.abbreviate(
                          refused.stream()
                              .map(key -> key.endsWith(".") ? "key " + key : key)
                              .toList())));
    }
    return List.copyOf(forwarded);
  }

  private static String name(String key) {
    return key.isEmpty() ? "unsigned" : key;
  }
}
