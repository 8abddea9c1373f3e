package io.swarmdns.bench.query;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.CookieMode;
import io.swarmdns.bench.load.SigningMode;
import io.swarmdns.bench.servers.BenchServer;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures the time from process start to the first answer from a large zone, and the server's
/// memory use after loading.
@Command(
    name = "load",
    description =
        "Measures the time from start to first answer, and idle"
            + " memory use, compared with NSD and Knot DNS.",
    footer = "%nExample:%n  scripts/bench load --quick")
public final class LoadBench extends BenchCommand {
  /// How long a server stays idle after its first answer before its memory use is measured.
  private static final long REST_SECONDS = 5;

  @Option(names = "--quick", description = "run 3 rounds instead of 5")
  boolean quick;

  @Option(
      names = "--zone",
      description = "test zone, one of 135k, 2100k, 10000k, 200000-zones; default: 2100k")
  BenchZone zone = BenchZone.TOP_LEVEL;

  @Option(
      names = "--server",
      split = ",",
      description = "servers to measure, from ${COMPLETION-CANDIDATES}; default: the first three")
  List<BenchServer> servers = BenchServer.DEFAULTS;

  /// One server's start time, idle memory and peak memory, with one value per round.
  private record Measured(Measurements seconds, Measurements mebibytes, Measurements peak) {
    Measured() {
      this(new Measurements(), new Measurements(), new Measurements());
    }
  }

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    bench.printVersions(servers);
    Path file = zone.file(bench.home().data(), SigningMode.UNSIGNED);
    Map<BenchServer, Measured> measured = new EnumMap<>(BenchServer.class);
    var restart = new Measurements();
    for (int round = 0; round < (quick ? 3 : 5); round++) {
      for (BenchServer kind : servers) {
        Path configuration = bench.configure(kind, zone, file, CookieMode.IGNORED);
        var of = measured.computeIfAbsent(kind, _ -> new Measured());
        try (var server = bench.start(kind, zone, configuration)) {
          of.seconds.add(server.startSeconds());
          TimeUnit.SECONDS.sleep(REST_SECONDS);
          of.mebibytes.add((double) server.memoryMebibytes());
          of.peak.add((double) server.peakMebibytes());
        }
        if (kind == BenchServer.OURS) {
          try (var server = bench.start(kind, zone, configuration)) {
            restart.add(server.startSeconds());
          }
        }
      }
    }
    print(measured, restart.median());
    return 0;
  }

  private void print(Map<BenchServer, Measured> measured, double restartSeconds) {
    System.out.printf("%n%s records%n", zone.name());
    System.out.printf("  %-6s %14s %10s %10s%n", "", "first answer", "memory", "peak");
    var result = new StringBuilder();
    double bestSeconds = Double.MAX_VALUE;
    double bestMebibytes = Double.MAX_VALUE;
    double bestPeak = Double.MAX_VALUE;
    for (var entry : measured.entrySet()) {
      String name = entry.getKey().label();
      double seconds = entry.getValue().seconds.median();
      double mebibytes = entry.getValue().mebibytes.median();
      double peak = entry.getValue().peak.median();
      System.out.printf("  %-6s %12.2f s %6.0f MiB %6.0f MiB%n", name, seconds, mebibytes, peak);
      result.append(
          String.format(
              " %1$s_s=%2$.2f %1$s_mb=%3$.0f %1$s_peak_mb=%4$.0f", name, seconds, mebibytes, peak));
      if (entry.getKey() != BenchServer.OURS) {
        bestSeconds = Math.min(bestSeconds, seconds);
        bestMebibytes = Math.min(bestMebibytes, mebibytes);
        bestPeak = Math.min(bestPeak, peak);
      }
    }
    var ours = Objects.requireNonNull(measured.get(BenchServer.OURS));
    System.out.printf("  ours, first answer after a restart: %.2f s%n", restartSeconds);
    if (measured.size() > 1) {
      result.append(
          String.format(
              " ratio=%.2f memory_ratio=%.2f peak_ratio=%.2f",
              bestSeconds / ours.seconds.median(),
              bestMebibytes / ours.mebibytes.median(),
              bestPeak / ours.peak.median()));
    }
    System.out.printf(
        "RESULT load case=%s%s restart_s=%.2f%n", zone.name(), result, restartSeconds);
  }
}
