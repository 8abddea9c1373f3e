package io.swarmdns.bench.transfer;

import io.grpc.StatusException;
import io.swarmdns.bench.Bench;
import io.swarmdns.bench.cluster.BenchAdminClient;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.CookieMode;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.bench.servers.BenchServerProcess;
import io.swarmdns.proto.Grant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Starts secondary servers that transfer the test zone from one primary server, and that allow
/// zone transfers to local clients.
///
/// @param port the primary server's port
record BenchSecondaries(Bench bench, BenchZone zone, int port) {
  private static final String LOOPBACK = "127.0.0.1";

  /// The same heap limit as for cluster nodes that share one machine.
  private static final String JAVA_OPTIONS = "SWARMDNS_JAVA_OPTS=-Xmx256m";

  /// The Knot DNS configuration. `%1$s` is replaced by the section that declares the zone.
  private static final String KNOT =
      """
      remote:
        - id: primary
          address: %2$s@%3$d
      acl:
        - id: here
          address: %2$s
          action: [transfer, notify]
      %1$s\
          master: primary
          acl: here
          journal-content: changes
      """;

  private static final String NSD =
      """
      %1$s\
        request-xfr: %2$s@%3$d NOKEY
        allow-notify: %2$s NOKEY
        provide-xfr: %2$s NOKEY
        store-ixfr: yes
      """;

  /// Starts a secondary server and waits until it serves the zone.
  BenchServerProcess start(BenchServer kind) throws IOException, InterruptedException {
    Path home = bench.freshHome(kind);
    Path file = Files.createDirectories(home.resolve("zones")).resolve(zone.origin() + "zone");
    Path configuration =
        kind.configure(
            zone, file, CookieMode.IGNORED, bench.home().templates(), home, bench.port(kind));
    var server =
        kind == BenchServer.OURS
            ? bench.start(kind, zone, configuration, () -> configureOurs(home), "env", JAVA_OPTIONS)
            : bench.start(kind, zone, configurePeer(kind, configuration));
    server.pinToFirstCore();
    return server;
  }

  private void configureOurs(Path home) throws IOException, InterruptedException {
    try (var admin = new BenchAdminClient(home.resolve("data/admin.sock"))) {
      admin.awaitStart();
      admin.grant(Grant.Verb.TRANSFER, LOOPBACK);
      admin.follow(zone.origin(), LOOPBACK + ":" + port);
    } catch (StatusException e) {
      throw new IOException(e);
    }
  }

  private Path configurePeer(BenchServer kind, Path configuration) throws IOException {
    Path zones = configuration.resolveSibling("zones.conf");
    String named = Files.readString(zones);
    Files.writeString(
        zones, (kind == BenchServer.KNOT ? KNOT : NSD).formatted(named, LOOPBACK, port));
    return configuration;
  }
}
