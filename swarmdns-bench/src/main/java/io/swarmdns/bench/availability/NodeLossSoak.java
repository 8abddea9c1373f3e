package io.swarmdns.bench.availability;

import io.grpc.StatusException;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.GracefulShutdown;
import io.swarmdns.bench.IoAction;
import io.swarmdns.bench.change.EtcdCluster;
import io.swarmdns.bench.cluster.DelayLine;
import io.swarmdns.bench.cluster.ExactlyOnceWorkload;
import io.swarmdns.bench.cluster.NetworkNamespaces;
import io.swarmdns.bench.cluster.RecordEdits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Kills or freezes one node at a time, while clients without retries send updates to another node.
@Command(
    name = "node-loss",
    hidden = true,
    description = "Measures how long updates take while one node is killed or frozen.")
public final class NodeLossSoak extends ClusterBenchCommand {
  private static final int WAN_ROUND_TRIP_MILLIS = 100;
  private static final int ETCD_MEMBERS = 3;

  @Option(names = "--faults", description = "number of faults; default: ${DEFAULT-VALUE}")
  int faults = 200;

  @Option(names = "--profile", description = "lan or wan; default: ${DEFAULT-VALUE}")
  Profile profile = Profile.LAN;

  @Option(
      names = "--round-trip",
      paramLabel = "MS",
      description = "round trip between the nodes; default: 0 for lan, and 100 for wan")
  @Nullable Integer roundTripMillis;

  @Option(names = "--seed", description = "seed of the faults; default: ${DEFAULT-VALUE}")
  long seed = 1;

  @Option(
      names = "--etcd-faults",
      description = "number of faults of etcd's leader; default: ${DEFAULT-VALUE}")
  int etcdFaults = 10;

  @Option(
      names = "--clients",
      arity = "0..1",
      fallbackValue = "10",
      paramLabel = "FAULTS",
      description = "also run OpenTofu and lego, each during this many faults; default: 10")
  int clientFaults;

  @Override
  public Integer call() throws Exception {
    if (isSkipped(NetworkNamespaces.missingPrerequisite())) {
      return NOT_RUN;
    }
    // Each run has its own directory, so that the next run does not delete the logs.
    Path directory = bench.freshDirectory("node-loss-" + ProcessHandle.current().pid());
    System.out.println("seed " + seed + "; the logs are in " + directory);
    var timer = new FaultTimer(roundTrip(), new Random(seed));
    var report = new NodeLossReport(profile);
    try (var _ = GracefulShutdown.install();
        var network = NetworkNamespaces.create(NodeLossCluster.NODES);
        var line = DelayLine.start(bench.home().delayLine(), network)) {
      try (var processes =
          network.createCluster(program(), profile.homes(network, ports(), directory))) {
        var cluster = NodeLossCluster.prepare(processes);
        line.setRoundTrip(roundTrip());
        warmUp(cluster, timer);
        runFaults(cluster, timer, report);
        checkCopies(cluster, report);
        new ClientTrials(cluster, timer.random(), directory).run(clientFaults, report);
      }
      runEtcdFaults(network, directory, timer, report);
    } finally {
      report.print(roundTrip()); // An aborted run reports its completed faults.
    }
    return report.hasPassed() ? 0 : 1;
  }

  private Duration roundTrip() {
    int byDefault = profile == Profile.WAN ? WAN_ROUND_TRIP_MILLIS : 0;
    return Duration.ofMillis(Objects.requireNonNullElse(roundTripMillis, byDefault));
  }

  /// Until they have compiled their code, four nodes on two cores cannot keep up with the workload.
  private static void warmUp(NodeLossCluster cluster, FaultTimer timer)
      throws IOException, InterruptedException {
    var entries = cluster.processes().nodes().iterator();
    for (Target.Group group : cluster.awaitGroups()) {
      var entry = entries.next().home().dns();
      timer.warmUp(() -> cluster.zone(group).update(entry));
    }
  }

