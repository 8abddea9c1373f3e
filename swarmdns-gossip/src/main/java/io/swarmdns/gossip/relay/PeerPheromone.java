package io.swarmdns.gossip.relay;

import java.util.Set;

/// What this node knows of the way to a peer, for people and metrics.
///
/// @param connected whether there is a stream: without, the figures are 0 and nothing goes there
/// @param expectedMicros the delay to expect of a query sent now
/// @param networkMicros the network's part of it
/// @param serviceMicros how long the peer works on a query
/// @param queue the queries expected there
/// @param outstanding this node's queries there that have no answer yet
/// @param failureRate share of queries that fail; from 0 to 1
/// @param ejected whether it gets no queries for a while, because it has failed
/// @param draining whether it has said that it is leaving
/// @param answers queries answered so far
/// @param failures queries failed so far
/// @param groups the placement groups that it can answer for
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
    Set<Integer> groups) {}
