package io.swarmdns.bench.steer;

import static io.swarmdns.bench.failover.NodeObserver.ORIGIN;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.NetworkNamespaces;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.bench.failover.HttpTarget;
import io.swarmdns.bench.failover.NodeObserver;
import io.swarmdns.bench.failover.SteeredLoad;
import io.swarmdns.proto.NodeStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures how long five nodes in three regions serve a failed target of a signed zone, with and
/// without a quorum, and counts false removals under query load.
@Command(
    name = "steering",
    hidden = true,
    description = "Tests health checks and failover with real HTTP servers and Unbound.")
public final class SteeringSoak extends ClusterBenchCommand {
  private static final int NODES = 5;
  private static final int REGIONS = 3;

  /// The namespaces of the targets follow those of the nodes. The first target gets the faults.
  private static final int VICTIM = NODES + 1;

  private static final int TARGETS = 3;
  private static final int FALL = 3;
  private static final int TIMEOUT_SECONDS = 1;
  private static final Duration POLL = Duration.ofMillis(50);

  /// How long the answers must lack a target before it counts as removed. A node may give each
  /// query a single, random target, so one answer proves nothing.
  private static final Duration QUIET = Duration.ofSeconds(5);

  /// The time that the survivors may need to detect the dead nodes and take over their checks.
  private static final Duration DETECTION = Duration.ofSeconds(10);

  enum Fault {
    KILLED,
    FROZEN,
    SLOW,
    STATUS_500,
    ONE_REGION
  }

  @Option(
      names = "--faults",
      split = ",",
      description = "faults to inject, from ${COMPLETION-CANDIDATES}; default: all")
  Set<Fault> faults = EnumSet.allOf(Fault.class);

  @Option(
      names = "--majority-faults",
      split = ",",
      description = "faults to repeat while three nodes are killed; default: all")
  Set<Fault> majorityFaults = EnumSet.allOf(Fault.class);

  @Option(
      names = "--interval",
      paramLabel = "SECONDS",
      description = "interval of the health check; default: ${DEFAULT-VALUE}")
  int intervalSeconds = 2;

  @Option(
      names = "--minutes",
      description = "duration of the phase that counts false removals; default: ${DEFAULT-VALUE}")
  double minutes = 30;

  @Option(
      names = "--rate",
      description = "queries per second and node in that phase; default: ${DEFAULT-VALUE}")
  int rate = 2_000;

  @Option(
      names = "--scale",
      description = "measure 10,000 names and 5,000 checks on one node instead")
  boolean isScale;

  private final Map<Integer, HttpTarget> targets = new HashMap<>();
  private final List<NodeObserver> observers = new ArrayList<>();
  private boolean passed = true;

  @Override
  public Integer call() throws Exception {
    if (isScale) {
      new DrainScale(this).run();
      if (isSkipped(SteeringScale.missingPrerequisite())) {
        return NOT_RUN;
      }
      new SteeringScale(this).run();
      return 0;
    }
    if (isSkipped(NetworkNamespaces.missingPrerequisite())) {
      return NOT_RUN;
    }
    try (var network = NetworkNamespaces.create(NODES + TARGETS);
        var cluster = network.createCluster(lightweightProgram(), homes(network))) {
      try {
        new Run(network, cluster).all();
      } catch (IOException e) {
        throw new IOException(cluster.logTails(), e);
      } finally {
        targets.values().forEach(HttpTarget::close);
        for (var observer : observers) {
          observer.close();
        }
      }
    }
    return passed ? 0 : 1;
  }

  private List<BenchNodeConfig> homes(NetworkNamespaces network) throws IOException {
    var home = bench.freshDirectory("steering");
    return IntStream.rangeClosed(1, NODES)
        .mapToObj(node ->
            BenchNodeConfig.of("n" + node, network.address(node), ports(), home.resolve("n" + node))
                .withExtraConfig("  region: r" + region(node) + "\n"))
        .toList();
  }

  private static int region(int node) {
    return (node - 1) % REGIONS + 1;
  }

