package io.swarmdns.routing.pheromone;

/// The router's statistics for one peer, for display and metrics. The peer's pheromone weight is
/// the inverse of the expected delay.
///
/// @param peer the slot that [PheromoneRouter#add] assigned to the peer
/// @param expectedNanos the expected delay of a query sent now
/// @param networkNanos the network's share of the expected delay
/// @param serviceNanos the peer's processing time per query
/// @param queue the estimated queue length at the peer
/// @param outstanding the number of this node's queries that the peer has not answered yet
/// @param failureRate the fraction of queries that fail, from 0 to 1
/// @param ejectedUntilNanos the end of the peer's ejection, on the router's clock; in the past if
///   the peer is not ejected
/// @param draining whether the peer has announced that it is draining
public record Pheromone(
    int peer,
    double expectedNanos,
    double networkNanos,
    double serviceNanos,
    double queue,
    int outstanding,
    double failureRate,
    long ejectedUntilNanos,
    boolean draining) {}
