package io.swarmdns.bench.transfer;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.QueryMix;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.bench.servers.BenchServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures the duration of zone transfers and their effect on query latency. All measured servers
/// run on the first core, and are secondary servers of one common primary server.
@Command(
    name = "transfer",
    description = {
      "Measures an outgoing AXFR, an outgoing IXFR of 1,000 changes and an incoming AXFR,",
      "and their effect on query latency, compared with NSD and Knot DNS."
    },
    footer = "%nExample:%n  scripts/bench transfer --quick --case axfr-out")
public final class TransferBench extends BenchCommand {
  /// The offset of the primary server's port from the benchmark's first port. The lower offsets
  /// belong to the measured servers.
  private static final int PRIMARY_OFFSET = 6;

  @Option(names = "--quick", description = "run 2 rounds instead of 7")
  boolean quick;

  @Option(
      names = "--rounds",
      description = "number of measurement rounds; default: 7, or 2 with --quick")
  int rounds;

  @Option(names = "--zone", description = "test zone, one of 135k, 2100k, 10000k; default: 2100k")
  BenchZone zone = BenchZone.TOP_LEVEL;

  @Option(
      names = "--case",
      paramLabel = "CASE",
      description =
          "transfer to measure, one of ${COMPLETION-CANDIDATES}; repeatable; default: all")
  List<TransferCase> cases = List.of(TransferCase.values());

  @Option(
      names = "--load",
      description =
          "fraction of each server's core to load with queries; default: ${DEFAULT-VALUE}")
  double loadShare = 0.6;

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    rounds = rounds > 0 ? rounds : quick ? 2 : 7;
    Path queries = QueryMix.MIXED.file(zone, bench.home().data());
    var processes = new ArrayList<BenchServerProcess>();
    try (var primary = KnotPrimary.start(bench, zone, bench.firstPort + PRIMARY_OFFSET)) {
      var secondaries = new BenchSecondaries(bench, zone, primary.port());
      for (var kind : BenchServer.DEFAULTS) {
        processes.add(secondaries.start(kind));
      }
      var servers = new ArrayList<TransferBenchTarget>();
      for (var process : processes) {
        servers.add(
            TransferBenchTarget.of(
                process, zone, bench.home().loadGenerator(), queries, loadShare));
      }
      boolean allRight = true;
      for (var transfer : cases) {
        allRight &= measure(transfer, primary, servers);
      }
      return allRight ? 0 : 1;
    } finally {
      processes.forEach(BenchServerProcess::close);
    }
  }

  private boolean measure(
      TransferCase transfer, KnotPrimary primary, List<TransferBenchTarget> servers)
      throws IOException, InterruptedException {
    System.out.println(transfer + ":");
    var clients = servers.stream().map(TransferBenchTarget::client).toList();
    var figures = new TransferBenchResults();
    for (int round = 0; round < rounds; round++) {
      transfer.prepare(primary, clients);
      for (var server : servers) {
        if (round == 0) {
          server.warmUp(transfer, primary.serial());
        }
        figures.addIdle(server.kind(), server.measureIdle(transfer, primary.serial()));
      }
      transfer.prepare(primary, clients);
      for (var server : servers) {
        var baseline = server.measureBaseline();
        var seconds = new Measurements();
        var busy = server.measureUnderLoad(transfer, primary.serial(), seconds);
        figures.addUnderLoad(server.kind(), baseline, busy, seconds);
      }
    }
    figures.print(transfer.toString(), zone);
    return figures.passed();
  }
}