  /// The phases of the test on a running cluster.
  private final class Run {
    private final NetworkNamespaces network;
    private final BenchCluster cluster;
    private final Set<String> addresses;

    Run(NetworkNamespaces network, BenchCluster cluster) {
      this.network = network;
      this.cluster = cluster;
      addresses =
          IntStream.range(VICTIM, VICTIM + TARGETS)
              .mapToObj(network::address)
              .collect(Collectors.toSet());
    }

    void all() throws IOException, InterruptedException, ExecutionException {
      setUp();
      for (var fault : faults) {
        failOver(fault, List.of());
      }
      countFalseRemovals();
      for (var fault : majorityFaults) {
        failOver(fault, majority());
      }
      long unvalidated = observers.stream().mapToLong(NodeObserver::unvalidated).sum();
      passed &= unvalidated == 0;
      System.out.printf(
          "RESULT steering case=validation answers=%d unvalidated=%d%n",
          observers.stream().mapToLong(NodeObserver::answers).sum(), unvalidated);
    }

    private void setUp() throws IOException, InterruptedException {
      var pool = new StringBuilder("pool create web");
      for (int target = VICTIM; target < VICTIM + TARGETS; target++) {
        startTarget(target);
        pool.append(" --target ").append(network.address(target));
      }
      cluster.edit(RecordEdits.create(ORIGIN));
      swarmctl(
          "%s --check http://www.steering.test:%d/health --interval %ds --check-timeout %ds --rise 1 --fall %d"
              .formatted(pool, HttpTarget.PORT, intervalSeconds, TIMEOUT_SECONDS, FALL));
      swarmctl("record set " + ORIGIN + " www POOL web --ttl 1");
      swarmctl("record set " + ORIGIN + " *.any POOL web --ttl 1");
      swarmctl("zone sign " + ORIGIN);
      Await.until("the zone is signed on all nodes", BenchCluster.TIMEOUT, this::isSigned);
      for (var node : cluster.nodes()) {
        observers.add(new NodeObserver(node));
      }
      awaitAllTargets();
    }

    private boolean isSigned() throws IOException {
      for (var node : cluster.nodes()) {
        if (!NodeObserver.isSigned(node)) {
          return false;
        }
      }
      return true;
    }

    private void swarmctl(String arguments) throws IOException, InterruptedException {
      SteeringSoak.this.swarmctl(cluster.node(0), arguments.split(" ", -1));
    }

    private void startTarget(int target) throws IOException {
      targets.put(target, HttpTarget.start(network.execPrefix(target), network.address(target)));
    }

    private void awaitAllTargets() throws IOException, InterruptedException {
      for (var observer : observers) {
        Await.until(
            observer.node().name() + " serves all targets",
            BenchCluster.TIMEOUT,
            () -> observer.addresses().equals(addresses));
      }
      // The slowest checker must also see the target as healthy.
      Thread.sleep(Duration.ofSeconds(2L * intervalSeconds));
    }

    /// Returns three nodes: the leader, another voter, and a node without a vote. The survivors
    /// therefore have no quorum.
    private List<BenchNode> majority() throws IOException {
      var status =
          BenchCluster.status(cluster.node(0))
              .orElseThrow(() -> new IOException("n1 has no status"));
      var voters =
          status.getNodesList().stream()
              .filter(node -> node.getVote() == NodeStatus.Vote.VOTER)
              .map(node -> node.getMetadata().getName())
              .toList();
      var others =
          cluster.nodes().stream()
              .filter(
                  node -> !node.name().equals(status.getLeader()) && !voters.contains(node.name()))
              .toList();
      var killed = Set.of(status.getLeader(), voters.getFirst(), others.getFirst().name());
      return cluster.nodes().stream().filter(node -> killed.contains(node.name())).toList();
    }

