package io.swarmdns.authority.placement;

/// A node that is currently alive according to gossip.
///
/// @param peerId the node's ID in the replicated log; empty if the node has not opened its log yet
/// @param host the host name or address on which the node's log listens
/// @param logPort the port on which the node's log listens
/// @param aliveSinceMillis the time since which the node has been alive, by the local clock
/// @param hasCaughtUp false while the node reports that it has not applied the log yet
public record GossipNode(
    String node,
    String peerId,
    String host,
    int logPort,
    String region,
    long aliveSinceMillis,
    boolean hasCaughtUp) {}
