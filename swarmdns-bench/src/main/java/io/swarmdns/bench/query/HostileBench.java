package io.swarmdns.bench.query;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.CookieMode;
import io.swarmdns.bench.load.QueryMix;
import io.swarmdns.bench.load.SigningMode;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.testkit.hostile.MalformedPackets;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures the loss and latency of a steady query stream while the node is flooded with malformed
/// packets and thousands of idle TCP connections are open. Rounds with the flood alternate with
/// baseline rounds that send only the query stream.
@Command(
    name = "hostile",
    description = "Measures how malformed packets and idle TCP connections affect regular clients.",
    footer = "%nExample:%n  scripts/bench hostile --quick")
public final class HostileBench extends BenchCommand {
  private static final BenchZone ZONE = BenchZone.HOSTER;

  /// The number of idle connections that each of two processes opens. Many systems limit the open
  /// files of one process to about this number.
  private static final int IDLE_CONNECTIONS = 10_000;

  private static final int TURNS = 5;
  private static final double WARM_UP_SECONDS = 6;

  /// The pause after opening or closing the idle connections. It keeps the burst of connection
  /// setup or teardown out of the measurement.
  private static final long REST_SECONDS = 2;

  /// The rate of valid queries, per second.
  private static final int QUERIES = 10_000;

  /// The number of malformed packets per valid query during a flood.
  private static final int HOSTILE_PER_QUERY = 10;

  // These values must match loadgen.c.
  private static final int HOSTILE = 16;
  private static final int QUERY_MAX_BYTES = 512;

  /// The number of valid queries in the flood file, which the load generator repeats in a loop.
  private static final int FILE_QUERIES = 50_000;

  @Option(names = "--quick", description = "send 1,000,000 malformed packets instead of 10,000,000")
  boolean quick;

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    Path queries = QueryMix.POSITIVE.file(ZONE, bench.home().data());
    Path flood = bench.freshDirectory("hostile-packets").resolve("queries");
    writeFlood(queries, flood);
    Path configuration =
        bench.configure(
            BenchServer.OURS,
            ZONE,
            ZONE.file(bench.home().data(), SigningMode.UNSIGNED),
            CookieMode.IGNORED);
    bench.append("silent", configuration);
    try (var server = bench.start(BenchServer.OURS, ZONE, configuration)) {
      server.pinToFirstCore();
      return measure(server.port(), queries, flood) ? 0 : 1;
    }
  }

  private boolean measure(int port, Path queries, Path flood)
      throws IOException, InterruptedException {
    var generator = bench.home().loadGenerator();
    var _ = generator.saturate(port, queries, WARM_UP_SECONDS);
    var _ = generator.run(port, flood, WARM_UP_SECONDS, allPerSecond());
    double seconds = quick ? 2 : 20;
    var baseline = new Measurements();
    var flooded = new Measurements();
    long hostile = 0;
    long lost = 0;
    long wrong = 0;
    int closed = 0;
    for (int turn = 0; turn < TURNS; turn++) {
      baseline.add(generator.run(port, queries, seconds, QUERIES).p99());
      try (var first = IdleConnections.open(bench.home().silent(), port, IDLE_CONNECTIONS);
          var second = IdleConnections.open(bench.home().silent(), port, IDLE_CONNECTIONS)) {
        TimeUnit.SECONDS.sleep(REST_SECONDS);
        var outcome = generator.run(port, flood, seconds, allPerSecond());
        flooded.add(outcome.p99());
        hostile += outcome.hostile();
        lost += outcome.lost();
        wrong += outcome.wrong();
        closed += first.end() + second.end();
      }
      TimeUnit.SECONDS.sleep(REST_SECONDS);
    }
    // `closed` counts the idle connections that the server closed. At its open-file limit, the
    // server closes the longest-idle connections to accept new ones.
    System.out.printf(
        "RESULT hostile packets=%d connections=%d closed=%d lost=%d wrong=%d p99_us=%.0f"
            + " p99_before_us=%.0f p99_ratio=%.2f%n",
        hostile,
        2 * IDLE_CONNECTIONS,
        closed / TURNS,
        lost,
        wrong,
        flooded.median(),
        baseline.median(),
        flooded.median() / baseline.median());
    return lost == 0 && wrong == 0;
  }

  private static double allPerSecond() {
    return QUERIES * (1.0 + HOSTILE_PER_QUERY);
  }

  /// Writes valid queries interleaved with malformed packets, in the load generator's file format.
  private static void writeFlood(Path queries, Path to) throws IOException {
    var random = new SplittableRandom(1);
    var packets = new MalformedPackets(random);
    try (var in = new DataInputStream(Files.newInputStream(queries));
        var out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(to)))) {
      for (int i = 0; i < FILE_QUERIES; i++) {
        int length = in.readUnsignedShort();
        int expected = in.readUnsignedShort();
        byte[] query = in.readNBytes(length);
        write(out, query, expected);
        for (int j = 0; j < HOSTILE_PER_QUERY; j++) {
          byte[] packet = random.nextInt(10) == 0 ? packets.noise() : packets.damaged(query);
          write(out, Arrays.copyOf(packet, Math.clamp(packet.length, 1, QUERY_MAX_BYTES)), HOSTILE);
        }
      }
    }
  }

  /// @param expected the expected RCODE in the high byte, and loadgen.c's expectation flags in the
  ///   low byte
  private static void write(DataOutputStream out, byte[] message, int expected) throws IOException {
    out.writeShort(message.length);
    out.writeShort(expected);
    out.write(message);
  }
}
