package io.swarmdns.bench.query;

import io.swarmdns.bench.Bench;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.QueryMix;
import io.swarmdns.bench.load.SteadyLoad;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.bench.servers.BenchServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/// The options and the warm-up shared by the commands that profile SwarmDNS at its maximum
/// throughput on one core.
final class ProfilingWorkload {
  private static final double WARM_UP_SECONDS = 8;

  @Option(names = "--zone", description = "test zone, such as 135k or 2100k; default: 2100k")
  BenchZone zone = BenchZone.TOP_LEVEL;

  @Option(
      names = "--mix",
      description = "query mix, one of ${COMPLETION-CANDIDATES}; default: mixed")
  QueryMix mix = QueryMix.MIXED;

  /// Writes the server's configuration.
  Path configure(Bench bench) throws IOException, InterruptedException {
    Path zoneFile = zone.file(bench.home().data(), mix.signing());
    return bench.configure(BenchServer.OURS, zone, zoneFile, mix.cookies());
  }

  /// Pins the server to one core and sends queries until the query path is JIT-compiled.
  ///
  /// @return the query load to use for the measurement
  SteadyLoad warmUp(Bench bench, BenchServerProcess server)
      throws IOException, InterruptedException {
    server.pinToFirstCore();
    var queries = mix.file(zone, bench.home().data());
    var load = new SteadyLoad(bench.home().loadGenerator(), server.port(), queries);
    load.saturate(WARM_UP_SECONDS);
    return load;
  }
}
