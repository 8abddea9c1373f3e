package io.swarmdns.bench.query;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.PlacedZones;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.CookieMode;
import io.swarmdns.bench.load.QueryMix;
import io.swarmdns.bench.load.SigningMode;
import io.swarmdns.bench.query.LegitimateQuery.Kind;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.system.pki.TrustStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures the share of legitimate queries that a server on one core answers during a flood. All
/// servers have rate limits (`peers/flood`). All traffic stays on the loopback interface.
@Command(
    name = "flood",
    description =
        "Measures how many legitimate queries are answered during floods,"
            + " compared with NSD and Knot DNS 3.4 or later.",
    footer = {
      "%nThe case relayed-new queries only names that were never queried before. It has",
      "one result each for existing names, wildcards, referrals and missing types.",
      "%nExample:%n  scripts/bench flood --quick"
    })
public final class FloodBench extends ClusterBenchCommand {
  private static final int LEGITIMATE_PER_SECOND = 100;

  /// The rate of each kind of query in [Flood#RELAYED_NEW]. The queries for missing types share one
  /// account, which NSD and SwarmDNS limit to 200 responses per second.
  private static final int EACH_KIND_PER_SECOND = 50;

  private static final int HANDSHAKE_CLIENTS = 64;

  /// Except in [#HANDSHAKES], the flood and the legitimate queries have the same source address.
  enum Flood {
    RANDOM_NAMES(QueryMix.NXDOMAIN),
    /// Signed answers, most of which need NSEC3 proofs.
    NSEC3(QueryMix.SIGNED),
    /// Random names, at a SwarmDNS node that must relay all queries. The other servers hold the
    /// zone. The legitimate names are first queried during the flood, in the warm-up.
    RELAYED(QueryMix.NXDOMAIN),
    /// Like [#RELAYED], but each legitimate name has been queried once before the flood.
    RELAYED_KNOWN(QueryMix.NXDOMAIN),
    /// Like [#RELAYED], but with every kind of legitimate query. No name, wildcard or delegation is
    /// queried twice, even in the warm-up.
    RELAYED_NEW(QueryMix.NXDOMAIN),
    /// A reflection attack that uses many existing names.
    SPOOFED(QueryMix.POSITIVE),
    /// TLS handshakes that the clients abandon after the server's signature.
    HANDSHAKES(QueryMix.POSITIVE);

    private final QueryMix mix;

    Flood(QueryMix mix) {
      this.mix = mix;
    }

    boolean isRelayed() {
      return this == RELAYED || this == RELAYED_KNOWN || this == RELAYED_NEW;
    }

    BenchZone zone() {
      return this == RELAYED_NEW ? BenchZone.WITH_WILDCARDS : BenchZone.HOSTER;
    }

    List<Kind> kinds() {
      return this == RELAYED_NEW ? List.of(Kind.values()) : List.of(Kind.NAME);
    }

    String caseName(Kind kind) {
      return this == RELAYED_NEW ? this + "-" + kind : toString();
    }

    List<LegitimateQuery> measuredQueries(int seconds) {
      return LegitimateQuery.sequence(zone(), kinds(), 0, seconds * eachKindPerSecond());
    }

    List<LegitimateQuery> warmUpQueries(int warmUpSeconds, int measuredSeconds) {
      int first = this == RELAYED_NEW ? measuredSeconds * eachKindPerSecond() : 0;
      return LegitimateQuery.sequence(zone(), kinds(), first, warmUpSeconds * eachKindPerSecond());
    }

    private int eachKindPerSecond() {
      return this == RELAYED_NEW ? EACH_KIND_PER_SECOND : LEGITIMATE_PER_SECOND;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  @Option(names = "--quick", description = "measure for 5 seconds instead of 20")
  boolean quick;

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "CASE",
      description = "cases to run, from ${COMPLETION-CANDIDATES}; default: all")
  List<Flood> floods = List.of(Flood.values());

