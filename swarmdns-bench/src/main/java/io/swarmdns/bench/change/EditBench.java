package io.swarmdns.bench.change;

import io.swarmdns.bench.BackgroundWork;
import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.CookieMode;
import io.swarmdns.bench.load.QueryMix;
import io.swarmdns.bench.load.SigningMode;
import io.swarmdns.bench.load.SteadyLoad;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.bench.servers.BenchServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures single-record edits and a reload of many zones on a node that spends 60 % of its core
/// on queries. Reports how soon edits become visible and how they affect query latency.
@Command(
    name = "edit",
    description =
        "Measures changes to a large zone, and a reload of"
            + " many small zones, under query load.",
    footer = "%nExample:%n  scripts/bench edit --quick --zone 135k")
public final class EditBench extends BenchCommand {
  private static final double WARM_UP_SECONDS = 8;
  private static final int RELOADED_ZONES = 1000;

  /// The duration of the query load in a reload round. The reload must finish within this time.
  private static final double RELOAD_SECONDS = 6;

  private static final long RELOAD_DELAY_MILLIS = 500;
  private static final double FOLD_POLL_SECONDS = 2;

  @Option(
      names = "--quick",
      description = "run 3 rounds of 4 seconds instead of 5 rounds of 25 seconds")
  boolean quick;

  @Option(
      names = "--rounds",
      description = "number of measurement rounds; default: 5, or 3 with --quick")
  int rounds;

  @Option(names = "--zone", description = "test zone, such as 135k or 2100k; default: 2100k")
  BenchZone zone = BenchZone.TOP_LEVEL;

  @Option(names = "--edits", description = "changes per second; default: ${DEFAULT-VALUE}")
  int editsPerSecond = 1000;

  @Option(
      names = "--load",
      description = "fraction of the server's core to load with queries; default: ${DEFAULT-VALUE}")
  double loadShare = 0.6;

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    rounds = rounds > 0 ? rounds : quick ? 3 : 5;
    Path queries = QueryMix.MIXED.file(zone, bench.home().data());
    Path home = bench.freshHome(BenchServer.OURS);
    var small = new SmallZones(Files.createDirectories(home.resolve("zones")), RELOADED_ZONES);
    small.write(1);
    try (var server = start(home, small.directory())) {
      server.pinToFirstCore();
      var load = new SteadyLoad(bench.home().loadGenerator(), server.port(), queries);
      warmUp(load, server);
      var figures = new EditBenchResults();
      var rates = new Measurements();
      for (int round = 0; round < rounds; round++) {
        double rate = rate(load, server, rates);
        measureEdits(server, load, rate, figures);
      }
      measureFold(server, load, rate(load, server, rates), figures);
      for (int generation = 2; generation < 2 + rounds; generation++) {
        small.write(generation);
        measureReload(server, load, rate(load, server, rates), figures);
        small.requireServed(server.port(), generation);
      }
      figures.print(zone.name(), rates.median(), editsPerSecond, RELOADED_ZONES);
      return figures.passed() ? 0 : 1;
    }
  }

  private BenchServerProcess start(Path home, Path directory)
      throws IOException, InterruptedException {
    Path original = zone.file(bench.home().data(), SigningMode.UNSIGNED);
    Path zoneFile = directory.resolve(original.getFileName());
    Files.copy(original, zoneFile);
    int port = bench.port(BenchServer.OURS);
    Path templates = bench.home().templates();
    Path configuration =
        BenchServer.OURS.configure(zone, zoneFile, CookieMode.IGNORED, templates, home, port);
    var command = EditServer.command(configuration, port, zone);
    return BenchServerProcess.start(BenchServer.OURS, zone, configuration, port, command, () -> {});
  }

  /// Warms up the query path for unedited and edited zones. A regular node gets a head start from
  /// the cache that `swarmdnsd prepare` records, but [EditServer] runs without that cache.
  private void warmUp(SteadyLoad load, BenchServerProcess server)
      throws IOException, InterruptedException {
    load.saturate(WARM_UP_SECONDS);
    load.during(
        load.rateAt(loadShare, server.pid()),
        WARM_UP_SECONDS,
        () -> server.sendCommand("edit " + editsPerSecond + " " + WARM_UP_SECONDS / 2));
  }

  /// Determines the query rate that currently produces the target CPU load. This is repeated for
  /// each round, because the speed of a virtual machine changes from minute to minute.
  private double rate(SteadyLoad load, BenchServerProcess server, Measurements rates)
      throws IOException, InterruptedException {
    double rate = load.rateAt(loadShare, server.pid());
    rates.add(rate);
    System.out.printf("sending %.0f queries per second%n", rate);
    return rate;
  }

  private void measureEdits(
      BenchServerProcess server, SteadyLoad load, double rate, EditBenchResults figures)
      throws IOException, InterruptedException {
    double seconds = quick ? 4 : 25;
    figures.addBaseline(load.during(rate, seconds, () -> ""));
    figures.addEditRound(
        load.during(
            rate, seconds, () -> server.sendCommand("edit " + editsPerSecond + " " + seconds)));
  }

  /// Measures queries while the zone is compacted. The duration of compaction is not known in
  /// advance, so the load runs in short intervals until compaction has finished.
  private static void measureFold(
      BenchServerProcess server, SteadyLoad load, double rate, EditBenchResults figures)
      throws IOException, InterruptedException {
    var folding = BackgroundWork.start(() -> server.sendCommand("fold"));
    while (!folding.future().isDone()) {
      figures.addFoldQueries(load.during(rate, FOLD_POLL_SECONDS, () -> "").queries());
    }
    figures.addFoldResult(folding.await());
  }

  private static void measureReload(
      BenchServerProcess server, SteadyLoad load, double rate, EditBenchResults figures)
      throws IOException, InterruptedException {
    figures.addReloadRound(
        load.during(
            rate,
            RELOAD_SECONDS,
            () -> {
              TimeUnit.MILLISECONDS.sleep(RELOAD_DELAY_MILLIS);
              return server.sendCommand("reload");
            }));
  }
}
