package io.swarmdns.bench.change;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.ClosedLoop;
import io.swarmdns.bench.cluster.DiskSync;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.cluster.NodeEditWriters;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.proto.Wait;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures single-record edits that are submitted to the last node of a cluster: their rate, the
/// time until they are durable on a majority, and the time until all nodes serve them. For
/// comparison, measures the disk's sync time and the edit rates of etcd, PowerDNS and Knot DNS
/// servers on the same disk. Finally measures the import of a large zone.
@Command(
    name = "commit",
    description =
        "Measures changes in a three-node cluster, compared with etcd, PowerDNS and Knot DNS.",
    footer = "%nExample:%n  scripts/bench commit --quick")
public final class CommitBench extends ClusterBenchCommand {
  private static final String ORIGIN = "commit.test.";
  private static final String LARGE_ORIGIN = "large.test.";
  private static final String LARGE_AGAIN_ORIGIN = "large-again.test.";
  private static final int SYNCS = 200;
  private static final int FIRST_CHANGES = 300;
  private static final ClosedLoop.Outcome UNMEASURED =
      new ClosedLoop.Outcome(Double.NaN, Double.NaN, Double.NaN, 0);

  /// Requests with a new API key take an additional step for two seconds.
  private static final Duration NEW_KEY_PAUSE = Duration.ofSeconds(3);

  @Option(
      names = "--quick",
      description = "measure for 3 seconds per case instead of 15, and import 100,000 records")
  boolean quick;

  @Option(
      names = "--writers",
      split = ",",
      paramLabel = "COUNT",
      description = "numbers of concurrent writers to measure; default: 1,8,64,256")
  List<Integer> writers = List.of(1, 8, 64, 256);

  @Option(
      names = "--records",
      description =
          "number of records in the imported zone, or 0 to skip the import; default: 1000000")
  int records = -1;

  @Option(
      names = "--nodes",
      description = "number of nodes in the cluster; default: ${DEFAULT-VALUE}")
  int nodes = 3;

  @Option(
      names = "--no-peers",
      description = "skip the comparison with etcd, PowerDNS and Knot DNS")
  boolean noPeers;

