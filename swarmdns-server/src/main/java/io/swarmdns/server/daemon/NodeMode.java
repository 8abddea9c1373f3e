package io.swarmdns.server.daemon;

import io.swarmdns.cluster.node.ClusterNode;
import java.io.IOException;
import java.util.Optional;

/// The behaviour that differs between a standalone node and a cluster member. A standalone node
/// gets its zones from files and from `swarmctl`; a cluster member gets them from the replicated
/// log. Thread-safe.
interface NodeMode extends AutoCloseable {
  /// Loads the zones and starts answering queries.
  ///
  /// @throws IOException with a message for the operator
  /// @throws InterruptedException if interrupted while loading zones
  void start() throws IOException, InterruptedException;

  /// Reloads the zone files that have changed.
  ///
  /// @throws InterruptedException if interrupted while loading; zones that are already published
  ///   stay in service
  void reloadZoneFiles() throws InterruptedException;

  /// Returns the cluster node; empty on a standalone node that has not needed a replicated log yet.
  Optional<ClusterNode> cluster();

  /// Returns the services that need the replicated log; empty until they have started.
  Optional<ClusterServices> services();

  /// Stops making changes and announces to the other nodes that this node is leaving. The node
  /// still answers queries.
  void leave() throws IOException;

  /// Releases all resources. Call this after [#leave] and after the last query has been answered.
  @Override
  void close();
}
