package io.swarmdns.admin.rpc;

import io.swarmdns.proto.NodeMetadata;

/// What a node said last, and when it was alive last.
///
/// @param lastHeardMillis by this node's clock; now, when it is alive
public record GossipNodeState(NodeMetadata metadata, boolean alive, long lastHeardMillis) {}
