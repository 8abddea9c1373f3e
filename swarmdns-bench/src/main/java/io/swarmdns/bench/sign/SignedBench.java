package io.swarmdns.bench.sign;

import io.grpc.StatusException;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.change.CommitBench;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.ClosedLoop;
import io.swarmdns.bench.cluster.NodeEditWriters;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.LoadGenerator;
import io.swarmdns.bench.load.QueryMix;
import io.swarmdns.bench.load.SigningMode;
import io.swarmdns.proto.RollKeysRequest;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.proto.SigningPolicySetting;
import io.swarmdns.proto.Wait;
import io.swarmdns.proto.ZoneInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;

/// Measures the cost of online signing on a running node: the edit rate of a signed zone compared
/// with an unsigned zone, and query latency while all signatures are renewed.
@Command(
    name = "signed",
    description =
        "Measures changes to a signed zone, and query"
            + " latency while its signatures are renewed.",
    footer = "%nExample:%n  scripts/bench signed")
public final class SignedBench extends ClusterBenchCommand {
  private static final String UNSIGNED = "unsigned.test.";
  private static final String SIGNED = "signed.test.";
  private static final int EDITED_RECORDS = 100_000;
  private static final int ROUNDS = 3;
  private static final double SECONDS = 4;
  private static final double WINDOW_SECONDS = 20;
  private static final int LONG_DAYS = 60;
  private static final double LOAD_SHARE = 0.6;

  /// The queries per second sent during the first re-signing, which warms up the JIT compiler.
  private static final double WARM_UP_RATE = 10_000;

  /// Signing is considered complete once the zone's serial has not changed for this long.
  private static final Duration REST = Duration.ofSeconds(3);

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    Path home = bench.freshDirectory("signed");
    Path text = home.resolve("text");
    CommitBench.writeLarge(text, EDITED_RECORDS);
    try (var cluster = createCluster(home, 1)) {
      var node = cluster.node(0);
      node.admin().importZone(UNSIGNED, text);
      sign(node, SIGNED, text);
      for (int writers : List.of(1, 64)) {
        edits(node, writers);
      }
      cluster.edit(RecordEdits.remove(SIGNED));
      refresh(node, BenchZone.HOSTER);
    }
    return 0;
  }

  private static void sign(BenchNode node, String origin, Path text) throws Exception {
    node.admin().importZone(origin, text);
    node.admin()
        .callWhenSupported(
            admin -> admin.signZone(SignZoneRequest.newBuilder().setOrigin(origin).build()));
    Await.until(
        origin + " is signed", BenchCluster.TIMEOUT, () -> info(node, origin).getIsSigned());
  }

  private static ZoneInfo info(BenchNode node, String origin) throws IOException {
    try {
      return node.admin().zone(origin);
    } catch (StatusException e) {
      throw new IOException(e);
    }
  }

  private static void edits(BenchNode node, int writers) throws IOException, InterruptedException {
    var signed = new Measurements();
    var unsigned = new Measurements();
    for (int round = 0; round < ROUNDS; round++) {
      signed.add(editsPerSecond(node, SIGNED, writers));
      unsigned.add(editsPerSecond(node, UNSIGNED, writers));
    }
    System.out.printf(
        "RESULT signed case=edits writers=%d signed_eps=%.0f unsigned_eps=%.0f ratio=%.2f%n",
        writers, signed.median(), unsigned.median(), signed.median() / unsigned.median());
  }

  private static double editsPerSecond(BenchNode node, String origin, int writers)
      throws IOException, InterruptedException {
    try (var edits = new NodeEditWriters(node, origin, writers, Wait.COMMITTED)) {
      return ClosedLoop.run(edits.writers(), SECONDS).perSecond();
    }
  }

  /// Measures query latency during signature renewal and during a key rollover. The node runs on
  /// one core and the load generator on the other.
  private void refresh(BenchNode node, BenchZone zone) throws Exception {
    sign(node, zone.origin(), zone.file(bench.home().data(), SigningMode.UNSIGNED));
    Path queries = QueryMix.SIGNED_NSEC.file(zone, bench.home().data());
    var generator = bench.home().loadGenerator();
    var server = node.home().dns();
    var _ =
        generator.during(server, queries, WARM_UP_RATE, () -> signByNewKey(node, zone.origin()));
    node.pin("0");
    double rate = generator.rateAt(LOAD_SHARE, server, queries, node.pid());
    var baseline = generator.run(server, queries, WINDOW_SECONDS, rate);
    // Raising the signature lifetime makes all signatures due for renewal at once. The renewal
    // takes longer than WINDOW_SECONDS, so it spans the whole measurement.
    var longer =
        SigningPolicySetting.newBuilder()
            .setName("default")
            .setPolicy(SigningPolicy.newBuilder().setSignatureDays(LONG_DAYS));
    int serial = info(node, zone.origin()).getSerial();
    node.admin().callWhenSupported(admin -> admin.setSigningPolicy(longer.build()));
    print("refresh", baseline, generator.run(server, queries, WINDOW_SECONDS, rate));
    if (info(node, zone.origin()).getSerial() == serial) {
      throw new IOException("no signatures were renewed during the measurement");
    }
    print(
        "rollover",
        baseline,
        generator.during(server, queries, rate, () -> signByNewKey(node, zone.origin())));
  }

  private static void print(
      String name, LoadGenerator.Outcome baseline, LoadGenerator.Outcome during) {
    System.out.printf(
        "RESULT signed case=%s qps=%.0f calm_p99_us=%.0f p99_us=%.0f p99_change=%.2f lost=%d wrong=%d%n",
        name,
        during.qps(),
        baseline.p99(),
        during.p99(),
        during.p99() / baseline.p99(),
        during.lost(),
        during.wrong());
  }

  private static void signByNewKey(BenchNode node, String origin)
      throws IOException, InterruptedException {
    node.admin()
        .callWhenSupported(admin ->
            admin.rollKeys(RollKeysRequest.newBuilder().setOrigin(origin).setAtOnce(true).build()));
    int serial;
    do {
      serial = info(node, origin).getSerial();
      Thread.sleep(REST);
    } while (info(node, origin).getSerial() != serial);
  }
}
