package io.swarmdns.admin.rpc;

import io.swarmdns.proto.NodeMetadata;

/// The latest gossiped metadata of a node, and the node's liveness.
///
/// @param lastHeardMillis when the node was last known to be alive, by the monotonic clock; the
///   current time if the node is alive
public record GossipNodeState(NodeMetadata metadata, boolean alive, long lastHeardMillis) {}
