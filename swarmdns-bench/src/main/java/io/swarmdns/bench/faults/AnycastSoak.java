package io.swarmdns.bench.faults;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.GracefulShutdown;
import io.swarmdns.bench.cluster.NetworkNamespaces;
import picocli.CommandLine.Command;

/// Tests the anycast recipe of the manual.
@Command(
    name = "anycast",
    hidden = true,
    description =
        "Checks the routes that three nodes announce with BIRD while they lag, fail and restart.")
public final class AnycastSoak extends ClusterBenchCommand {
  @Override
  public Integer call() throws Exception {
    if (isSkipped(NetworkNamespaces.missingPrerequisite())) {
      return NOT_RUN;
    }
    try (var _ = GracefulShutdown.install();
        var network = NetworkNamespaces.create(AnycastRouters.UPSTREAM);
        var routers =
            new AnycastRouters(
                network,
                bench.home().install().resolve("config/anycast"),
                bench.freshDirectory("bird"))) {
      routers.start();
      new AnycastRun(network, routers, ports(), bench.freshDirectory("anycast"))
          .run(FaultsSoak.lightweight(program()));
    }
    return 0;
  }
}
