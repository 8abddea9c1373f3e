package io.swarmdns.bench.faults;

import io.grpc.StatusException;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.EditChainCheck;
import io.swarmdns.bench.cluster.EditChainWriter;
import io.swarmdns.bench.cluster.ExactlyOnceFindings;
import io.swarmdns.bench.cluster.ExactlyOnceWorkload;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Injects the faults of one [FaultPlan] while edits are submitted to every node. Then checks that
/// each acknowledged edit was applied exactly once, and that all queries were answered correctly.
final class FaultRound {
  /// The minimum number of writers. A cluster with more nodes than this gets one writer per node.
  /// Additional writers would use so much CPU time that nodes on a shared machine could not start.
  private static final int WRITERS = 6;

  private static final int PACE_MILLIS = 200;

  /// Within this time, changes must resume and the status must be right.
  static final Duration RESUME_MAX = Duration.ofSeconds(15);

  /// How long edits continue after the cluster is healthy again.
  private static final long AFTER_MILLIS = 1_000;

  /// The time allowed for READY nodes to reach identical zone contents after the last edit. The
  /// nodes should converge immediately; the margin is for a busy machine.
  private static final double EQUAL_SECONDS_MAX = 15;

  private final SoakCluster cluster;
  private final int number;
  private final List<ActiveFault> faults = new ArrayList<>();
  private final List<EditChainWriter> writers = new ArrayList<>();
  private final StringJoiner description = new StringJoiner(", ");
  private final List<String> problems = new ArrayList<>();

  /// Absent if the cluster grants no UPDATEs.
  private Optional<ExactlyOnceWorkload> exactlyOnce = Optional.empty();

  /// The start of each fault, followed by the times of the repair and of the round's end.
  private final List<Long> eventNanos = new ArrayList<>();

  /// The results of one fault.
  ///
  /// @param description a human-readable description of the fault and the affected node
  /// @param gapMillis the longest time that any one placement group went without acknowledging an
  ///   edit, although it had a healthy majority
  /// @param problems human-readable descriptions of the failed checks; empty if there were none
  record Outcome(
      String description,
      int operations,
      int edits,
      int lostEdits,
      int doubledEdits,
      double gapMillis,
      QueryChecker.Findings queries,
      ExactlyOnceFindings exactlyOnce,
      List<String> problems) {
    boolean passed() {
      return problems.isEmpty()
          && lostEdits
                  + doubledEdits
                  + queries.unanswered()
                  + queries.wrong()
                  + queries.serialRegressions()
              == 0;
    }
  }

  private FaultRound(SoakCluster cluster, int number) {
    this.cluster = cluster;
    this.number = number;
  }

  /// Injects faults into a healthy cluster, and waits until the cluster is healthy again.
  ///
  /// @param number a number that is unique to this round, used in its zone names
  /// @throws IOException if the cluster does not become healthy again, or the nodes' zones differ
  static Outcome run(SoakCluster cluster, FaultPlan plan, int number)
      throws IOException, InterruptedException {
    var round = new FaultRound(cluster, number);
    try {
      return round.run(plan);
    } catch (IOException e) {
      for (var writer : round.writers) {
        writer.abandon();
      }
      throw new IOException(round.description + ": " + ExceptionText.of(e), e);
    } finally {
      round.exactlyOnce.ifPresent(ExactlyOnceWorkload::close);
    }
  }

  private Outcome run(FaultPlan plan) throws IOException, InterruptedException {
    var groups = createZones();
    var registerZone = groups.pollFirstEntry();
    if (groups.remove(exactlyOnceZone()) != null) {
      exactlyOnce =
          Optional.of(
              new ExactlyOnceWorkload(cluster.processes(), exactlyOnceZone(), Optional.empty()));
    }
    var voters = cluster.voters();
    int drains = cluster.drains();
    var register = new RegisterWorkload(cluster, registerZone.getKey());
    try (register) {
      disrupt(plan, groups, register);
      cluster.awaitHealthy();
      TimeUnit.MILLISECONDS.sleep(AFTER_MILLIS);
      eventNanos.add(System.nanoTime());
      end();
    }
    if (cluster.drains() > drains) {
      // The votes have moved, so changes must continue even if the former voters have stopped.
      voters.clear();
    }
    var pauses = new PauseCheck(faults, eventNanos);
    long gapNanos = 0;
    for (var group : Set.copyOf(groups.values())) {
      gapNanos =
          Math.max(
              gapNanos,
              pauses.longestNanos(
                  voters.getOrDefault(group, cluster.nodes()),
                  _ ->
                      writers.stream()
                          .filter(writer -> group.equals(groups.get(writer.origin())))
                          .flatMapToLong(writer -> Arrays.stream(writer.acknowledged()))));
    }
    if (register.operations() > 0) {
      gapNanos =
          Math.max(
              gapNanos,
              pauses.longestNanos(
                  voters.getOrDefault(registerZone.getValue(), cluster.nodes()),
                  register::acknowledgedAt));
    }
    if (gapNanos > RESUME_MAX.toNanos()) {
      problems.add("changes did not resume in time, although a healthy majority existed");
    }
    var times =
        cluster.nodes().stream().map(SoakNode::takeStartReport).collect(Collectors.joining())
            + awaitEqual();
    problems.addAll(register.check(faults));
    return check(description + times, register.operations(), gapNanos / 1e6);
  }

