package io.swarmdns.admin.rpc;

import java.util.Optional;

/// What gossip knows of nodes, this one among them. Thread-safe.
@FunctionalInterface
public interface GossipView {
  /// The node of this name; empty when it was not heard of since this node started.
  Optional<GossipNodeState> of(String node);
}
