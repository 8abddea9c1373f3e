package io.swarmdns.bench.query;

import io.grpc.StatusException;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.cluster.BenchAdminClient;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchQuery;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.CookieMode;
import io.swarmdns.bench.load.LoadGenerator;
import io.swarmdns.bench.load.QueryMix;
import io.swarmdns.bench.load.SigningMode;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.bench.servers.BenchServerProcess;
import io.swarmdns.proto.StatisticsRequest;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Checks the totals, the limits and the response times of the query statistics with real
/// processes.
@Command(
    name = "statistics",
    description =
        "Compares the statistics of three nodes with the load generator's totals, floods a node with random names, and reads the statistics of 200,000 zones.",
    footer = "%nTakes about 8 minutes. Example:%n  scripts/soak statistics --case totals")
public final class StatisticsSoak extends ClusterBenchCommand {
  private static final BenchZone ZONE = BenchZone.HOSTER;
  private static final int RATE = 1_000;
  private static final int NETWORKS = 50_000;
  private static final int WINDOW = 20;
  private static final int TIMEOUT_MILLIS = 10_000;

  enum Case {
    TOTALS,
    FLOOD,
    ZONES
  }

  @Option(
      names = "--case",
      split = ",",
      description = "cases, from ${COMPLETION-CANDIDATES}; default: all")
  List<Case> cases = List.of(Case.values());

  @Override
  public Integer call() throws Exception {
    boolean passed = true;
    for (var each : cases) {
      passed &=
          switch (each) {
            case TOTALS -> totals();
            case FLOOD -> flood();
            case ZONES -> manyZones();
          };
    }
    return passed ? 0 : 1;
  }

  private static long queries(BenchAdminClient admin, String zone) throws StatusException {
    return admin
        .withDeadline()
        .getStatistics(StatisticsRequest.newBuilder().setOrigin(zone).build())
        .getQueries();
  }

  /// Each node in turn receives queries while the zone moves and the next node restarts.
  private boolean totals() throws IOException, InterruptedException, StatusException {
    try (var cluster =
        BenchCluster.create(lightweightProgram(), homes(bench.freshDirectory("statistics"), 3))) {
      var admin = cluster.node(0).admin();
      admin.importZone(ZONE.origin(), ZONE.file(bench.home().data(), SigningMode.UNSIGNED));
      swarmctl(cluster.node(0), "group", "spread", "2", "--copies", "2", "--timeout", "2m");
      Path queries = QueryMix.POSITIVE.file(ZONE, bench.home().data());
      long sent = 0;
      long lost = 0;
      for (int i = 0; i < 3; i++) {
        var node = cluster.node(i);
        var next = cluster.node((i + 1) % 3);
        var group = Integer.toString(1 + i % 2);
        var outcome =
            new LoadGenerator(
                    bench.home().loadGenerator().program(),
                    LoadGenerator.SOCKETS,
                    List.of(),
                    List.of("-p"))
                .during(
                    node.home().dns(),
                    queries,
                    RATE,
                    () -> {
                      swarmctl(node, "zone", "move", ZONE.origin(), group, "--timeout", "2m");
                      next.stop();
                      next.start();
                      cluster.awaitHealthy();
                    });
        sent += outcome.sent();
        lost += outcome.lost();
      }
      Thread.sleep(TIMEOUT_MILLIS);
      long ofZone = queries(admin, ZONE.origin());
      long ofCluster = queries(admin, "");
      System.out.printf(
          "RESULT statistics case=totals sent=%d late=%d zone_queries=%d cluster_queries=%d%n",
          sent, lost, ofZone, ofCluster);
      return ofZone == sent && ofCluster == sent;
    }
  }

  private Path configure(BenchZone zone) throws IOException, InterruptedException {
    return bench.configure(
        BenchServer.OURS,
        zone,
        zone.file(bench.home().data(), SigningMode.UNSIGNED),
        CookieMode.IGNORED);
  }

  /// The file is written at each stop. Its lists grow only by one bucket for each start and each
  /// hour.
  private boolean flood() throws IOException, InterruptedException {
    Path configuration = configure(ZONE);
    Path file = configuration.resolveSibling("data/statistics");
    var random = new SplittableRandom(1);
    Supplier<String> names = () -> Long.toHexString(random.nextLong()) + "." + ZONE.origin();
    try (var server = bench.start(BenchServer.OURS, ZONE, configuration)) {
      send(server, 1_000_000, names);
    }
    long bytesBefore = Files.size(file);
    long mibBefore;
    long mibAfter;
    try (var server = bench.start(BenchServer.OURS, ZONE, configuration)) {
      send(server, 3_000_000, names);
      mibBefore = server.memoryMebibytes();
      send(server, 10_000_000, names);
      mibAfter = server.memoryMebibytes();
    }
    System.out.printf(
        "RESULT statistics case=flood mib_before=%d mib_after=%d file_bytes_before=%d file_bytes_after=%d%n",
        mibBefore, mibAfter, bytesBefore, Files.size(file));
    return mibAfter < mibBefore * 1.1 && Files.size(file) < 3 * bytesBefore;
  }

  private boolean manyZones() throws IOException, InterruptedException, StatusException {
    var zones = BenchZone.MANY_SMALL;
    Path configuration = configure(zones);
    try (var server =
            bench.start(
                BenchServer.OURS,
                zones,
                configuration,
                "env",
                "SWARMDNS_STATISTICS_MEMORY_MAX=4MiB");
        var admin = new BenchAdminClient(configuration.resolveSibling("data/admin.sock"))) {
      admin.awaitStart();
      long probes = queries(admin, "");
      var sent = new AtomicInteger();
      var millis = new Measurements();
      boolean isExact = true;
      for (int round = 1; round <= 15; round++) {
        send(server, 2 * zones.zones(), () -> zones.origin(sent.getAndIncrement() % zones.zones()));
        long start = System.nanoTime();
        isExact &= queries(admin, "") == probes + sent.get();
        millis.add((System.nanoTime() - start) / 1e6);
        isExact &= queries(admin, zones.origin(round)) == 2L * round;
      }
      System.out.printf(
          "RESULT statistics case=zones zones=%d exact=%b overview_ms=%.0f overview_max_ms=%.0f%n",
          zones.zones(), isExact, millis.median(), millis.max());
      return isExact;
    }
  }

  /// Sends each window of queries from the next loopback network, and waits for all responses.
  private static void send(BenchServerProcess server, int queries, Supplier<String> names)
      throws IOException {
    var response = new DatagramPacket(new byte[512], 512);
    for (int window = 0; window < queries / WINDOW; window++) {
      int network = window % NETWORKS;
      try (var socket =
          new DatagramSocket(
              0,
              InetAddress.getByAddress(
                  new byte[] {127, (byte) (network >> 8), (byte) network, 1}))) {
        socket.setSoTimeout(TIMEOUT_MILLIS);
        for (int i = 0; i < WINDOW; i++) {
          byte[] query = new BenchQuery(names.get(), BenchQuery.A).message();
          socket.send(
              new DatagramPacket(
                  query, query.length, InetAddress.getLoopbackAddress(), server.port()));
        }
        for (int i = 0; i < WINDOW; i++) {
          socket.receive(response);
        }
      }
    }
  }
}