  @Option(
      names = "--rate",
      description = "flood queries per second, at most 400000; default: ${DEFAULT-VALUE}")
  int rate = 150_000;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      description =
          "duration of the flood before SwarmDNS is measured, for the JIT compiler; default: ${DEFAULT-VALUE}")
  int warmUpSeconds = 20;

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    bench.printVersions(BenchServer.DEFAULTS);
    for (var flood : floods) {
      var outcomes = new EnumMap<BenchServer, LegitimateClient.Outcome>(BenchServer.class);
      for (var server : BenchServer.DEFAULTS) {
        outcomes.put(
            server,
            flood.isRelayed() && server == BenchServer.OURS
                ? measureRelaying(flood)
                : measureServer(server, flood));
      }
      for (var kind : flood.kinds()) {
        var result = new StringBuilder("RESULT flood case=" + flood.caseName(kind));
        outcomes.forEach((server, outcome) ->
            result.append(
                " %s_good_percent=%.1f".formatted(server.label(), outcome.goodPercent(kind))));
        System.out.println(result);
      }
    }
    return 0;
  }

  private LegitimateClient.Outcome measureServer(BenchServer kind, Flood flood) throws Exception {
    var zone = flood.zone();
    var home = bench.freshHome(kind);
    var configuration =
        kind.configure(
            zone,
            zone.file(bench.home().data(), flood.mix.signing()),
            CookieMode.IGNORED,
            bench.home().templates().resolve("flood"),
            home,
            bench.port(kind));
    StreamBench.makeCertificate(home);
    try (var server =
        bench.start(kind, zone, configuration, "env", "SWARMDNS_LISTEN_SEGMENTATION=false")) {
      server.pinToFirstCore();
      var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());
      return flood == Flood.HANDSHAKES
          ? floodHandshakes(address, home.resolve("tls.pem"))
          : floodQueries(address, flood);
    }
  }

  private LegitimateClient.Outcome measureRelaying(Flood flood) throws Exception {
    var zone = flood.zone();
    var limited =
        program().withRateLimits().wrappedIn(List.of("env", "SWARMDNS_LISTEN_SEGMENTATION=false"));
    try (var cluster = BenchCluster.create(limited, homes(bench.freshDirectory("flood"), 2))) {
      var admin = cluster.node(0).admin();
      PlacedZones.spread(admin, 1, 1);
      admin.importZone(zone.origin(), zone.file(bench.home().data(), SigningMode.UNSIGNED));
      var holder = admin.groups().getLast().getNodes(0).getNode();
      var relaying = cluster.node(cluster.node(0).name().equals(holder) ? 1 : 0);
      cluster.awaitIdle();
      relaying.pin("0");
      return floodQueries(relaying.home().dns(), flood);
    }
  }

  private int seconds() {
    return quick ? 5 : 20;
  }

  private int warmUpSeconds(InetSocketAddress server) {
    return server.getPort() == bench.port(BenchServer.NSD)
            || server.getPort() == bench.port(BenchServer.KNOT)
        ? 1
        : warmUpSeconds;
  }

  private LegitimateClient.Outcome measure(LegitimateClient client, Flood flood)
      throws InterruptedException {
    int warmUp = warmUpSeconds(client.server());
    var _ = client.send(flood.warmUpQueries(warmUp, seconds()), warmUp);
    return client.send(flood.measuredQueries(seconds()), seconds());
  }

  private LegitimateClient.Outcome floodQueries(InetSocketAddress server, Flood flood)
      throws Exception {
    var queries = flood.mix.file(flood.zone(), bench.home().data());
    var client = new LegitimateClient(InetAddress.getLoopbackAddress(), server, Optional.empty());
    if (flood == Flood.RELAYED_KNOWN) {
      var _ = client.send(flood.measuredQueries(seconds()), seconds());
    }
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      // The client needs additional time for its last responses.
      var sent =
          threads.submit(() ->
              bench
                  .home()
                  .loadGenerator()
                  .flood(server, queries, 1.1 * (warmUpSeconds(server) + seconds()) + 1, rate));
      var outcome = measure(client, flood);
      System.out.printf(
          "  port %d: %.0f flood queries per second%n",
          server.getPort(), sent.get().sent() / sent.get().seconds());
      return outcome;
    }
  }

  private LegitimateClient.Outcome floodHandshakes(InetSocketAddress server, Path certificate)
      throws Exception {
    var tls = trusting(certificate);
    var engine = tls.createSSLEngine();
    engine.setUseClientMode(true);
    var hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    engine.wrap(ByteBuffer.allocate(0), hello);
    var address = new InetSocketAddress(server.getAddress(), BenchServer.tlsPort(server.getPort()));
    var threads = Executors.newVirtualThreadPerTaskExecutor();
    try {
      for (int i = 0; i < HANDSHAKE_CLIENTS; i++) {
        threads.execute(() -> repeatHello(address, Arrays.copyOf(hello.array(), hello.position())));
      }
      return measure(
          new LegitimateClient(InetAddress.ofLiteral("127.200.0.1"), server, Optional.of(tls)),
          Flood.HANDSHAKES);
    } finally {
      threads.shutdownNow();
    }
  }

  private static void repeatHello(InetSocketAddress server, byte[] hello) {
    while (!Thread.currentThread().isInterrupted()) {
      try (var socket = new Socket()) {
        socket.setSoLinger(true, 0);
        socket.connect(server);
        socket.getOutputStream().write(hello);
        var _ = socket.getInputStream().read();
      } catch (IOException _) {
        // The server has refused the handshake.
      }
    }
  }

  private static SSLContext trusting(Path certificate)
      throws IOException, GeneralSecurityException {
    var store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    store.setCertificateEntry("server", TrustStore.read(certificate).getFirst());
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    var context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }
}