  @Option(names = "--seconds", description = "duration of each case; default: 15")
  int seconds;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      description =
          "seconds of load before the cases are repeated, or 0 to skip them; default: 240, or 0 with --quick")
  int warmUp = -1;

  @Option(
      names = "--idle-minutes",
      description = "finally wait this long, and measure PATCH requests again")
  int idleMinutes;

  @Option(
      names = "--first-only",
      description = "measure only the first changes of one writer, beside etcd; replaces --writers")
  boolean firstOnly;

  private double syncMillis;
  private PeerEditRates powerDns = PeerEditRates.NONE;
  private PeerEditRates knot = PeerEditRates.NONE;
  private Map<Integer, ClosedLoop.Outcome> etcd = Map.of();
  private Map<Integer, ClosedLoop.Outcome> plainEtcd = Map.of();

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    seconds = seconds > 0 ? seconds : quick ? 3 : 15;
    warmUp = warmUp >= 0 ? warmUp : quick ? 0 : 240;
    int imported = records >= 0 ? records : quick ? 100_000 : 1_000_000;
    Path home = bench.freshDirectory("commit");
    syncMillis = DiskSync.p50Millis(home, SYNCS);
    System.out.printf("disk: appending and syncing 4 KiB takes %.2f ms (median)%n", syncMillis);
    if (!noPeers) {
      measurePeers(home);
    }
    OccasionalPatches.warmUpClient();
    int apiPort = bench.firstPort + 19;
    var homes = new ArrayList<>(homes(home, nodes));
    homes.add(
        homes
            .removeLast()
            .withExtraConfig("api: {enabled: true, addresses: ['127.0.0.1:" + apiPort + "']}\n"));
    try (var cluster = BenchCluster.create(program(), homes)) {
      var patches = new OccasionalPatches(apiPort, cluster.node(0).admin().createApiKey());
      cluster.edit(RecordEdits.create(ORIGIN));
      Thread.sleep(NEW_KEY_PAUSE);
      measureFirstChanges(cluster);
      if (firstOnly) {
        return 0;
      }
      patches.measure("young", 2 * seconds);
      measureAges(cluster);
      cluster.awaitEqual(ORIGIN);
      if (imported > 0) {
        measureImport(cluster, home, imported, LARGE_ORIGIN, "import");
        // Repeat the import, now that the JIT compiler has warmed up.
        measureImport(cluster, home, imported, LARGE_AGAIN_ORIGIN, "import-again");
      }
      if (idleMinutes > 0) {
        TimeUnit.MINUTES.sleep(idleMinutes);
        patches.measure("idle", seconds);
      }
    }
    return 0;
  }

  private void measurePeers(Path home) throws IOException, InterruptedException {
    if (firstOnly) {
      writers = List.of(1); // The first changes are compared only with one writer of etcd.
    } else {
      powerDns = PeerEditRates.powerDns(home, bench, writers, seconds);
      knot = PeerEditRates.knot(home, bench, writers, seconds);
    }
    EtcdCluster.ETCD.missing().ifPresent(System.out::println);
    if (EtcdCluster.ETCD.find().isPresent()) {
      ExternalCommand.run(EtcdCluster.ETCD.path(), "--version")
          .lines()
          .limit(1)
          .forEach(System.out::println);
      plainEtcd = EtcdCluster.measure(home, bench.firstPort + 30, nodes, "http", writers, seconds);
      etcd = EtcdCluster.measure(home, bench.firstPort + 30, nodes, "https", writers, seconds);
    }
  }

  private void measureFirstChanges(BenchCluster cluster) throws Exception {
    var start = ClusterAge.of(cluster, ORIGIN);
    var millis = new Measurements();
    long startNanos = System.nanoTime();
    try (var edits = new NodeEditWriters(cluster.nodes().getLast(), ORIGIN, 1, Wait.COMMITTED)) {
      for (int number = 1; number <= FIRST_CHANGES; number++) {
        millis.add(edits.writers().getFirst().edit(number) / 1e6);
      }
    }
    System.out.printf(
        "RESULT commit case=first-%d committed_p50_ms=%.2f committed_mean_ms=%.2f etcd_p50_ms=%.2f%s%n",
        FIRST_CHANGES,
        millis.median(),
        (System.nanoTime() - startNanos) / 1e6 / FIRST_CHANGES,
        etcd.getOrDefault(1, UNMEASURED).p50Millis(),
        ClusterAge.of(cluster, ORIGIN).since(start));
  }

  private void measureAges(BenchCluster cluster) throws Exception {
    long warmNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(warmUp);
    measure(cluster, 8, Wait.COMMITTED, seconds);
    measureCases(cluster, "young");
    if (warmUp > 0) {
      for (int i = 0; System.nanoTime() - warmNanos < 0; i++) {
        measure(cluster, writers.get(i % writers.size()), Wait.COMMITTED, seconds);
      }
      measureCases(cluster, "warm");
    }
  }

  private void measureCases(BenchCluster cluster, String age) throws Exception {
    for (int count : writers) {
      var start = ClusterAge.of(cluster, ORIGIN);
      var committed = measure(cluster, count, Wait.COMMITTED, seconds);
      var work = ClusterAge.of(cluster, ORIGIN).since(start);
      print(count, age, committed, measure(cluster, count, Wait.LIVE, seconds), work);
    }
  }

  private static ClosedLoop.Outcome measure(
      BenchCluster cluster, int count, Wait wait, double seconds)
      throws IOException, InterruptedException {

    try (var edits = new NodeEditWriters(cluster.nodes().getLast(), ORIGIN, count, wait)) {
      return ClosedLoop.run(edits.writers(), seconds);
    }
  }

  private void print(
      int count, String age, ClosedLoop.Outcome committed, ClosedLoop.Outcome live, String work) {
    var withTls = etcd.getOrDefault(count, UNMEASURED);
    var plain = plainEtcd.getOrDefault(count, UNMEASURED);
    System.out.printf(
        "%d writers: %.0f changes per second, durable on a majority in %.1f ms"
            + " (p99: %.1f), served by all nodes in %.1f ms (p99: %.1f); changes per"
            + " second of standalone PowerDNS: %.0f, of Knot DNS: %.0f%n",
        count,
        committed.perSecond(),
        committed.p50Millis(),
        committed.p99Millis(),
        live.p50Millis(),
        live.p99Millis(),
        powerDns.of(count),
        knot.of(count));
    System.out.printf(
        "RESULT commit case=%d age=%s edits_per_second=%.1f committed_p50_ms=%.2f"
            + " committed_p99_ms=%.2f"
            + " live_edits_per_second=%.1f live_p50_ms=%.2f live_p99_ms=%.2f fsync_p50_ms=%.3f"
            + " powerdns_eps=%.1f knot_eps=%.1f etcd_per_second=%.1f etcd_p50_ms=%.2f"
            + " etcd_ratio=%.2f etcd_plain_per_second=%.1f etcd_plain_p50_ms=%.2f%s%n",
        count,
        age,
        committed.perSecond(),
        committed.p50Millis(),
        committed.p99Millis(),
        live.perSecond(),
        live.p50Millis(),
        live.p99Millis(),
        syncMillis,
        powerDns.of(count),
        knot.of(count),
        withTls.perSecond(),
        withTls.p50Millis(),
        committed.perSecond() / withTls.perSecond(),
        plain.perSecond(),
        plain.p50Millis(),
        work);
  }

  private static void measureImport(
      BenchCluster cluster, Path home, int records, String origin, String name) throws Exception {
    Path file = home.resolve("large.zone");
    writeLarge(file, records);
    long startNanos = System.nanoTime();
    cluster.nodes().getLast().admin().importZone(origin, file);
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    System.out.printf(
        "imported a zone of %d records: served by all nodes after %.1f s%n", records, seconds);
    System.out.printf("RESULT commit case=%s-%d live_s=%.2f%n", name, records, seconds);
    cluster.awaitEqual(origin);
    Files.delete(file);
  }

  /// Writes a zone file with about the given number of records, as hosts with one A record each.
  public static void writeLarge(Path file, int records) throws IOException {
    try (BufferedWriter out = Files.newBufferedWriter(file)) {
      out.write("$TTL 3600\n@ SOA ns1 hostmaster 1 14400 3600 1209600 300\n@ NS ns1\n");
      out.write("ns1 A 192.0.2.1\n");
      for (int i = 3; i < records; i++) {
        out.write("h" + i + " A 10." + (i >>> 16 & 255) + "." + (i >>> 8 & 255));
        out.write("." + (i & 255) + "\n");
      }
    }
  }
}
