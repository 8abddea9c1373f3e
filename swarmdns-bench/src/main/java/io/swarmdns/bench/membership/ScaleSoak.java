package io.swarmdns.bench.membership;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.PacedQueries;
import io.swarmdns.bench.cluster.PlacedZones;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.bench.cluster.SteadyEdits;
import io.swarmdns.bench.servers.ProcessMemory;
import io.swarmdns.proto.StatisticsRequest;
import io.swarmdns.proto.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Grows a cluster in four regions, measures at several sizes, and finally restarts every node
/// under load. The regions are only labels: the network adds no delay.
@Command(
    name = "scale",
    hidden = true,
    description = "Measures the costs that grow with the number of nodes.")
public final class ScaleSoak extends ClusterBenchCommand {
  private static final int REGIONS = 4;
  private static final int GROUPS = 4;
  private static final int COPIES = 3;
  private static final int ZONES = 16;
  private static final int SAMPLES = 21;
  private static final int IDLE_SECONDS = 15;

  /// Nodes poll more often for half a minute after any change.
  private static final int REST_SECONDS = 32;

  // At five times these rates, 20 new JVMs saturate two cores.
  private static final int QUERIES_PER_NODE = 2;
  private static final int EDITS_PER_SECOND = 2;

  private static final int WARM_UP_QUERIES_PER_SECOND = 500;

  /// A zone in group 0, which every node holds.
  private static final String EVERYWHERE = "everywhere.test.";

  @Option(
      names = "--nodes",
      split = ",",
      paramLabel = "COUNT",
      description = "ascending cluster sizes, from 3 to 99; default: 5,10,20")
  List<Integer> sizes = List.of(5, 10, 20);

  @Override
  public Integer call() throws Exception {
    var directory = bench.freshDirectory("scale");
    var plain = oversubscribedHomes(directory, sizes.getLast());
    var homes =
        IntStream.range(0, plain.size())
            .mapToObj(i -> plain.get(i).withExtraConfig("  region: r" + i % REGIONS + "\n"))
            .toList();
    // A starting node has not lowered the priority of its threads yet, and would starve the others.
    var program = lightweightProgram().wrappedIn(List.of("nice", "-n", "19"));
    try (var cluster = BenchCluster.create(program, homes.subList(0, sizes.getFirst()))) {
      cluster.edit(RecordEdits.create(EVERYWHERE));
      var zones = PlacedZones.create(cluster, GROUPS, COPIES, ZONES, directory);
      for (int size : sizes) {
        for (var home : homes.subList(cluster.nodes().size(), size)) {
          start(cluster.prepare(program, home));
        }
        cluster.awaitHealthy();
        PlacedZones.spread(cluster.node(0).admin(), GROUPS, COPIES);
        zones.awaitAnswers(cluster);
        System.out.printf(
            "RESULT scale case=%d %s %s%n", size, measureIdle(cluster), measureCalls(cluster));
      }
      warmUp(cluster, zones);
      return restartAll(cluster, zones) ? 0 : 1;
    }
  }

  private static void start(BenchNode node) throws IOException, InterruptedException {
    node.start();
    Await.until(
        node.name() + " is ready",
        BenchCluster.TIMEOUT,
        () -> {
          Thread.sleep(200); // Frequent status calls would slow the start.
          return node.isReady();
        });
  }

  private static String measureIdle(BenchCluster cluster) throws IOException, InterruptedException {
    TimeUnit.SECONDS.sleep(REST_SECONDS);
    var before = new ArrayDeque<Long>();
    for (var node : cluster.nodes()) {
      before.add(node.cpuMicros());
    }
    TimeUnit.SECONDS.sleep(IDLE_SECONDS);
    var cpu = new Measurements();
    var memory = new Measurements();
    var descriptors = new Measurements();
    for (var node : cluster.nodes()) {
      cpu.add((node.cpuMicros() - before.remove()) / 1e4 / IDLE_SECONDS);
      memory.add(ProcessMemory.kibibytes(node.pid(), "status", "VmRSS:") / 1024.0);
      try (var open = Files.list(Path.of("/proc/" + node.pid(), "fd"))) {
        descriptors.add((double) open.count());
      }
    }
    return "idle_cpu_percent=%.1f idle_cpu_max_percent=%.1f memory_mib=%.0f descriptors_max=%.0f"
        .formatted(cpu.median(), cpu.max(), memory.median(), descriptors.max());
  }

