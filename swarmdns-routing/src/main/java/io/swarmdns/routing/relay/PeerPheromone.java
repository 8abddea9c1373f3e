package io.swarmdns.routing.relay;

import java.util.Set;

/// The routing statistics for one peer, for display and metrics.
///
/// @param connected whether a link to the peer is established. If not, the estimates are 0 and the
///   peer receives no queries
/// @param expectedMicros the expected delay of a query sent now
/// @param networkMicros the network's share of the expected delay
/// @param serviceMicros the peer's processing time per query
/// @param queue the estimated queue length at the peer
/// @param outstanding the number of this node's queries that the peer has not answered yet
/// @param failureRate the fraction of queries that fail, from 0 to 1
/// @param ejected whether the peer is temporarily excluded because of failures
/// @param draining whether the peer has announced that it is draining
/// @param answers the total number of queries answered
/// @param failures the total number of queries that failed
/// @param groups the placement groups that the peer serves
/// @param lagging see [PeerRoute#lagging]
public record PeerPheromone(
    String name,
    boolean connected,
    double expectedMicros,
    double networkMicros,
    double serviceMicros,
    double queue,
    int outstanding,
    double failureRate,
    boolean ejected,
    boolean draining,
    long answers,
    long failures,
    Set<Integer> groups,
    Set<Integer> lagging) {
  /// Describes a peer that the relay no longer tries to reach.
  public static PeerPheromone unreachable(String name) {
    return new PeerPheromone(name, false, 0, 0, 0, 0, 0, 0, false, false, 0, 0, Set.of(), Set.of());
  }
}
