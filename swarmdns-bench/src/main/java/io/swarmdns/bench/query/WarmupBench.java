package io.swarmdns.bench.query;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.CookieMode;
import io.swarmdns.bench.load.QueryMix;
import io.swarmdns.bench.load.SigningMode;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.bench.servers.BenchServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures how soon a newly started node reaches its full throughput. From the node's first answer
/// onwards, a load generator on one of the cores sends queries as fast as the node answers them.
@Command(
    name = "warmup",
    description =
        "Measures the queries per second in each of the first 30 seconds after a node starts.",
    footer = "%nExample:%n  scripts/bench warmup --quick")
public final class WarmupBench extends BenchCommand {
  private static final int SECONDS = 30;

  /// The number of seconds at the end of the run that define the steady-state throughput.
  private static final int STEADY_SECONDS = 10;

  /// A node counts as warmed up once its throughput stays at or above this fraction of the
  /// steady-state throughput.
  private static final double WARM = 0.8;

  @Option(names = "--quick", description = "run 1 round instead of 5")
  boolean quick;

  @Option(names = "--zone", description = "test zone, such as 135k or 2100k; default: 135k")
  BenchZone zone = BenchZone.named("135k");

  /// A way of starting the node, with the throughput measured in each second after the start.
  ///
  /// @param prefix the words that precede the start command
  private record Start(String label, List<String> prefix, List<Measurements> bySecond) {
    Start(String label, String... prefix) {
      this(label, List.of(prefix), Stream.generate(Measurements::new).limit(SECONDS).toList());
    }
  }

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    Path queries = QueryMix.MIXED.file(zone, bench.home().data());
    Path zoneFile = zone.file(bench.home().data(), SigningMode.UNSIGNED);
    // Start with and without the ahead-of-time cache that `swarmdnsd prepare` records.
    var starts =
        List.of(
            new Start("recorded"), new Start("plain", "env", "SWARMDNS_JAVA_OPTS=-XX:AOTMode=off"));
    for (int round = 0; round < (quick ? 1 : 5); round++) {
      for (Start start : starts) {
        measure(start, zoneFile, queries);
      }
    }
    starts.forEach(WarmupBench::print);
    return 0;
  }

  private void measure(Start start, Path zoneFile, Path queries)
      throws IOException, InterruptedException {
    var ours = BenchServer.OURS;
    Path configuration = bench.configure(ours, zone, zoneFile, CookieMode.IGNORED);
    var command = new ArrayList<>(start.prefix);
    command.addAll(ours.command(bench.home().install(), configuration));
    try (var server =
        BenchServerProcess.start(ours, zone, configuration, bench.port(ours), command, () -> {})) {
      for (var second : start.bySecond) {
        var outcome = bench.home().loadGenerator().saturate(server.port(), queries, 1);
        if (outcome.wrong() > 0) {
          throw new IOException("the server returned " + outcome.wrong() + " incorrect answers");
        }
        second.add(outcome.qps());
      }
    }
  }

  private static void print(Start start) {
    var qps = start.bySecond.stream().map(Measurements::median).toList();
    var last = new Measurements();
    qps.subList(SECONDS - STEADY_SECONDS, SECONDS).forEach(last::add);
    double steady = last.median();
    int after = SECONDS;
    while (after > 0 && qps.get(after - 1) >= WARM * steady) {
      after--;
    }
    System.out.printf(
        "%n%s start, thousands of queries answered in each second:%n  %s%n",
        start.label,
        qps.stream()
            .map(each -> String.format("%.0f", each / 1000))
            .collect(Collectors.joining(" ")));
    System.out.printf(
        "RESULT warmup case=%s steady_qps=%.0f first_second_qps=%.0f steady_after_s=%d%n",
        start.label, steady, qps.getFirst(), after);
  }
}