    private void failOver(Fault fault, List<BenchNode> killed)
        throws IOException, InterruptedException {
      long startNanos = System.nanoTime();
      inject(fault);
      for (var node : killed) {
        node.signal("KILL");
      }
      for (var node : killed) {
        node.kill(); // waits for the process to exit
      }
      var removal = awaitRemoval(startNanos);
      var aim = Duration.ofSeconds((long) intervalSeconds * FALL + TIMEOUT_SECONDS + 1);
      var limit = killed.isEmpty() ? aim : aim.plus(DETECTION);
      passed &= removal.time().compareTo(limit) <= 0 && removal.falseRemovals() == 0;
      System.out.printf(
          "RESULT steering case=%s nodes_killed=%d removed_after_s=%.2f aim_s=%d false_removals=%d%n",
          fault.name().toLowerCase(Locale.ROOT).replace('_', '-'),
          killed.size(),
          removal.time().toMillis() / 1e3,
          aim.toSeconds(),
          removal.falseRemovals());
      for (var node : killed) {
        node.start();
      }
      victim().close();
      network.heal(VICTIM);
      startTarget(VICTIM);
      cluster.awaitHealthy();
      awaitAllTargets();
    }

    private HttpTarget victim() {
      return Objects.requireNonNull(targets.get(VICTIM));
    }

    private void inject(Fault fault) throws IOException, InterruptedException {
      switch (fault) {
        case KILLED -> victim().close();
        case FROZEN -> victim().freeze();
        case SLOW -> victim().behave(HttpTarget.Behaviour.SLOW);
        case STATUS_500 -> victim().behave(HttpTarget.Behaviour.STATUS_500);
        case ONE_REGION -> block(node -> region(node) != 1);
      }
    }

    /// Drops the packets that the selected nodes send to the victim.
    private void block(IntPredicate nodes) throws IOException, InterruptedException {
      var sources =
          IntStream.rangeClosed(1, NODES)
              .filter(nodes)
              .mapToObj(network::address)
              .collect(Collectors.joining(", "));
      network.runIn(
          VICTIM,
          "nft",
          "table ip swarm { chain in { type filter hook input priority 0; ip saddr { %s } drop; }; }"
              .formatted(sources));
    }

    /// @param time the time until the last answer with the victim
    /// @param falseRemovals the number of nodes that then lack a healthy target too
    private record Removal(Duration time, long falseRemovals) {}

    private Removal awaitRemoval(long startNanos) throws IOException, InterruptedException {
      var running = observers.stream().filter(each -> each.node().isRunning()).toList();
      var seen = new HashMap<NodeObserver, Set<String>>();
      long lastNanos = System.nanoTime();
      while (System.nanoTime() - lastNanos < QUIET.toNanos()
          && lastNanos - startNanos < BenchCluster.TIMEOUT.toNanos()) {
        for (var observer : running) {
          var served = observer.addresses();
          seen.computeIfAbsent(observer, _ -> new HashSet<>()).addAll(served);
          if (served.contains(network.address(VICTIM))) {
            lastNanos = System.nanoTime();
            seen.clear();
          }
        }
        Thread.sleep(POLL);
      }
      return new Removal(
          Duration.ofNanos(lastNanos - startNanos),
          seen.values().stream().filter(each -> each.size() < TARGETS - 1).count());
    }

    /// The victim is unreachable from one region throughout, which must not remove it.
    private void countFalseRemovals() throws IOException, InterruptedException, ExecutionException {
      block(node -> region(node) == 1);
      var duration = Duration.ofSeconds(Math.round(minutes * 60));
      var total = new SteeredLoad.Counts(0, 0, 0);
      try (var threads = Executors.newFixedThreadPool(NODES)) {
        var loads =
            cluster.nodes().stream()
                .map(node ->
                    threads.submit(new SteeredLoad(node.home().dns(), addresses, rate, duration)))
                .toList();
        while (!loads.getLast().isDone()) {
          for (var observer : observers) {
            var _ = observer.addresses();
          }
          Thread.sleep(Duration.ofSeconds(1));
        }
        for (var load : loads) {
          total = total.plus(load.get());
        }
      }
      passed &= total.incomplete() == 0 && total.answered() > 0;
      System.out.printf(
          "RESULT steering case=steady minutes=%.1f answers=%d lost_queries=%d false_removals=%d%n",
          minutes, total.answered(), total.lost(), total.incomplete());
      network.heal(VICTIM);
      awaitAllTargets();
    }
  }
}
