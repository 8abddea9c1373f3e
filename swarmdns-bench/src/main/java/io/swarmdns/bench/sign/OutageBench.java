package io.swarmdns.bench.sign;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.IoAction;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.CpuTime;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.cluster.HostedZones;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.bench.servers.PeerProcess;
import io.swarmdns.proto.SignZoneRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures how soon many small zones validate again when a server starts after all their
/// signatures have expired. Each server first signs the zones with its clock set back. The measured
/// runs start from copies of that state, with the real clock.
@Command(
    name = "outage",
    description = {
      "Measures the time from a start with expired signatures until all zones validate.",
      "The signed zones are prepared once, and reused for a day."
    },
    footer = "%nExample:%n  scripts/bench outage --zones 1000")
public final class OutageBench extends ClusterBenchCommand {
  private static final int OUTAGE_DAYS = 25;
  private static final int RECORDS = 10;
  private static final int ZONES_PER_EDIT = 50;
  private static final int CALLERS = 8;
  private static final Duration PREPARATION_AGE_MAX = Duration.ofDays(1);

  /// Knot DNS with its defaults stores each change in the journal and in the zone file. With these
  /// settings, it keeps new signatures only in memory.
  private static final String IN_MEMORY = "    journal-content: none\n    zonefile-sync: -1\n";

  @Option(names = "--zones", description = "number of zones; default: ${DEFAULT-VALUE}")
  int count = 10_000;

  @Option(names = "--rounds", description = "runs of each server; default: ${DEFAULT-VALUE}")
  int rounds = 3;

  @Option(names = "--server", description = "measure only OURS or KNOT; default: both")
  List<BenchServer> servers = List.of(BenchServer.OURS, BenchServer.KNOT);

  @Override
  public Integer call() throws Exception {
    if (!List.of(BenchServer.OURS, BenchServer.KNOT).containsAll(servers)) {
      System.err.println("this benchmark supports only --server ours and --server knot");
      return 2;
    }
    IdleMachineCheck.warnIfBusy();
    for (int round = 0; round < rounds; round++) {
      if (servers.contains(BenchServer.OURS)) {
        measureOurs();
      }
      if (servers.contains(BenchServer.KNOT)) {
        measureKnot("knot", "");
        measureKnot("knot-in-memory", IN_MEMORY);
      }
    }
    return 0;
  }

  private HostedZones zones() {
    return new HostedZones(count, RECORDS);
  }

  private static Instant past() {
    return Instant.now().minus(Duration.ofDays(OUTAGE_DAYS));
  }

  /// Returns a command prefix that sets the clock back. The library is preloaded directly, because
  /// the faketime command would remain as the server's parent process.
  private static List<String> inThePast() throws IOException, InterruptedException {
    var library = ExternalCommand.run("faketime", "-m", "-f", "+0", "printenv", "LD_PRELOAD");
    return List.of(
        "env",
        "LD_PRELOAD=" + library.strip(),
        "FAKETIME=-" + OUTAGE_DAYS + "d",
        "FAKETIME_DONT_FAKE_MONOTONIC=1",
        "FAKETIME_FORCE_MONOTONIC_FIX=0");
  }

  /// Fills a server's directory with the state before the outage.
  ///
  /// @param preparation creates that state in `home`, unless a recent copy exists
  private void restore(Path home, IoAction preparation) throws IOException, InterruptedException {
    Path saved = bench.home().data().resolve(home.getFileName() + "-" + count);
    Path marker = saved.resolve("prepared");
    if (Files.exists(marker)
        && Files.getLastModifiedTime(marker)
            .toInstant()
            .isAfter(Instant.now().minus(PREPARATION_AGE_MAX))) {
      var _ = ExternalCommand.run("cp", "-aT", saved.toString(), home.toString());
    } else {
      System.err.println("signing " + count + " zones in " + home);
      preparation.run();
      BenchCluster.clearDirectory(saved);
      var _ = ExternalCommand.run("cp", "-aT", home.toString(), saved.toString());
      Files.writeString(marker, "");
    }
    var _ = ExternalCommand.run("sync", "--file-system", home.toString());
  }

