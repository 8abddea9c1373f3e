package io.swarmdns.bench.membership;

import io.grpc.StatusException;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.change.CommitBench;
import io.swarmdns.bench.cluster.AttemptResult;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.ClusterFaultRound;
import io.swarmdns.bench.cluster.DiskCorruption;
import io.swarmdns.bench.cluster.EditAttempt;
import io.swarmdns.bench.cluster.FullDisk;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.bench.cluster.UnauthorizedClient;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.Wait;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Tests a cluster of real processes with invalid network input and with disk failures. Each case
/// must produce a clear error, all nodes must stay up or recover, and no acknowledged edit may be
/// lost.
@Command(
    name = "hostile-swarm",
    hidden = true,
    description =
        "Tests unauthorized clients, random bytes, invalid"
            + " changes, and full or corrupted disks.")
public final class HostileClusterSoak extends ClusterBenchCommand {
  private static final String ORIGIN = "hostile.test.";
  private static final int NODES = 3;

  /// The index of the node that gets a small disk for the full-disk test.
  private static final int SMALL = 2;

  private static final int SMALL_MEBIBYTES = 192;
  private static final int HUGE_BYTES = 100 << 20;
  private static final long ATTEMPT_MILLIS = 60_000;
  private static final int PORTS = 3;

  @Option(
      names = "--connections",
      description =
          "number of connections with random bytes per port of"
              + " each node; default: ${DEFAULT-VALUE}")
  int connections = 2_000;

  @Option(
      names = "--rounds",
      description = "number of rounds for each kind of disk corruption; default: ${DEFAULT-VALUE}")
  int rounds = 2;

  @Option(names = "--seed", description = "seed for the random bytes")
  long seed = System.nanoTime();

  @Option(
      names = "--snapshot-records",
      description =
          "number of records in each of the two zones that are imported to trigger a"
              + " snapshot, or 0 to skip snapshot corruption; default: ${DEFAULT-VALUE}")
  int snapshotRecords = 1_000_000;

  private int number;
  private boolean passed = true;

  @Override
  public Integer call() throws Exception {
    Path home = bench.freshDirectory("hostile");
    boolean root = "root".equals(System.getProperty("user.name"));
    if (!root) {
      System.err.println("SKIPPED: the full-disk test requires root");
    }
    var homes = new ArrayList<>(homes(home, NODES));
    Optional<FullDisk> disk =
        root
            ? Optional.of(FullDisk.mount(home.resolve("small"), SMALL_MEBIBYTES, SMALL))
            : Optional.empty();
    try {
      disk.ifPresent(full -> homes.set(SMALL, homes.get(SMALL).withData(full.data())));
      try (var cluster = BenchCluster.create(program(), homes)) {
        attack(cluster, home, disk);
      }
    } finally {
      if (disk.isPresent()) {
        disk.get().close();
      }
    }
    if (snapshotRecords > 0) {
      damageSnapshots();
    }
    return passed ? 0 : 1;
  }

  /// Tests snapshot corruption. Uses a separate cluster, because triggering a snapshot needs more
  /// data than the small disk can hold.
  private void damageSnapshots() throws IOException, InterruptedException {
    Path home = bench.freshDirectory("hostile-snapshot");
    Path file = home.resolve("large.zone");
    CommitBench.writeLarge(file, snapshotRecords);
    try (var cluster = createCluster(home, NODES)) {
      try {
        for (String origin : List.of("large1.test.", "large2.test.")) {
          cluster.node(0).admin().importZone(origin, file);
        }
        var fault = new DiskCorruption(DiskCorruption.Damage.FLIPPED_SNAPSHOT_BIT);
        for (BenchNode node : cluster.nodes()) {
          Await.until(
              node.name() + " has written a snapshot",
              BenchCluster.TIMEOUT,
              () -> fault.isApplicable(node));
        }
        repeat("flipped_snapshot_bit", cluster, fault, rounds);
        cluster.awaitEqual("large1.test.");
        cluster.awaitEqual("large2.test.");
      } catch (IOException | StatusException e) {
        throw new IOException(cluster.logTails(), e);
      }
    }
  }

  private void attack(BenchCluster cluster, Path home, Optional<FullDisk> disk)
      throws IOException, InterruptedException {
    try {
      cluster.edit(RecordEdits.create(ORIGIN));
      foreignCertificates(cluster, home);
      noise(cluster);
      invalidEdits(cluster);
      for (var damage : DiskCorruption.Damage.OF_LOGS) {
        repeat(damage.name().toLowerCase(Locale.ROOT), cluster, new DiskCorruption(damage), rounds);
      }
      if (disk.isPresent()) {
        repeat("full_disk", cluster, disk.get(), 1);
      }
    } catch (IOException e) {
      throw new IOException(cluster.logTails(), e);
    }
  }

