package io.swarmdns.server.daemon;

import io.swarmdns.cluster.node.ClusterNode;
import io.swarmdns.cluster.relay.RelayEndpoints;
import java.io.IOException;
import java.util.Optional;

/// Where a node's zones come from, and who can change them: alone, from files and by `swarmctl`; in
/// a swarm, from its log. Thread-safe.
interface NodeMode extends AutoCloseable {
  /// Gets the zones, and has them answered for.
  ///
  /// @throws IOException with a message for the operator
  /// @throws InterruptedException while loading
  void start() throws IOException, InterruptedException;

  /// Reads zone files again that have changed.
  ///
  /// @throws InterruptedException while loading; zones that are visible by then stay
  void reloadZoneFiles() throws InterruptedException;

  /// The node's part in its swarm; empty as long as it needs none.
  Optional<ClusterNode> cluster();

  /// What it does there; empty before it has joined.
  Optional<ClusterTasks> tasks();

  /// How queries go to other nodes, and theirs come here; empty where there are none.
  Optional<RelayEndpoints> relaying();

  /// Changes nothing any more, and tells others that this node leaves. It still answers.
  void leave() throws IOException;

  /// Comes after [#leave], and after the last answer.
  @Override
  void close();
}
