package io.swarmdns.bench.routing;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.HostedZones;
import io.swarmdns.bench.cluster.PlacedZones;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.LoadGenerator;
import io.swarmdns.bench.load.SigningMode;
import io.swarmdns.bench.query.LegitimateClient;
import io.swarmdns.bench.query.LegitimateQuery;
import io.swarmdns.bench.query.LegitimateQuery.Kind;
import io.swarmdns.bench.servers.LiveHeap;
import io.swarmdns.bench.servers.ProcessMemory;
import io.swarmdns.zone.limit.NameList;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;

/// Checks that a flood of random names, which makes a relaying node fetch the names of the flooded
/// zones, stays within bounds of that node's memory and of the holder's CPU time.
///
/// The nodes are not pinned and the load generator does not spin, so that the holder can get more
/// CPU time than its bound.
final class RelayBounds implements AutoCloseable {
  /// The lists of names may take 32 MiB. The rest is for buffers and counters.
  static final int HEAP_GROWTH_MAX_MIB = 40;

  static final int RESIDENT_GROWTH_MAX_MIB = 128;

  /// A quarter of a core for answers, another for rejections, and a tenth for lists of names.
  static final int HOLDER_CORE_MAX_PERCENT = 60;

  private static final HostedZones MANY_ZONES = new HostedZones(10_000, 44);
  private static final BenchZone LARGE_ZONE = new BenchZone("2000k", 1, 2_000_000, 1, 0, 1);

  /// Exceeds a zone's 1,000 relay tokens, one refill of 100, and the 200 tokens that are returned
  /// for responses within the rate limit.
  private static final int BURST_QUERIES = 1_400;

  private static final int BURSTS_PER_SECOND = 125;
  private static final int FLOOD_PER_SECOND = BURST_QUERIES * BURSTS_PER_SECOND;

  /// The duration in which each of [#MANY_ZONES] gets one burst.
  static final int FULL_SECONDS = MANY_ZONES.count() / BURSTS_PER_SECOND;

  /// A run is invalid if the load generator sends less than this share of the flood.
  private static final double SENT_SHARE_MIN = 0.95;

  /// Enough zones that the warm-up exhausts the relay tokens of none.
  private static final int WARM_UP_ZONES = 40;

  private static final int WARM_UP_PER_SECOND = 20_000;
  private static final int WARM_UP_SECONDS = 10;
  private static final int LEGITIMATE_PER_SECOND = 100;

  /// A prime, which spreads the legitimate queries over all zones or hosts without repetition.
  private static final int STRIDE = 7_919;

  private final ClusterBenchCommand command;
  private final int seconds;
  private final Path home;
  private final BenchCluster cluster;

  /// Starts two nodes.
  ///
  /// @param seconds the duration of the flood
  RelayBounds(ClusterBenchCommand command, int seconds) throws IOException, InterruptedException {
    this.command = command;
    this.seconds = seconds;
    home = command.bench.freshDirectory("relay-bounds");
    cluster = BenchCluster.create(command.program().withRateLimits(), command.homes(home, 2));
  }

  /// Floods one zone after another, and returns whether the bounds hold.
  boolean floodManyZones() throws Exception {
    var warmUpZones = PlacedZones.create(cluster, 1, 1, WARM_UP_ZONES, home);
    MANY_ZONES.create(cluster);
    var legitimate = new ArrayList<LegitimateQuery>();
    for (int i = 0; i < seconds * LEGITIMATE_PER_SECOND; i++) {
      String origin = MANY_ZONES.origin(i * STRIDE % MANY_ZONES.count());
      legitimate.add(new LegitimateQuery(Kind.NAME, "h0." + origin));
    }
    return measure("many-zones", warmUpZones, MANY_ZONES.origins(), legitimate);
  }

  /// Floods one zone of two million names, and returns whether the bounds hold.
  boolean floodLargeZone() throws Exception {
    var warmUpZones = PlacedZones.create(cluster, 1, 1, WARM_UP_ZONES, home);
    Path file = LARGE_ZONE.file(command.bench.home().data(), SigningMode.UNSIGNED);
    cluster.node(0).admin().importZone(LARGE_ZONE.origin(), file);
    var legitimate = new ArrayList<LegitimateQuery>();
    for (int i = 0; i < seconds * LEGITIMATE_PER_SECOND; i++) {
      String host = "h" + i * STRIDE % LARGE_ZONE.hosts();
      legitimate.add(new LegitimateQuery(Kind.NAME, host + "." + LARGE_ZONE.origin()));
    }
    return measure("large-zone", warmUpZones, List.of(LARGE_ZONE.origin()), legitimate);
  }

