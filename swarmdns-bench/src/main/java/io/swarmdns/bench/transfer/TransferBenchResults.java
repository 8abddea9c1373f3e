package io.swarmdns.bench.transfer;

import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.LoadGenerator.Outcome;
import io.swarmdns.bench.servers.BenchServer;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;

/// The results of one [TransferCase] for all servers.
final class TransferBenchResults {
  private static final String SECONDS = "s";

  private final Map<BenchServer, ServerResults> servers = new EnumMap<>(BenchServer.class);
  private long failures;

  /// The results of one server.
  ///
  /// @param idle the seconds per transfer without query load
  /// @param cpu the CPU seconds per transfer without query load
  /// @param underLoad the seconds per transfer under query load
  /// @param p99Change the 99th percentile of query latency during transfers, divided by that
  ///   without transfers
  private record ServerResults(
      Measurements idle, Measurements cpu, Measurements underLoad, Measurements p99Change) {
    ServerResults() {
      this(new Measurements(), new Measurements(), new Measurements(), new Measurements());
    }
  }

  private ServerResults of(BenchServer kind) {
    return servers.computeIfAbsent(kind, _ -> new ServerResults());
  }

  void addIdle(BenchServer kind, TransferBenchTarget.Timing taken) {
    of(kind).idle().add(taken.seconds());
    of(kind).cpu().add(taken.cpuSeconds());
    System.out.printf(
        "  %-5s %.4f s, CPU time %.4f s%n", kind.label(), taken.seconds(), taken.cpuSeconds());
  }

  /// @param seconds the durations of the transfers that ran under query load
  void addUnderLoad(BenchServer kind, Outcome baseline, Outcome busy, Measurements seconds) {
    of(kind).underLoad().add(seconds.median());
    of(kind).p99Change().add(busy.p99() / baseline.p99());
    failures += busy.wrong() + (kind == BenchServer.OURS ? busy.lost() : 0);
    System.out.printf(
        "  %-5s %.4f s under a load of %.0f queries per second; query p99"
            + " %.0f us (%.0f us without transfers); queries lost: %d%n",
        kind.label(), seconds.median(), busy.qps(), busy.p99(), baseline.p99(), busy.lost());
  }

  /// Returns whether all servers answered correctly and SwarmDNS lost no query.
  boolean passed() {
    return failures == 0;
  }

  void print(String label, BenchZone zone) {
    double ours = of(BenchServer.OURS).idle().median();
    double best =
        Math.min(of(BenchServer.KNOT).idle().median(), of(BenchServer.NSD).idle().median());
    System.out.printf(
        "RESULT transfer case=%s-%s%s ratio=%.2f%s%s%s%n",
        label,
        zone.name(),
        values(SECONDS, ServerResults::idle),
        best / ours,
        values("p99_change", ServerResults::p99Change),
        values("cpu_s", ServerResults::cpu),
        values("beside_s", ServerResults::underLoad));
  }

  /// Formats each server's median as `<server>_<key>=<value>`. The `<server>_` prefix is omitted
  /// for SwarmDNS, unless the key is [#SECONDS].
  private String values(String key, Function<ServerResults, Measurements> of) {
    var text = new StringBuilder();
    servers.forEach((kind, figures) -> {
      String name =
          kind == BenchServer.OURS && !key.equals(SECONDS) ? key : kind.label() + "_" + key;
      text.append(String.format(" %s=%.4f", name, of.apply(figures).median()));
    });
    return text.toString();
  }
}
