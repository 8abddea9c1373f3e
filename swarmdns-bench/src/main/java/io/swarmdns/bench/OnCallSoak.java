package io.swarmdns.bench;

import io.swarmdns.bench.oncall.MishapRun;
import io.swarmdns.bench.oncall.OrdinaryWork;
import io.swarmdns.bench.oncall.WatchedSwarm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/// What whoever is on call is told. `scripts/soak oncall --help` has the options.
@Command(
    name = "oncall",
    hidden = true,
    description = "Faults, or ordinary work, in a swarm that Prometheus watches.",
    mixinStandardHelpOptions = true)
final class OnCallSoak implements Callable<Integer> {
  private static final int LARGE_RECORDS = 1_000_000;

  @ParentCommand
  @SuppressWarnings("NullAway.Init") // picocli sets it
  Bench bench;

  @Option(names = "--fault", split = ",")
  List<String> faults = List.of();

  @Option(names = "--until")
  MishapRun.Until until = MishapRun.Until.FIRING;

  @Option(names = "--ordinary", paramLabel = "MINUTES")
  int minutes;

  @Option(names = "--from", paramLabel = "ARCHIVE")
  @Nullable Path from;

  @Override
  public Integer call() throws Exception {
    var missing = WatchedSwarm.missing();
    if (missing.isPresent()) {
      System.err.println("SKIPPED: " + missing.get());
      return 0;
    }
    Path home = FaultsSoak.resetDirectory(bench, "oncall");
    Path install = bench.home().install();
    try (var _ = GracefulShutdown.install();
        var cluster =
            new WatchedSwarm(home, from == null ? install : bench.unpack(from, "oncall-from"))) {
      System.out.println("the nodes' files are in " + home);
      if (minutes == 0) {
        return new MishapRun(cluster, until).run(faults) ? 0 : 1;
      }
      Path large = home.resolve("large.zone");
      CommitBench.writeLarge(large, LARGE_RECORDS);
      return new OrdinaryWork(cluster, install, large).run(Duration.ofMinutes(minutes)) ? 0 : 1;
    }
  }
}
