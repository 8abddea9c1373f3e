package io.swarmdns.bench.faults;

import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.NetworkNamespaces;
import io.swarmdns.bench.cluster.NodeLauncher;
import java.nio.file.Path;
import java.util.List;

/// The programs, network and layout of a [SoakCluster].
///
/// @param directory the parent of the nodes' directories
/// @param tools the directory with the compiled C programs
/// @param groups the number of placement groups; with 1, every node holds every zone
/// @param voters the number of voters, and of copies per placement group
public record SoakSetup(
    NodeLauncher program,
    Path swarmctl,
    Path tools,
    NetworkNamespaces network,
    BenchNodeConfig.Ports ports,
    Path directory,
    int groups,
    int voters) {
  static final int API_PORT = 8081;
  static final int METRICS_PORT = 9153;

  /// Returns whether some nodes need other nodes to answer queries.
  boolean needsRelays() {
    return groups > 1 && voters < network.count();
  }

  /// Returns the launcher that runs a build as the node with the given number.
  NodeLauncher launcher(NodeLauncher build, int node) {
    return build
        .wrappedIn(
            List.of(
                "env",
                "LD_PRELOAD=" + tools.resolve("slowsync.so").toAbsolutePath(),
                "SLOW_SYNC_FILE=" + slowSyncFile(node),
                "SWARMDNS_METRICS_ENABLED=true",
                "SWARMDNS_METRICS_ADDRESS=" + network.address(node),
                "SWARMDNS_API_ENABLED=true",
                "SWARMDNS_API_TLS=never",
                "SWARMDNS_API_ADDRESSES=" + network.address(node)))
        .wrappedIn(network.execPrefix(node));
  }

  /// Returns the network from which the clients connect.
  String clients() {
    return network.address(0) + "/24";
  }

  Path slowSyncFile(int node) {
    return directory.resolve("slow-sync" + node).toAbsolutePath();
  }
}