  private void measureOurs() throws IOException, InterruptedException {
    Path directory = bench.freshDirectory("outage-ours");
    var home = homes(directory, 1).getFirst();
    restore(directory, () -> prepareOurs(home));
    try (var node = BenchNode.standalone(program(), home)) {
      long startNanos = System.nanoTime();
      node.start();
      report("ours", home.dns(), node.pid(), startNanos);
    }
  }

  private void prepareOurs(BenchNodeConfig home) throws IOException, InterruptedException {
    try (var cluster = BenchCluster.create(program().wrappedIn(inThePast()), List.of(home))) {
      var zones = zones();
      for (int from = 0; from < count; from += ZONES_PER_EDIT) {
        var texts = new HashMap<String, String>();
        for (int zone = from; zone < Math.min(count, from + ZONES_PER_EDIT); zone++) {
          texts.put(zones.origin(zone), zones.text(zone, 0));
        }
        var request = RecordEdits.create(texts).toBuilder();
        request.getChangesetBuilder().setMadeMillis(past().toEpochMilli());
        cluster.edit(request.build());
      }
      try (var callers = Executors.newFixedThreadPool(CALLERS)) {
        var admin = cluster.node(0).admin();
        var calls = new ArrayList<Future<?>>();
        for (var origin : zones.origins()) {
          var request = SignZoneRequest.newBuilder().setOrigin(origin).build();
          calls.add(
              callers.submit(() -> {
                admin.callWhenSupported(stub -> stub.signZone(request));
                return origin;
              }));
        }
        for (var call : calls) {
          call.get();
        }
      } catch (ExecutionException e) {
        throw new IOException("cannot enable signing", e);
      }
      new SignatureProbe(home.dns(), OutageBench::past).awaitValid(zones.origins());
      cluster.awaitIdle();
    }
  }

  private void measureKnot(String label, String settings) throws IOException, InterruptedException {
    Path home = bench.freshDirectory("outage-knot");
    restore(
        home,
        () -> {
          zones().write(home);
          try (var _ = PeerProcess.start(home.resolve("log"), knot(inThePast(), home, ""))) {
            new SignatureProbe(knotAddress(), OutageBench::past).awaitValid(zones().origins());
          }
        });
    var command = knot(List.of(), home, settings);
    long startNanos = System.nanoTime();
    try (var knot = PeerProcess.start(home.resolve("log"), command)) {
      report(label, knotAddress(), knot.process().pid(), startNanos);
    }
  }

  private InetSocketAddress knotAddress() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), bench.port(BenchServer.KNOT));
  }

  /// Writes the configuration and returns the command. Like SwarmDNS, Knot DNS uses one ECDSA P-256
  /// key and NSEC.
  private List<String> knot(List<String> prefix, Path home, String settings) throws IOException {
    var text = new StringBuilder(PeerProcess.knotPreamble(home, knotAddress().getPort()));
    text.append(
        """
        policy:
          - id: csk
            single-type-signing: on
        template:
          - id: default
            storage: "%s"
            dnssec-signing: on
            dnssec-policy: csk
        %szone:
        """
            .formatted(home, settings));
    zones().origins().forEach(origin -> text.append("  - domain: ").append(origin).append('\n'));
    var command = new ArrayList<>(prefix);
    Path configuration = Files.writeString(home.resolve("knot.conf"), text);
    command.addAll(BenchServer.KNOT.command(bench.home().install(), configuration));
    return command;
  }

  private void report(String label, InetSocketAddress server, long pid, long startNanos)
      throws IOException, InterruptedException {
    var probe = new SignatureProbe(server, Instant::now);
    var origins = zones().origins();
    probe.awaitValid(origins);
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    double cpuSeconds = CpuTime.of(pid).micros() / 1e6;
    for (int zone : zones().sample(100)) {
      probe.verify(origins.get(zone));
    }
    System.out.printf(
        "RESULT outage server=%s zones=%d seconds=%.1f cpu_seconds=%.1f%n",
        label, count, seconds, cpuSeconds);
  }
}
