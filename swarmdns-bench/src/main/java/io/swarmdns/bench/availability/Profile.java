package io.swarmdns.bench.availability;

import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.NetworkNamespaces;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The values of the setting `swarm.profile`.
enum Profile {
  LAN,
  WAN;

  /// Returns the configurations of one node per namespace, with this profile.
  List<BenchNodeConfig> homes(
      NetworkNamespaces network, BenchNodeConfig.Ports ports, Path directory) {
    var homes = new ArrayList<BenchNodeConfig>();
    for (int node = 1; node <= network.count(); node++) {
      String name = "n" + node;
      var home = BenchNodeConfig.of(name, network.address(node), ports, directory.resolve(name));
      homes.add(home.withExtraConfig("  profile: " + this + "\n"));
    }
    return homes;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