  /// @param warmUpZones other zones of the same holder, whose queries warm up the JIT compilers
  private boolean measure(
      String name, PlacedZones warmUpZones, List<String> origins, List<LegitimateQuery> legitimate)
      throws Exception {
    var holder = cluster.node(warmUpZones.at(cluster.node(0), true).isEmpty() ? 1 : 0);
    var relaying = cluster.nodesExcept(holder).getFirst();
    awaitRelayed(relaying, origins.getLast());
    var generator = command.bench.home().loadGenerator();
    var server = relaying.home().dns();
    var _ =
        generator
            .inBurstsOf(1)
            .flood(server, randomNames(warmUpZones.origins()), WARM_UP_SECONDS, WARM_UP_PER_SECOND);
    Path queries = randomNames(origins);

    var heapBefore = LiveHeap.of(relaying.pid());
    long residentBefore = ProcessMemory.retainedMebibytes(relaying.pid());
    long holderMicrosBefore = holder.cpuMicros();
    var client = new LegitimateClient(InetAddress.getLoopbackAddress(), server, Optional.empty());
    LoadGenerator.Outcome sent;
    double goodPercent;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var flood =
          threads.submit(() ->
              generator
                  .inBurstsOf(BURST_QUERIES)
                  .flood(server, queries, seconds, FLOOD_PER_SECOND));
      goodPercent = client.send(legitimate, seconds).goodPercent(Kind.NAME);
      sent = flood.get();
    }
    long holderMicros = holder.cpuMicros() - holderMicrosBefore;
    long residentWithGarbage = ProcessMemory.residentMebibytes(relaying.pid());
    var heap = LiveHeap.of(relaying.pid());
    var usage =
        new Usage(
            100 * holderMicros / (seconds * 1e6),
            heap.mebibytes() - heapBefore.mebibytes(),
            ProcessMemory.retainedMebibytes(relaying.pid()) - residentBefore,
            heap.instances(NameList.class),
            sent.sent() / (double) seconds);

    System.out.printf(
        "RESULT relay case=%s zones=%d flood_qps=%.0f name_lists=%d heap_growth_mib=%.1f"
            + " resident_growth_mib=%d resident_growth_before_gc_mib=%d"
            + " holder_core_percent=%.1f good_percent=%.1f%n",
        name,
        Math.min(origins.size(), sent.sent() / BURST_QUERIES),
        usage.floodPerSecond(),
        usage.nameLists(),
        usage.heapGrowthMib(),
        usage.residentGrowthMib(),
        residentWithGarbage - residentBefore,
        usage.holderCorePercent(),
        goodPercent);
    var failures = usage.failures();
    failures.forEach(failure -> System.out.println("FAILED: " + name + ": " + failure));
    return failures.isEmpty();
  }

  private static void awaitRelayed(BenchNode relaying, String origin) throws Exception {
    Await.until(
        relaying.name() + " answers queries for " + origin,
        BenchCluster.TIMEOUT,
        () -> relaying.answers(origin));
    if (relaying.admin().zone(origin).getGroup() == 0) {
      throw new IOException("zone " + origin + " is in group 0, so no node relays its queries");
    }
  }

  /// Writes one query for each zone. The load generator varies the first label.
  private Path randomNames(List<String> origins) throws IOException {
    var names = origins.stream().map(origin -> "template." + origin).toList();
    return PlacedZones.writeQueries(names, home.resolve("flood"));
  }

  /// The resources that one flood has used. Memory and lists are measured on the relaying node at
  /// the end of the flood, after a full garbage collection.
  record Usage(
      double holderCorePercent,
      double heapGrowthMib,
      long residentGrowthMib,
      long nameLists,
      double floodPerSecond) {
    List<String> failures() {
      var failures = new ArrayList<String>();
      if (heapGrowthMib > HEAP_GROWTH_MAX_MIB) {
        failures.add("the live heap grew by more than " + HEAP_GROWTH_MAX_MIB + " MiB");
      }
      if (residentGrowthMib > RESIDENT_GROWTH_MAX_MIB) {
        failures.add("the resident memory grew by more than " + RESIDENT_GROWTH_MAX_MIB + " MiB");
      }
      if (holderCorePercent > HOLDER_CORE_MAX_PERCENT) {
        failures.add("the holder used more than " + HOLDER_CORE_MAX_PERCENT + " % of a core");
      }
      if (nameLists == 0) {
        failures.add("the relaying node has fetched no list of names");
      }
      if (floodPerSecond < SENT_SHARE_MIN * FLOOD_PER_SECOND) {
        failures.add("the flood did not reach its rate; repeat the run on an idle machine");
      }
      return failures;
    }
  }

  @Override
  public void close() {
    cluster.close();
  }
}
