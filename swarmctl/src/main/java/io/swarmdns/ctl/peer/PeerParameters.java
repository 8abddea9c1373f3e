package io.swarmdns.ctl.peer;

import io.swarmdns.ctl.migrate.AddressSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The values that go into another server's configuration.
///
/// @param zone the zone's name, without the trailing dot
/// @param view the zone's view; empty for the default view
/// @param key the name of the TSIG key for transfers, without the trailing dot
/// @param nodes the DNS addresses of the cluster's nodes
/// @param clients the addresses from which the cluster answers unsigned queries for the zone
record PeerParameters(
    String zone,
    String view,
    PeerRole role,
    Optional<String> key,
    List<NodeDnsAddress> nodes,
    AddressSet clients) {
  /// The other server's role for the zone.
  enum PeerRole {
    /// The other server transfers the zone from the cluster.
    SECONDARY,
    /// The cluster transfers the zone from the other server.
    PRIMARY,
    /// The other server consumes this catalog zone and transfers its member zones from the cluster.
    CONSUMER,
    /// The other server produces this catalog zone, and the cluster consumes it.
    PRODUCER;

    boolean transfersFromCluster() {
      return this == SECONDARY || this == CONSUMER;
    }
  }

  /// Formats each node's address and joins the results with a separator.
  String nodes(Function<NodeDnsAddress, String> text, String between) {
    return nodes.stream().map(text).collect(Collectors.joining(between));
  }

  /// Whether the other server needs a query ACL.
  boolean isRestricted() {
    return !clients.equals(AddressSet.ALL);
  }

  /// Returns the networks of the clients, and the nodes, which query the SOA record.
  List<String> clientsAndNodes() {
    return Stream.concat(clients.networks().stream(), nodes.stream().map(NodeDnsAddress::ip))
        .distinct()
        .toList();
  }

  /// Returns a file name for the zone on the other server.
  String file() {
    return zone.replace('/', '_') + (view.isEmpty() ? "" : ".." + view) + ".zone";
  }
}
