package io.swarmdns.bench.query;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.CookieMode;
import io.swarmdns.bench.load.SigningMode;
import io.swarmdns.bench.servers.BenchServer;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Runs one server with the benchmark configuration, so that it can be examined with other tools.
@Command(
    name = "serve",
    description = "Runs one server with a test zone on the first core, until interrupted.",
    footer = "%nExample:%n  scripts/bench serve 2100k --signing nsec3")
public final class ServeCommand extends BenchCommand {
  @Parameters(index = "0", paramLabel = "ZONE", description = "test zone, such as 135k or 2100k")
  @SuppressWarnings("NullAway.Init") // set by picocli
  BenchZone zone;

  @Option(
      names = "--signing",
      description = "how the zone is signed, one of ${COMPLETION-CANDIDATES}; default: unsigned")
  SigningMode signing = SigningMode.UNSIGNED;

  @Option(
      names = "--server",
      description = "server to run, one of ${COMPLETION-CANDIDATES}; default: ours")
  BenchServer kind = BenchServer.OURS;

  @Override
  public Integer call() throws Exception {
    var data = bench.home().data();
    var zoneFile = zone.file(data, signing);
    try (var server =
        bench.start(kind, zone, bench.configure(kind, zone, zoneFile, CookieMode.ANSWERED))) {
      server.pinToFirstCore();
      System.out.printf(
          "%s is serving %s on 127.0.0.1 port %d (process %d)%n",
          kind.version(bench.home().install()), zone.origin(), server.port(), server.pid());
      System.out.println("send queries with: scripts/bench ask mixed " + zone.name());
      System.out.println("press Ctrl-C to stop the server");
      Runtime.getRuntime().addShutdownHook(new Thread(server::close));
      new CountDownLatch(1).await();
    }
    return 0;
  }
}
