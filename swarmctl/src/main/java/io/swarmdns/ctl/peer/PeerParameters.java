package io.swarmdns.ctl.peer;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// What the other server has to know.
///
/// @param zone without the dot at its end
/// @param key that signs transfers, without the dot at its end
/// @param nodes where this swarm answers queries
record PeerParameters(
    String zone, PeerRole role, Optional<String> key, List<NodeDnsAddress> nodes) {
  /// What the other server does with the zone.
  enum PeerRole {
    /// It has the zone from here.
    SECONDARY,
    /// The zone comes from there.
    PRIMARY,
    /// It has the zones that this catalog lists.
    CONSUMER,
    /// It lists its zones in this catalog.
    PRODUCER;

    boolean transfersFromCluster() {
      return this == SECONDARY || this == CONSUMER;
    }
  }

  /// All nodes, one after the other.
  String nodes(Function<NodeDnsAddress, String> text, String between) {
    return nodes.stream().map(text).collect(Collectors.joining(between));
  }

  /// The name of a file for the zone.
  String file() {
    return zone.replace('/', '_') + ".zone";
  }
}
