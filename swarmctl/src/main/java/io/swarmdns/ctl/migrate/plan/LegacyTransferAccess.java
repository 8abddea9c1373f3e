package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.LegacyServer;
import io.swarmdns.ctl.migrate.LegacyServer.Software;
import io.swarmdns.ctl.migrate.LegacyView;
import io.swarmdns.ctl.migrate.LegacyZone;
import io.swarmdns.ctl.migrate.RemoteServer;
import io.swarmdns.ctl.migrate.Requesters;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Determines how the nodes can transfer a zone from the server being migrated.
///
/// @param addresses the addresses at which the nodes can reach that server, in order of preference
/// @param nodes the source addresses of the nodes
/// @param key the TSIG key that the user chose; empty if the user chose none
/// @param knownKeys the TSIG keys that the nodes can use
record LegacyTransferAccess(
    LegacyServer server,
    List<RemoteServer> addresses,
    AddressSet nodes,
    String key,
    Set<String> knownKeys) {
  /// An address and a TSIG key with which the requests of all nodes get a zone's view.
  ///
  /// @param key the key's name; empty for unsigned requests
  /// @param sources the source addresses from which such a request gets the view
  record Route(RemoteServer address, String key, AddressSet sources) {}

  /// Chooses a route on which the old server allows the transfer, or else a route on which the
  /// operator can allow it. The result is empty if the nodes would get another view's data.
  Optional<Route> route(LegacyZone zone) {
    var routes = addresses.stream().flatMap(address -> routes(zone, address)).toList();
    return routes.stream()
        .filter(route -> allows(zone, route))
        .findFirst()
        .or(() -> routes.stream().min(Comparator.comparing(Route::key)));
  }

  /// Returns the clients whose requests to an address of the old server select a view with the
  /// zone.
  Requesters viewClients(LegacyZone zone, RemoteServer address) {
    return server.views().isEmpty()
        ? zone.viewClients()
        : LegacyView.clientsOf(zone.origin(), server.views(), address.host());
  }

  boolean includesNodes(AddressSet sources) {
    return (nodes.isEmpty() ? AddressSet.ALL : nodes).isWithin(sources);
  }

  private Stream<Route> routes(LegacyZone zone, RemoteServer address) {
    var clients = viewClients(zone, address);
    return keys(zone, clients)
        .map(each -> new Route(address, each, clients.addressesFor(each)))
        .filter(route -> includesNodes(route.sources()))
        // Prefer a route that does not depend on the nodes' source addresses.
        .sorted(Comparator.comparing(route -> !route.sources().equals(AddressSet.ALL)));
  }

  /// Returns the keys to try, in order of preference.
  private Stream<String> keys(LegacyZone zone, Requesters viewClients) {
    if (!key.isEmpty()) {
      return Stream.of(key);
    }
    var selectingView =
        viewClients.byKey().keySet().stream()
            .filter(each -> !viewClients.addressesFor(each).isWithin(viewClients.others()));
    var signed =
        Stream.concat(mayRefresh(zone).byKey().keySet().stream(), selectingView)
            .filter(knownKeys::contains);
    // In Knot DNS and NSD, a rule without a key does not match signed requests.
    return server.program() == Software.KNOT || server.program() == Software.NSD
        ? Stream.concat(Stream.of(""), signed)
        : Stream.concat(signed, Stream.of(""));
  }

  /// A refresh is an SOA query followed by a transfer.
  private static Requesters mayRefresh(LegacyZone zone) {
    return zone.mayTransfer().and(zone.mayQuery());
  }

  /// Returns whether the old server already allows all nodes to refresh the zone on this route.
  boolean allows(LegacyZone zone, Route route) {
    // Only BIND applies a rule without a key to signed requests.
    boolean hasRule =
        route.key().isEmpty()
            || server.program() == Software.BIND
            || zone.mayTransfer().byKey().containsKey(route.key());
    var sources = mayRefresh(zone).addressesFor(route.key());
    return hasRule && !sources.isEmpty() && nodes.isWithin(sources);
  }

  /// Returns whether the old server sends NOTIFY for this zone to at least one node.
  boolean notifiesCluster(LegacyZone zone) {
    return zone.notifyTargets().stream().anyMatch(peer -> peer.host().isWithin(nodes));
  }
}
