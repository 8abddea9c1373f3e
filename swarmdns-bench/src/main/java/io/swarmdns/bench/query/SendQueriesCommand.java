package io.swarmdns.bench.query;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.QueryMix;
import io.swarmdns.bench.servers.BenchServer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Sends one query mix to a server that is already running.
@Command(
    name = "ask",
    description =
        "Sends queries from the second core to a server started with `scripts/bench serve`.",
    footer = "%nExample:%n  scripts/bench ask mixed 2100k --rate 100000 --seconds 10")
public final class SendQueriesCommand extends BenchCommand {
  @Parameters(
      index = "0",
      paramLabel = "MIX",
      description =
          "query mix, one of ${COMPLETION-CANDIDATES}; the signed mixes require a signed zone")
  QueryMix mix = QueryMix.MIXED;

  @Parameters(index = "1", paramLabel = "ZONE", description = "test zone, such as 135k or 2100k")
  @SuppressWarnings("NullAway.Init") // set by picocli
  BenchZone zone;

  @Option(names = "--seconds", description = "duration in seconds; default: ${DEFAULT-VALUE}")
  double seconds = 5;

  @Option(
      names = "--rate",
      description = "queries per second; default: as fast as the server answers")
  double rate;

  @Option(
      names = "--server",
      description = "server to query, one of ${COMPLETION-CANDIDATES}; default: ours")
  BenchServer kind = BenchServer.OURS;

  @Override
  public Integer call() throws Exception {
    var queries = mix.file(zone, bench.home().data());
    var outcome = bench.home().loadGenerator().run(bench.port(kind), queries, seconds, rate);
    System.out.printf(
        "%.0f queries per second, latency p50 %.0f us, p99 %.0f us, p99.9"
            + " %.0f us; %d sent, %d answered, %d lost, %d incorrect%n",
        outcome.qps(),
        outcome.p50(),
        outcome.p99(),
        outcome.p999(),
        outcome.sent(),
        outcome.answered(),
        outcome.lost(),
        outcome.wrong());
    return outcome.wrong() == 0 && outcome.answered() > 0 ? 0 : 1;
  }
}
