package io.swarmdns.bench.membership;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.GracefulShutdown;
import io.swarmdns.bench.cluster.NetworkNamespaces;
import io.swarmdns.bench.cluster.NodeLauncher;
import io.swarmdns.bench.cluster.PowerCut;
import io.swarmdns.bench.faults.FaultsSoak;
import io.swarmdns.bench.faults.FeatureUpgrade;
import io.swarmdns.bench.faults.SoakSetup;
import io.swarmdns.bench.faults.UpgradeRun;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Tests a rolling upgrade of a cluster from an earlier build to the current build.
@Command(
    name = "upgrade",
    hidden = true,
    description =
        "Upgrades a cluster from an earlier build, one node at a"
            + " time, while changes and queries continue.")
public final class UpgradeSoak extends ClusterBenchCommand {
  private static final int NODES = 3;

  @Option(
      names = "--from",
      required = true,
      paramLabel = "ARCHIVE",
      description = "archive of the earlier build, which is used to create the cluster")
  @SuppressWarnings("NullAway.Init") // set by picocli
  Path from;

  @Override
  public Integer call() throws Exception {
    if (isSkipped(NetworkNamespaces.missingPrerequisite().or(PowerCut::missingPrerequisite))) {
      return NOT_RUN;
    }
    var old = NodeLauncher.installed(bench.unpack(from, "upgrade-from"));
    try (var _ = GracefulShutdown.install();
        var network = NetworkNamespaces.create(NODES)) {
      var setup =
          new SoakSetup(
              FaultsSoak.lightweight(old),
              bench.home().install().resolve("bin/swarmctl"),
              bench.home().powerCut().resolveSibling(""),
              network,
              ports(),
              FaultsSoak.resetDirectory(bench, "upgrade"),
              1,
              NODES);
      var after = FaultsSoak.lightweight(program());
      new FeatureUpgrade(setup, after).run();
      return new UpgradeRun(setup, after).run() ? 0 : 1;
    }
  }
}
