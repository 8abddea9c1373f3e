package io.swarmdns.bench;

import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/// For those who look into our server while it answers as fast as one core lets it: what it is
/// asked, and how it gets there.
final class ProfilingWorkload {
  private static final double WARM_UP_SECONDS = 8;

  @Option(names = "--zone", description = "135k or 2100k (default)")
  BenchZone zone = BenchZone.TOP_LEVEL;

  @Option(names = "--mix", description = "of ${COMPLETION-CANDIDATES}; default: mixed")
  QueryMix mix = QueryMix.MIXED;

  /// Writes its configuration.
  Path configure(Bench bench) throws IOException, InterruptedException {
    Path zoneFile = zone.file(bench.home().data(), mix.signing());
    return bench.configure(BenchServer.OURS, zone, zoneFile, mix.cookies());
  }

  /// Lets the server compile what answers take.
  ///
  /// @return what to go on with
  SteadyLoad warmUp(Bench bench, BenchServerProcess server)
      throws IOException, InterruptedException {
    server.pinToFirstCore();
    var queries = mix.file(zone, bench.home().data());
    var load = new SteadyLoad(bench.home().loadGenerator(), server.port(), queries);
    load.saturate(WARM_UP_SECONDS);
    return load;
  }
}
