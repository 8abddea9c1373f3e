package io.swarmdns.server.config;

/// Queries between the nodes of a swarm.
///
/// @param comparedPeers how many peers are compared for each query
public record RelaySection(int unprovenPerSecond, int corePercent, int comparedPeers) {
  static final ConfigSection SECTION =
      new ConfigSection(
          "relay",
          """
          Queries that this node cannot answer itself go to a node of its swarm that can. Of no
          meaning for a node alone.\
          """);

  private static final ConfigKey<Integer> UNPROVEN_PER_SECOND =
      SECTION.key(
          "unproven-per-second",
          ValueTypes.wholeNumber(0, 10_000_000),
          "20000",
          """
          Queries passed on for clients whose address may be forged: by UDP, without a valid
          cookie. Clients beyond it are asked to come by TCP, so that a flood stays here.\
          """);
  private static final ConfigKey<Integer> CORE_PERCENT =
      SECTION.key(
          "core-percent",
          ValueTypes.wholeNumber(1, 100),
          "25",
          "The share of one core that other nodes' queries may take here.");
  private static final ConfigKey<Integer> COMPARED_PEERS =
      SECTION.key(
          "compared-peers",
          ValueTypes.wholeNumber(1, 128),
          "128",
          """
          How many of the nodes that could answer are compared for each query; the one with the
          strongest trail gets it. 1 chooses at random.\
          """);

  static RelaySection of(ConfigValues values) {
    return new RelaySection(
        values.get(UNPROVEN_PER_SECOND), values.get(CORE_PERCENT), values.get(COMPARED_PEERS));
  }
}