  /// Checks that the nodes reject clients with another cluster's certificate or without a
  /// certificate.
  private void foreignCertificates(BenchCluster cluster, Path home)
      throws IOException, InterruptedException {
    var foreign = homes(home.resolve("foreign"), 1).getFirst();
    try (var founder = BenchNode.standalone(program(), foreign)) {
      founder.initCluster();
    }
    Path identity = foreign.directory().resolve("admin.pem");
    for (BenchNode node : cluster.nodes()) {
      for (int i = 0; i < PORTS; i++) {
        report(node, i, "another-swarms", Optional.of(identity));
        // Skip the control port, which must accept enrolling nodes that have no certificate yet.
        if (i > 0) {
          report(node, i, "none", Optional.empty());
        }
      }
    }
    assertHealthy(cluster, "strangers");
  }

  private void report(BenchNode node, int port, String name, Optional<Path> identity)
      throws IOException {
    var reception = UnauthorizedClient.connect(controlPort(node, port), identity);
    passed &= reception == UnauthorizedClient.Reaction.REFUSED;
    System.out.printf(
        "RESULT hostile-swarm case=certificate-%s node=%s port=%d reception=%s%n",
        name, node.name(), node.home().ports().control() + port, reception);
  }

  private static InetSocketAddress controlPort(BenchNode node, int offset) {
    return new InetSocketAddress(node.home().bind(), node.home().ports().control() + offset);
  }

  private void noise(BenchCluster cluster) throws IOException, InterruptedException {
    System.out.println("sending random bytes, with --seed " + seed);
    var random = new SplittableRandom(seed);
    for (BenchNode node : cluster.nodes()) {
      var ports = new ArrayList<>(List.of(node.home().dns()));
      for (int i = 0; i < PORTS; i++) {
        ports.add(controlPort(node, i));
      }
      for (InetSocketAddress port : ports) {
        for (int i = 0; i < connections; i++) {
          UnauthorizedClient.sendNoise(port, random);
        }
      }
      try (var socket = new DatagramSocket()) {
        for (int i = 0; i < connections; i++) {
          byte[] bytes = new byte[random.nextInt(600)];
          random.nextBytes(bytes);
          socket.send(new DatagramPacket(bytes, bytes.length, node.home().dns()));
        }
      }
    }
    assertHealthy(cluster, "noise");
  }

  private void invalidEdits(BenchCluster cluster) throws IOException, InterruptedException {
    expectRejection(cluster, "edit-of-100-MiB", hugeEdit());
    expectRejection(cluster, "cname-and-other-data", RecordEdits.cnameAndAddress(ORIGIN));
    expectRejection(
        cluster, "not-a-record", RecordEdits.address(ORIGIN, "a..b", 1, Wait.COMMITTED));
    assertHealthy(cluster, "impossible-edits");
  }

  /// Returns an edit of 100 MiB. All its records share one string object, so the edit is large on
  /// the wire but needs little memory in this process.
  private static EditRequest hugeEdit() {
    return RecordEdits.texts(ORIGIN, Collections.nCopies(HUGE_BYTES >> 20, "x".repeat(1 << 20)));
  }

  private void expectRejection(BenchCluster cluster, String name, EditRequest request)
      throws InterruptedException {
    long startNanos = System.nanoTime();
    var outcome = EditAttempt.send(cluster.node(1).admin(), request, ATTEMPT_MILLIS);
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    // gRPC rejects an oversized message with a status code before the node's handler receives it.
    boolean clear =
        switch (outcome) {
          case AttemptResult.Rejected _ -> true;
          case AttemptResult.Unknown(var why) -> why.contains("RESOURCE_EXHAUSTED");
          case AttemptResult.Done _ -> false;
        };
    passed &= clear;
    String output = outcome.toString().replaceAll("\\s+", " ");
    System.out.println(name + ": " + output.substring(0, Math.min(400, output.length())));
    System.out.printf("RESULT hostile-swarm case=%s clear=%s seconds=%.2f%n", name, clear, seconds);
  }

  private void repeat(
      String name, BenchCluster cluster, io.swarmdns.bench.cluster.ClusterFault fault, int count)
      throws IOException, InterruptedException {
    for (int round = 1; round <= count; round++) {
      var outcome = ClusterFaultRound.run(cluster, fault, ++number);
      passed &= outcome.passed();
      System.out.printf(
          "RESULT hostile-swarm case=%s edits=%d lost_edits=%d doubled_edits=%d wrong=%d"
              + " gap_ms=%.0f lost_queries=%d%n",
          name,
          outcome.edits(),
          outcome.lostEdits(),
          outcome.doubledEdits(),
          outcome.problems().size(),
          outcome.gapMillis(),
          outcome.lostQueries());
      outcome.problems().forEach(problem -> System.out.println("  WRONG: " + problem));
    }
  }

  /// Checks that all nodes are healthy, accept an edit, and then have identical zone data.
  private static void assertHealthy(BenchCluster cluster, String after)
      throws IOException, InterruptedException {
    cluster.awaitHealthy();
    cluster.edit(RecordEdits.address(ORIGIN, "after-" + after, 1, Wait.LIVE));
    cluster.awaitEqual(ORIGIN);
    System.out.printf("RESULT hostile-swarm case=alive-after-%s%n", after);
  }
}