  private static String measureCalls(BenchCluster cluster) throws Exception {
    var leader = cluster.leader().orElseThrow();
    var next = new AtomicInteger(cluster.nodes().size() * SAMPLES);
    long before = leader.cpuMicros();
    double live =
        medianMillis(() -> {
          cluster.edit(RecordEdits.address(EVERYWHERE, "www", next.incrementAndGet(), Wait.LIVE));
          return next;
        });
    double leaderMillis = (leader.cpuMicros() - before) / 1e3 / SAMPLES;
    return "live_ms=%.0f leader_cpu_ms_per_change=%.1f status_ms=%.0f statistics_ms=%.0f"
        .formatted(
            live,
            leaderMillis,
            medianMillis(leader.admin()::status),
            medianMillis(() ->
                leader
                    .admin()
                    .withDeadline()
                    .getStatistics(StatisticsRequest.getDefaultInstance())));
  }

  private static double medianMillis(Callable<?> call) throws Exception {
    var millis = new Measurements();
    for (int i = 0; i < SAMPLES; i++) {
      long begun = System.nanoTime();
      var _ = call.call();
      millis.add((System.nanoTime() - begun) / 1e6);
    }
    return millis.median();
  }

  /// Lets one node at a time compile its relay code. If all nodes did so during the first restart,
  /// they would saturate two cores.
  private static void warmUp(BenchCluster cluster, PlacedZones zones)
      throws IOException, InterruptedException {
    for (var node : cluster.nodes()) {
      try (var _ =
          PacedQueries.start(node.home().dns(), zones.origins(), WARM_UP_QUERIES_PER_SECOND)) {
        TimeUnit.SECONDS.sleep(2);
      }
    }
  }

  /// Restarts one node after another, while the others receive queries for all zones and changes.
  private static boolean restartAll(BenchCluster cluster, PlacedZones zones)
      throws IOException, InterruptedException {
    var queries = new ArrayList<PacedQueries.Outcome>();
    var seconds = new Measurements();
    long changes = 0;
    long failed = 0;
    for (var node : cluster.nodes()) {
      var others = cluster.nodesExcept(node);
      var streams = PacedQueries.startAll(others, zones.origins(), QUERIES_PER_NODE);
      try (var edits =
          SteadyEdits.start(others.getFirst(), zones.origins().getFirst(), EDITS_PER_SECOND)) {
        long begun = System.nanoTime();
        var _ = node.stop();
        start(node);
        seconds.add((System.nanoTime() - begun) / 1e9);
        cluster.edit(RecordEdits.address(EVERYWHERE, node.name(), 1, Wait.LIVE));
        var result = edits.end();
        changes += result.edits();
        failed += result.failed();
      } finally {
        queries.addAll(PacedQueries.endAll(streams));
      }
    }
    cluster.awaitHealthy();
    cluster.awaitEqual(EVERYWHERE);
    cluster.awaitEqual(zones.origins().getFirst());
    var all = queries.stream().reduce(PacedQueries.Outcome::and).orElseThrow();
    System.out.printf(
        "RESULT scale case=rolling-restart node_s=%.1f queries=%d lost=%d errors=%d p99_ms=%.0f changes=%d failed=%d%n",
        seconds.median(),
        all.sent(),
        all.lost(),
        all.refused(),
        all.p99Micros() / 1e3,
        changes,
        failed);
    return all.lost() + all.refused() + failed == 0;
  }
}
