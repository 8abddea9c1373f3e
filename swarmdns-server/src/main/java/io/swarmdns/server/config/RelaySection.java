package io.swarmdns.server.config;

import io.swarmdns.cluster.relay.RouteMonitor;

/// The `relay` section: the relaying of queries between the nodes of a cluster.
///
/// @param comparedPeers the number of candidate nodes that are compared for each query
public record RelaySection(
    int unprovenPerSecond, int corePercent, int comparedPeers, boolean withdrawsInMinority) {
  static final ConfigSection SECTION =
      new ConfigSection(
          "relay",
          """
          Queries that this node cannot answer are relayed to another node of the cluster. These
          settings have no effect on a standalone node.\
          """);

  private static final ConfigKey<Integer> UNPROVEN_PER_SECOND =
      SECTION.key(
          "unproven-per-second",
          ValueTypes.wholeNumber(0, 10_000_000),
          "20000",
          """
          Maximum queries per second that are relayed for clients whose address could be spoofed
          (UDP without a valid cookie). Above the limit, such clients are told to retry over TCP,
          so that a flood does not spread to other nodes.\
          """);
  private static final ConfigKey<Integer> CORE_PERCENT =
      SECTION.key(
          "core-percent",
          ValueTypes.wholeNumber(1, 100),
          "25",
          "Maximum processor time that this node spends on queries"
              + " relayed by other nodes, in percent of one core.");
  private static final ConfigKey<Integer> COMPARED_PEERS =
      SECTION.key(
          "compared-peers",
          ValueTypes.wholeNumber(1, 128),
          "128",
          """
          Number of candidate nodes compared for each relayed query. The candidate with the
          highest pheromone weight (its routing score, see swarmctl trail show) receives the
          query. 1 selects a node at random.\
          """);

  private static final ConfigKey<Boolean> WITHDRAW_IN_MINORITY =
      SECTION.key(
          "withdraw-in-minority",
          ValueTypes.flag(),
          "false",
          "Whether /serving and /ready fail while this node reaches neither a holder of some zones nor a majority of the voters. This also withdraws the last survivor of an outage. If false, they fail only while the node can answer for no zone.");

  static RelaySection of(ConfigValues values) {
    return new RelaySection(
        values.get(UNPROVEN_PER_SECOND),
        values.get(CORE_PERCENT),
        values.get(COMPARED_PEERS),
        values.get(WITHDRAW_IN_MINORITY));
  }

  /// Returns whether a node with this coverage should receive no queries.
  public boolean withdraws(RouteMonitor.Coverage coverage) {
    return switch (coverage) {
      case ALL_ZONES, SOME_ZONES -> false;
      case SOME_ZONES_IN_MINORITY -> withdrawsInMinority;
      case NO_ZONE -> true;
    };
  }
}
