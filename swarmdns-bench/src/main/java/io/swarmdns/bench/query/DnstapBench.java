package io.swarmdns.bench.query;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.CookieMode;
import io.swarmdns.bench.load.LoadGenerator;
import io.swarmdns.bench.load.PairedRounds;
import io.swarmdns.bench.load.QueryMix;
import io.swarmdns.bench.load.SigningMode;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.bench.servers.BenchServerProcess;
import io.swarmdns.bench.servers.PeerProcess;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/// Measures the cost of dnstap in SwarmDNS and in Knot DNS, and compares the fields of their
/// messages.
@Command(
    name = "dnstap",
    description =
        "Measures UDP queries per second on one core with and without dnstap, compared with Knot DNS.",
    footer = "%nExample:%n  scripts/bench dnstap")
public final class DnstapBench extends BenchCommand {
  private static final BenchZone ZONE = BenchZone.HOSTER;
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int SAMPLE_BYTES = 20_000;

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    bench.printVersions(List.of(BenchServer.OURS, BenchServer.KNOT));
    var ours = measure(BenchServer.OURS);
    var knot = measure(BenchServer.KNOT);
    System.out.println("fields of ours: " + ours + "\nfields of knot: " + knot);
    return !knot.isEmpty() && ours.containsAll(knot) ? 0 : 1;
  }

  /// Returns the names of the fields that `dnstap-read` decodes. The collector shares the core of
  /// the load generator.
  private Set<String> measure(BenchServer kind) throws IOException, InterruptedException {
    Path home = bench.freshDirectory("dnstap");
    Path socket = home.resolve("s");
    Path capture = home.resolve("capture");
    Path queries = QueryMix.POSITIVE.file(ZONE, bench.home().data());
    var answered = new AtomicLong();
    try (var _ =
        PeerProcess.start(
            home.resolve("log"),
            List.of(
                "taskset",
                "-c",
                "1",
                "fstrm_capture",
                "-t",
                "protobuf:dnstap.Dnstap",
                "-u",
                socket.toString(),
                "-w",
                capture.toString()))) {
      Await.until("fstrm_capture listens", TIMEOUT, () -> Files.exists(socket));
      var tap =
          kind == BenchServer.OURS
              ? "dnstap: {sink: 'unix:%s'}\n"
              : "mod-dnstap:\n  - id: all\n    sink: unix:%s\n";
      try (var tapped = start(kind, bench.secondPort(), tap.formatted(socket));
          var plain = start(kind, bench.port(kind), "")) {
        for (var server : List.of(tapped, plain)) {
          long count = saturate(server, queries, 4).answered();
          answered.compareAndSet(0, count);
          server.pinToFirstCore();
        }
        PairedRounds.compare(
            "dnstap case=" + kind.label(),
            seconds -> {
              var outcome = saturate(tapped, queries, seconds);
              answered.addAndGet(outcome.answered());
              return outcome;
            },
            seconds -> saturate(plain, queries, seconds));
      }
    }
    try {
      Path sample = home.resolve("sample");
      System.out.printf(
          "RESULT dnstap case=%s/delivery delivered_percent=%.1f%n",
          kind.label(), 100.0 * countMessages(capture, sample) / (2 * answered.get()));
      return Pattern.compile("(?m)^ {0,2}(\\w+):")
          .matcher(ExternalCommand.run("dnstap-read", "-y", sample.toString()))
          .results()
          .map(field -> field.group(1))
          .collect(Collectors.toCollection(TreeSet::new));
    } finally {
      Files.delete(capture);
    }
  }

  private BenchServerProcess start(BenchServer kind, int port, String tap)
      throws IOException, InterruptedException {
    Path file =
        kind.configure(
            ZONE,
            ZONE.file(bench.home().data(), SigningMode.UNSIGNED),
            CookieMode.IGNORED,
            bench.home().templates(),
            bench.freshDirectory("dnstap-" + port),
            port);
    if (!tap.isEmpty()) {
      Files.writeString(
          file,
          tap
              + Files.readString(file)
                  .replace("id: default\n", "id: default\n    global-module: mod-dnstap/all\n"));
    }
    var command = new ArrayList<>(List.of("env", "SWARMDNS_LISTEN_SEGMENTATION=false"));
    command.addAll(kind.command(bench.home().install(), file));
    return BenchServerProcess.start(kind, ZONE, file, port, command, () -> {});
  }

  private LoadGenerator.Outcome saturate(BenchServerProcess server, Path queries, double seconds)
      throws IOException, InterruptedException {
    return bench
        .home()
        .loadGenerator()
        .saturate(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()),
            queries,
            seconds,
            LoadGenerator.SMALL_WINDOW);
  }

  /// Counts the data frames between the two control frames of a file, and copies the first ones to
  /// `sample`.
  private static long countMessages(Path capture, Path sample) throws IOException {
    long messages = 0;
    try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(capture)));
        var out = new DataOutputStream(Files.newOutputStream(sample))) {
      out.writeInt(in.readInt()); // the escape before the start frame
      for (int length = in.readInt(); length > 0; length = in.readInt()) {
        byte[] frame = in.readNBytes(length);
        messages++;
        if (out.size() < SAMPLE_BYTES) {
          out.writeInt(length);
          out.write(frame);
        }
      }
    }
    return messages - 1;
  }
}
