package io.swarmdns.bench.oncall;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.GracefulShutdown;
import io.swarmdns.bench.change.CommitBench;
import io.swarmdns.bench.faults.FaultsSoak;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Tests which alerts an on-call operator receives during faults and during routine operations. The
/// options are described by `scripts/soak oncall --help`.
@Command(
    name = "oncall",
    hidden = true,
    description =
        "Runs faults or routine operations in a cluster"
            + " monitored by Prometheus, and checks the alerts.")
public final class OnCallSoak extends BenchCommand {
  private static final int LARGE_RECORDS = 1_000_000;

  @Option(names = "--fault", split = ",")
  List<String> faults = List.of();

  @Option(names = "--until")
  AlertScenarioRunner.Until until = AlertScenarioRunner.Until.FIRING;

  @Option(names = "--ordinary", paramLabel = "MINUTES")
  int minutes;

  @Option(names = "--from", paramLabel = "ARCHIVE")
  @Nullable Path from;

  @Override
  public Integer call() throws Exception {
    if (isSkipped(MonitoredCluster.missingPrerequisite())) {
      return NOT_RUN;
    }
    Path home = FaultsSoak.resetDirectory(bench, "oncall");
    Path install = bench.home().install();
    try (var _ = GracefulShutdown.install();
        var cluster =
            new MonitoredCluster(
                home, from == null ? install : bench.unpack(from, "oncall-from"))) {
      System.out.println("the nodes' configurations, logs and data are in " + home);
      if (minutes == 0) {
        return new AlertScenarioRunner(cluster, until).run(faults) ? 0 : 1;
      }
      Path large = home.resolve("large.zone");
      CommitBench.writeLarge(large, LARGE_RECORDS);
      return new RoutineOperations(cluster, install, large).run(Duration.ofMinutes(minutes))
          ? 0
          : 1;
    }
  }
}
