package io.swarmdns.server.daemon;

import io.swarmdns.authority.client.ClientSockets;
import io.swarmdns.authority.client.SystemSockets;
import io.swarmdns.cluster.clock.ClockMonitor;
import io.swarmdns.cluster.health.PoolHealth;
import io.swarmdns.cluster.node.ClusterNode;
import io.swarmdns.cluster.node.ZoneStores;
import io.swarmdns.cluster.stats.NodeStatistics;
import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.raft.ratis.RatisLogOptions.DiskReserve;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.geo.GeoDatabase;
import io.swarmdns.server.warning.SignatureMonitor;
import io.swarmdns.system.SharedTimer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/// The components that a node has in both standalone mode and cluster mode.
///
/// @param configuration the configuration at startup
/// @param file the configuration file, which is included in backups
/// @param files the locations of the node's identity and replicated log
/// @param loadStatus the result of the last load of the zone files
/// @param stateListener is called on every change of the node's state
record NodeContext(
    Configuration configuration,
    Optional<Path> file,
    ClusterFiles files,
    ZoneStores zones,
    QueryServer queries,
    NodeStatistics statistics,
    ZoneLoadStatus loadStatus,
    PoolHealth pools,
    GeoDatabase geo,
    SignatureMonitor signatures,
    Monitoring monitoring,
    SharedTimer timer,
    ClockMonitor clock,
    Consumer<NodeState> stateListener) {
  NodeOptions options() {
    return new NodeOptions(configuration, queries.certificate());
  }

  /// Returns the sockets for requests to other DNS servers.
  ClientSockets sockets() {
    return new SystemSockets(configuration.transfers().sourceAddresses());
  }

  /// The free disk space below which the node rejects changes.
  long diskReserveBytes() {
    return DiskReserve.of(configuration.cluster().freeBytesMin()).bytesOn(files.dataDirectory());
  }

  /// Call this before the cluster node is opened, because queries may arrive from then on.
  void prepareFor(ClusterNode member) {
    queries.expectHandlers();
    queries.certificate().follow(member.zoneKeys());
    pools.drains().follow(member.state());
  }
}
