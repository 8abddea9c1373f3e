package io.swarmdns.bench;

import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.cluster.NodeLauncher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/// A benchmark or soak test that runs a cluster of processes on this machine.
public abstract class ClusterBenchCommand extends BenchCommand {
  @Option(
      names = "--addresses",
      paramLabel = "PREFIX",
      description =
          "address prefix: node 1 listens on PREFIX1, node 2 on"
              + " PREFIX2, and so on; default: ${DEFAULT-VALUE}")
  public String prefix = "127.0.0.1";

  /// The offset from a node's DNS port to its control port, which is the first of three consecutive
  /// ports for administration and cluster traffic.
  private static final int CONTROL_OFFSET = 10;

  public NodeLauncher program() {
    return NodeLauncher.installed(bench.home().install());
  }

  public BenchNodeConfig.Ports ports() {
    return new BenchNodeConfig.Ports(bench.firstPort, bench.firstPort + CONTROL_OFFSET);
  }

  public List<BenchNodeConfig> homes(Path directory, int count) {
    return BenchCluster.homes(count, prefix, ports(), directory);
  }

  /// Returns node configurations for a cluster with more nodes than CPU cores. They use the longer
  /// timeouts of the `wan` profile. Start these nodes with [#lightweightProgram].
  public List<BenchNodeConfig> oversubscribedHomes(Path directory, int count) {
    return homes(directory, count).stream()
        .map(home -> home.withExtraConfig("  profile: wan\n"))
        .toList();
  }

  /// Returns a launcher that restricts nodes to the fast C1 JIT compiler. With full optimization,
  /// six nodes keep two cores busy for minutes and miss each other's heartbeats.
  public NodeLauncher lightweightProgram() {
    return program("-XX:TieredStopAtLevel=1");
  }

  /// Returns a launcher that passes the given option to the JVM.
  public NodeLauncher program(String javaOption) {
    return program().wrappedIn(List.of("env", "SWARMDNS_JAVA_OPTS=" + javaOption));
  }

  /// Creates a cluster of `count` nodes, with their home directories below the given directory.
  public BenchCluster createCluster(Path directory, int count)
      throws IOException, InterruptedException {
    return BenchCluster.create(program(), homes(directory, count));
  }

  public void swarmctl(BenchNode node, String... arguments)
      throws IOException, InterruptedException {
    var command = new ArrayList<>(List.of("env", "SWARMCTL_SOCKET=" + node.home().adminSocket()));
    command.add(bench.home().install().resolve("bin/swarmctl").toString());
    command.addAll(List.of(arguments));
    ExternalCommand.run(command.toArray(String[]::new));
  }
}