  /// Starts the clients and the faults, and repairs the faults at the end.
  private void disrupt(FaultPlan plan, Map<String, Integer> groups, RegisterWorkload register)
      throws IOException, InterruptedException {
    var leader = cluster.processes().leader();
    try {
      for (var step : plan.steps()) {
        if (!plan.isQuiet()) {
          startClients(groups.keySet(), register);
        }
        Thread.sleep(step.delay());
        long startNanos = System.nanoTime();
        var fault = step.injector().inject();
        faults.add(fault);
        eventNanos.add(writers.isEmpty() ? System.nanoTime() : startNanos);
        description.add(
            step.node()
                + (leader.equals(Optional.of(step.node().process())) ? " (leader) " : " ")
                + fault.description());
        startClients(groups.keySet(), register);
      }
      description.add(
          "for "
              + plan.duration().toSeconds()
              + " s"
              + (plan.isQuiet() ? " after a quiet period" : ""));
      Thread.sleep(plan.duration());
      if (plan.duration().compareTo(RESUME_MAX) >= 0) {
        var zones = new TreeMap<>(Map.of(0, SoakCluster.ROOT_ZONE));
        groups.forEach((origin, group) -> zones.putIfAbsent(group, origin));
        problems.addAll(new StatusCheck(cluster.setup().swarmctl(), zones).run(cluster.nodes()));
      }
    } finally {
      for (var fault : faults) {
        fault.repair().run();
      }
    }
    for (var node : cluster.nodes()) {
      node.awaitStarted();
    }
    eventNanos.add(System.nanoTime());
  }

  private String exactlyOnceZone() {
    return "x.r" + number + ".test.";
  }

  /// Creates one zone per writer, and one each for the [RegisterWorkload] and the
  /// [ExactlyOnceWorkload].
  ///
  /// @return each zone's placement group, by origin
  private SortedMap<String, Integer> createZones() throws IOException, InterruptedException {
    var groups = new TreeMap<String, Integer>();
    var origins = new ArrayList<String>();
    for (int i = 0; i <= Math.max(WRITERS, cluster.nodes().size()); i++) {
      origins.add("w" + i + ".r" + number + ".test.");
    }
    if (cluster.apiKey().isPresent()) {
      origins.add(exactlyOnceZone());
    }
    for (int i = 0; i < origins.size(); i++) {
      String origin = origins.get(i);
      var request = RecordEdits.create(origin).toBuilder();
      if (cluster.setup().groups() > 1) {
        request
            .getChangesetBuilder()
            .getZonesBuilder(0)
            .setGroup((number + i) % (cluster.setup().groups() + 1));
      }
      cluster.processes().edit(request.build());
      // The other nodes learn of the zone and its placement group shortly after the commit. Wait
      // until every node reports the zone before sending queries for it.
      for (var node : cluster.processes().nodes()) {
        Await.until(
            node.name() + " reports the new zone " + origin,
            BenchCluster.TIMEOUT,
            () -> {
              var group = groupOf(node, origin);
              group.ifPresent(number -> groups.put(origin, number));
              return group.isPresent();
            });
      }
    }
    cluster.names().addZones(List.copyOf(groups.keySet()));
    return groups;
  }

  private static OptionalInt groupOf(BenchNode node, String origin) {
    try {
      return OptionalInt.of(node.admin().zone(origin).getGroup());
    } catch (StatusException e) {
      return OptionalInt.empty();
    }
  }

  /// Starts the clients, unless they are running. Each writer tries the nodes in a different order,
  /// so that every node is the first choice of at least one writer.
  private void startClients(Set<String> origins, RegisterWorkload register) {
    if (!writers.isEmpty()) {
      return;
    }
    register.start();
    exactlyOnce.ifPresent(ExactlyOnceWorkload::start);
    if (cluster.setup().groups() > 1) {
      exactlyOnce.ifPresent(workload -> workload.startMoves(cluster.setup().groups()));
    }
    var admins = new ArrayList<>(cluster.processes().admins());
    for (String origin : origins) {
      Collections.rotate(admins, 1);
      writers.add(EditChainWriter.start(origin, admins, PACE_MILLIS));
    }
  }

  private void end() throws InterruptedException {
    for (EditChainWriter writer : writers) {
      writer.end();
      writer.failure().ifPresent(e -> problems.add(writer.origin() + ": " + ExceptionText.of(e)));
    }
    exactlyOnce.ifPresent(ExactlyOnceWorkload::close);
  }

  private String awaitEqual() throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    for (EditChainWriter writer : writers) {
      cluster.processes().awaitEqual(writer.origin());
    }
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    if (seconds > EQUAL_SECONDS_MAX) {
      problems.add(
          String.format(
              "the nodes took %.0f s to converge, although all were"
                  + " READY and no changes were in progress",
              seconds));
    }
    return String.format("; the nodes converged %.1f s after the last change", seconds);
  }

  private Outcome check(String what, int operations, double gapMillis)
      throws IOException, InterruptedException {
    int edits = 0;
    int lost = 0;
    int doubled = 0;
    for (EditChainWriter writer : writers) {
      edits += writer.steps();
      for (var node : cluster.processes().nodes()) {
        var found = EditChainCheck.at(node, writer);
        lost += found.lost();
        doubled += found.doubled();
        if (found.lost() + found.doubled() > 0) {
          problems.add(node.name() + ", " + writer.origin() + ": " + found);
        }
      }
    }
    var once = exactlyOnce.isPresent() ? exactlyOnce.get().check() : new ExactlyOnceFindings();
    problems.addAll(once.problems());
    cluster.names().addWrittenNames(writers);
    cluster.removeOldZones();
    var queries = QueryChecker.Findings.NONE;
    for (SoakNode node : cluster.nodes()) {
      problems.addAll(node.takeProblems());
      problems.addAll(node.checker().takeExamples());
      queries = queries.plus(node.checker().takeFindings());
    }
    return new Outcome(what, operations, edits, lost, doubled, gapMillis, queries, once, problems);
  }
}
