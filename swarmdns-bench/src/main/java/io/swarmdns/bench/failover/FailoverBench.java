package io.swarmdns.bench.failover;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.ClusterFault;
import io.swarmdns.bench.cluster.ClusterFaultRound;
import io.swarmdns.bench.cluster.PowerCut;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Repeatedly kills the leader while edits are in progress. No acknowledged edit may be lost or
/// applied twice, edits must resume promptly, and all nodes must have identical data afterwards.
/// Then repeats the test with simulated power failures of all nodes at once.
@Command(
    name = "failover",
    description =
        "Kills the leader (kill -9) and simulates power cuts of"
            + " all nodes while changes are in progress.",
    footer = "%nExample:%n  scripts/bench failover --rounds 10 --power-cuts 3")
public final class FailoverBench extends ClusterBenchCommand {
  @Option(names = "--quick", description = "run 10 kills and 3 power cuts")
  boolean quick;

  @Option(names = "--rounds", description = "number of times to kill the leader; default: 100")
  int rounds = -1;

  @Option(
      names = "--power-cuts",
      description = "number of simulated power cuts of all nodes, which require root; default: 20")
  int powerCuts = -1;

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    int kills = rounds >= 0 ? rounds : quick ? 10 : 100;
    int cuts = powerCuts >= 0 ? powerCuts : quick ? 3 : 20;
    if (cuts > 0 && isSkipped(PowerCut.missingPrerequisite())) {
      System.err.println("To test only the leader's failure, add --power-cuts 0.");
      return NOT_RUN;
    }
    boolean right = true;
    if (kills > 0) {
      right &= kill(kills);
    }
    if (cuts > 0) {
      right &= cutPower(cuts);
    }
    return right ? 0 : 1;
  }

  private boolean kill(int count) throws IOException, InterruptedException {
    Path home = bench.freshDirectory("failover");
    try (var cluster = createCluster(home, 3)) {
      return repeat("kill", cluster, new ClusterFault.LeaderKill(), count);
    }
  }

  private boolean cutPower(int count) throws IOException, InterruptedException {
    Path home = bench.freshDirectory("powercut");
    try (var cut = new PowerCut(bench.home().powerCut())) {
      var homes = new ArrayList<BenchNodeConfig>();
      for (BenchNodeConfig each : homes(home, 3)) {
        homes.add(cut.withLoopDisk(each));
      }
      try (var cluster = BenchCluster.create(program(), homes)) {
        return repeat("power-cut", cluster, cut, count);
      }
    }
  }

  private static boolean repeat(String name, BenchCluster cluster, ClusterFault fault, int count)
      throws IOException, InterruptedException {
    var all = new ArrayList<ClusterFaultRound.Outcome>();
    for (int round = 1; round <= count; round++) {
      try {
        var outcome = ClusterFaultRound.run(cluster, fault, round);
        all.add(outcome);
        printRound(name, round, outcome);
      } catch (IOException e) {
        throw new IOException(name + " " + round + ":\n" + cluster.logTails(), e);
      }
    }
    print(name, all);
    return all.stream().allMatch(ClusterFaultRound.Outcome::passed);
  }

  private static void printRound(String name, int round, ClusterFaultRound.Outcome outcome) {
    System.out.printf(
        "%s %d: %d changes, %d lost, %d applied twice; changes"
            + " paused for %.0f ms; %d of %d queries lost%n",
        name,
        round,
        outcome.edits(),
        outcome.lostEdits(),
        outcome.doubledEdits(),
        outcome.gapMillis(),
        outcome.lostQueries(),
        outcome.queries());
    outcome.problems().forEach(problem -> System.out.println("  WRONG: " + problem));
  }

  private static void print(String name, List<ClusterFaultRound.Outcome> all) {
    var gaps = new Measurements();
    all.forEach(outcome -> gaps.add(outcome.gapMillis()));
    System.out.printf(
        "RESULT failover case=%s rounds=%d edits=%d lost_edits=%d doubled_edits=%d wrong=%d"
            + " queries=%d lost_queries=%d gap_p50_ms=%.0f gap_max_ms=%.0f%n",
        name,
        all.size(),
        all.stream().mapToLong(ClusterFaultRound.Outcome::edits).sum(),
        all.stream().mapToLong(ClusterFaultRound.Outcome::lostEdits).sum(),
        all.stream().mapToLong(ClusterFaultRound.Outcome::doubledEdits).sum(),
        all.stream().mapToLong(outcome -> outcome.problems().size()).sum(),
        all.stream().mapToLong(ClusterFaultRound.Outcome::queries).sum(),
        all.stream().mapToLong(ClusterFaultRound.Outcome::lostQueries).sum(),
        gaps.median(),
        gaps.max());
  }
}
