package io.swarmdns.bench.faults;

import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/// Injects a series of faults, one or two at a time. If the cluster does not recover, the nodes'
/// files are saved in the subdirectory `kept`, and the run continues with a new cluster. Not
/// thread-safe.
public final class FaultRun {
  private static final int BROKEN_MAX = 10;
  private static final int DEFAULT_VOTERS = 3;

  private final SoakSetup setup;
  private final long seed;
  private final SplittableRandom random;
  private final FaultTotals result = new FaultTotals();
  private int rounds;

  /// @param seed the random seed that selects each fault's kind, target node and parameters
  public FaultRun(SoakSetup setup, long seed) {
    this.setup = setup;
    this.seed = seed;
    random = new SplittableRandom(seed);
  }

  /// Injects `count` faults and prints the result of each round.
  public FaultTotals run(List<NodeFault> kinds, int count)
      throws IOException, InterruptedException {
    int broken = 0;
    var faults = new ArrayDeque<>(shuffled(kinds, count, seed));
    while (!faults.isEmpty() && broken <= BROKEN_MAX) {
      try (var cluster = SoakCluster.create(setup)) {
        cluster.prepareFaults();
        if (!injectAll(cluster, faults)) {
          broken++;
          Path kept = setup.directory().resolve("kept").resolve("fault-" + result.faults());
          cluster.saveDiagnostics(kept);
          System.out.println("  the nodes' data and logs were saved in " + kept);
        }
      }
    }
    return result;
  }

  /// Returns `count` faults in random order, with each kind about equally often.
  private static List<NodeFault> shuffled(List<NodeFault> kinds, int count, long seed) {
    var faults = new ArrayList<NodeFault>();
    var random = new Random(seed);
    while (faults.size() < count) {
      var each = new ArrayList<>(kinds);
      Collections.shuffle(each, random);
      faults.addAll(each);
    }
    return faults.subList(0, count);
  }

  /// @return whether the cluster recovered from every fault
  private boolean injectAll(SoakCluster cluster, ArrayDeque<NodeFault> faults)
      throws InterruptedException {
    boolean hasRecovered = setVoters(cluster, setup.voters());
    while (hasRecovered && !faults.isEmpty()) {
      var kinds = new ArrayList<>(List.of(faults.removeFirst()));
      boolean isFault = !kinds.getFirst().changesPlacement();
      if (isFault && !restoreCopies(cluster)) {
        return false;
      }
      if (isFault
          && random.nextBoolean()
          && !faults.isEmpty()
          && !faults.getFirst().destroysData()
          && !faults.getFirst().changesPlacement()) {
        kinds.add(faults.removeFirst());
      }
      hasRecovered = runRound(cluster, kinds, plan(cluster, kinds, random.split()));
    }
    return hasRecovered && restoreCopies(cluster) && setVoters(cluster, DEFAULT_VOTERS);
  }

  private boolean setVoters(SoakCluster cluster, int voters) throws InterruptedException {
    return setup.voters() == DEFAULT_VOTERS
        || runRound(
            cluster,
            List.of(),
            FaultPlan.ofAction(
                cluster.nodes().getFirst(),
                "set " + voters + " voters",
                () -> cluster.setVoters(voters)));
  }

  /// With fewer copies, a fault could destroy the only voter's log.
  private boolean restoreCopies(SoakCluster cluster) throws InterruptedException {
    return cluster.copies() == setup.voters()
        || runRound(
            cluster,
            List.of(),
            FaultPlan.ofAction(
                cluster.nodes().getFirst(),
                "set " + setup.voters() + " copies",
                () -> cluster.setCopies(setup.voters())));
  }

  /// Assigns each fault to a different node, and prefers the leader of group 0.
  private static FaultPlan plan(
      SoakCluster cluster, List<NodeFault> kinds, SplittableRandom random) {
    var victims = new ArrayList<>(cluster.nodes());
    Collections.shuffle(victims, random);
    int position = random.nextInt(kinds.size());
    if (random.nextBoolean()) {
      cluster
          .processes()
          .leader()
          .ifPresent(leader ->
              Collections.swap(victims, position, victims.indexOf(cluster.node(leader.name()))));
    }
    boolean isQuiet = random.nextInt(3) == 0;
    var steps = new ArrayList<FaultPlan.Step>();
    for (var kind : kinds) {
      var victim = victims.get(steps.size());
      var delay =
          Duration.ofMillis(random.nextInt(2_000)).plusSeconds(isQuiet && steps.isEmpty() ? 5 : 0);
      steps.add(new FaultPlan.Step(victim, delay, () -> kind.inject(cluster, victim, random)));
    }
    // The round itself waits until all groups have moved.
    var duration =
        random.nextInt(3) == 0 || kinds.getFirst().changesPlacement()
            ? Duration.ofMillis(random.nextInt(8_000))
            : FaultRound.RESUME_MAX;
    return new FaultPlan(steps, duration, isQuiet);
  }

  private boolean runRound(SoakCluster cluster, List<NodeFault> kinds, FaultPlan plan)
      throws InterruptedException {
    var title =
        "%tT  %d %s"
            .formatted(
                LocalTime.now(ZoneId.systemDefault()),
                result.faults() + kinds.size(),
                kinds.stream().map(NodeFault::label).collect(Collectors.joining(" and ")));
    try {
      var outcome = FaultRound.run(cluster, plan, ++rounds);
      result.add(kinds, outcome);
      System.out.printf(
          "%s: changes paused for %.1f s; %s; %s%n",
          title, outcome.gapMillis() / 1e3, outcome.description(), outcome.queries());
      outcome.problems().forEach(problem -> System.out.println("  WRONG: " + problem));
      return true;
    } catch (IOException e) {
      result.addBroken(kinds);
      System.out.printf("%s: WRONG: the cluster did not recover: %s%n", title, ExceptionText.of(e));
      return false;
    }
  }

  /// Adds up the `RESULT` lines of several runs.
  public static FaultTotals sum(List<String> lines) {
    var sum = new FaultTotals();
    lines.forEach(sum::add);
    return sum;
  }
}