  private void runFaults(NodeLossCluster cluster, FaultTimer timer, NodeLossReport report)
      throws IOException, InterruptedException {
    int number = 0;
    for (PlannedFault fault : PlannedFault.schedule(faults, timer.random())) {
      var target = Target.choose(cluster.awaitGroups(), fault.role(), timer.random());
      String victim = target.victim();
      var entry = cluster.node(target.entry()).home().dns();
      System.out.printf(
          "%tT fault %d of %d: %s is %s, updates go to %s%n",
          LocalTime.now(ZoneId.systemDefault()),
          ++number,
          faults,
          victim,
          fault.kind(),
          target.entry());
      List<IoAction> senders =
          List.of(
              () -> cluster.zone(target.held()).update(entry),
              () -> cluster.zone(target.forwarded()).update(entry));
      String origin = "x" + number + ".placed.test.";
      cluster.processes().edit(RecordEdits.createInGroup(origin, target.held().number()));
      var exactlyOnce =
          new ExactlyOnceWorkload(cluster.processes(), origin, Optional.of(UpdatedZone.KEY));
      List<FaultEffect> effects;
      try (exactlyOnce) {
        exactlyOnce.start();
        effects =
            timer.measure(
                senders,
                () -> cluster.lose(victim, fault.kind()),
                () -> cluster.restore(victim, fault.kind()));
      }
      printEffect("held", target.held(), victim, effects.getFirst());
      printEffect("forwarded", target.forwarded(), victim, effects.getLast());
      report.addFault(fault.kind(), target, effects.getFirst(), effects.getLast());
      var findings = exactlyOnce.check();
      findings.problems().forEach(problem -> System.out.println("  WRONG: " + problem));
      report.addExactlyOnce(findings);
      cluster.processes().edit(RecordEdits.remove(origin));
    }
  }

  private static void printEffect(
      String route, Target.Group group, String victim, FaultEffect effect) {
    System.out.printf(
        "  %-9s group %d, lost its %-8s slowest update %s%n",
        route, group.number(), group.roleOf(victim), effect);
  }

  private static void checkCopies(NodeLossCluster cluster, NodeLossReport report)
      throws IOException, StatusException, InterruptedException {
    for (Target.Group group : cluster.awaitGroups()) {
      var zone = cluster.zone(group);
      for (String holder : group.holders()) {
        var findings = zone.check(cluster.node(holder));
        if (!findings.isCorrect()) {
          System.out.printf("WRONG COPY of %s on %s: %s%n", zone.origin(), holder, findings);
        }
        report.addCopy(findings);
      }
    }
  }

  /// Kills or freezes the leader of an etcd cluster on the same network.
  private void runEtcdFaults(
      NetworkNamespaces network, Path directory, FaultTimer timer, NodeLossReport report)
      throws IOException, InterruptedException {
    if (etcdFaults == 0 || isSkipped(EtcdCluster.ETCD.missing())) {
      return;
    }
    var members = new ArrayList<EtcdCluster.Member>();
    for (int node = 1; node <= ETCD_MEMBERS; node++) {
      members.add(
          new EtcdCluster.Member(
              network.execPrefix(node), network.address(node), ports().dns(), ports().control()));
    }
    try (var etcd =
        EtcdCluster.start(Files.createDirectory(directory.resolve("etcd")), members, "http")) {
      for (int number = 1; number <= etcdFaults; number++) {
        var kind = number % 2 == 0 ? LossKind.KILLED : LossKind.FROZEN;
        var effect = measureEtcdFault(etcd, kind, timer);
        System.out.printf(
            "etcd fault %d of %d: the leader is %s, pause %d ms, slowest request %s%n",
            number, etcdFaults, kind, effect.pauseMillis(), effect);
        report.addEtcdFault(effect);
      }
    }
  }

  private static FaultEffect measureEtcdFault(EtcdCluster etcd, LossKind kind, FaultTimer timer)
      throws IOException, InterruptedException {
    int leader = etcd.leader();
    var put = List.of(etcd.putAt((leader + 1) % ETCD_MEMBERS, FaultTimer.REQUEST_TIMEOUT));
    var effects =
        switch (kind) {
          case KILLED -> timer.measure(put, () -> etcd.kill(leader), () -> etcd.restart(leader));
          case FROZEN -> timer.measure(put, () -> etcd.freeze(leader), () -> etcd.thaw(leader));
        };
    return effects.getFirst();
  }
}
