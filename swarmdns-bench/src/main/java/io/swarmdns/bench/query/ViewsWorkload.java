package io.swarmdns.bench.query;

import io.grpc.StatusException;
import io.swarmdns.bench.Bench;
import io.swarmdns.bench.cluster.BenchAdminClient;
import io.swarmdns.bench.cluster.BenchQuery;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.bench.servers.BenchServerProcess;
import io.swarmdns.proto.PutViewRequest;
import io.swarmdns.proto.View;
import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/// Configures 10 views with 1,000 networks each. The load generator matches only the last view.
final class ViewsWorkload {
  private static final int VIEWS = 10;
  private static final int NETWORKS_PER_VIEW = 1_000;
  private static final String PROBE_ZONE = "view.test.";
  private static final int ANCOUNT_LOW_AT = 7;

  private ViewsWorkload() {}

  /// Returns a view's networks. They alternate between the views, so that no two can be merged, and
  /// they surround the load generator's address, so that finding it takes a full search.
  private static List<String> networks(int view) {
    return IntStream.range(0, NETWORKS_PER_VIEW)
        .map(index -> index * VIEWS + (VIEWS - 1 - view))
        .mapToObj(number -> "127.%d.%d.0/25".formatted(number >> 8, number & 255))
        .toList();
  }

  /// Starts BIND with the test zone in the last view.
  static BenchServerProcess startBind(Bench bench, BenchZone zone, Path configuration)
      throws IOException, InterruptedException {
    Path zones = configuration.resolveSibling("zones.conf");
    var text = new StringBuilder();
    for (int view = 0; view < VIEWS; view++) {
      String clients = String.join("; ", networks(view));
      String content = view == VIEWS - 1 ? Files.readString(zones) : "";
      text.append("view v%d { match-clients { %s; };\n%s};\n".formatted(view, clients, content));
    }
    Files.writeString(zones, text);
    return bench.start(BenchServer.BIND, zone, configuration);
  }

  /// Starts a second SwarmDNS server, whose views inherit the test zone.
  static BenchServerProcess startOurs(Bench bench, BenchZone zone, Path zoneFile)
      throws IOException, InterruptedException {
    Path configuration = bench.configureSecond(zone, zoneFile);
    Path home = configuration.resolveSibling("");
    var server = bench.startSecond(zone, configuration);
    try (var admin = new BenchAdminClient(home.resolve("data/admin.sock"))) {
      createViews(admin, home);
      requireLastView(server.port());
      return server;
    } catch (IOException | StatusException | RuntimeException e) {
      server.close();
      throw new IOException("cannot create the views: " + e.getMessage(), e);
    }
  }

  private static void createViews(BenchAdminClient admin, Path home)
      throws IOException, InterruptedException, StatusException {
    admin.awaitStart();
    for (int number = 0; number < VIEWS; number++) {
      var view = View.newBuilder().setName("v" + number);
      networks(number).forEach(network -> view.addClientsBuilder().setNetwork(network));
      admin.callWhenSupported(it -> it.putView(PutViewRequest.newBuilder().setView(view).build()));
    }
    Path probe = home.resolve("probe");
    Files.writeString(
        probe, "@ 60 SOA ns.example. h.example. 1 60 60 600 60\n@ 60 NS ns.example.\n");
    admin.importZone(PROBE_ZONE + ".v" + (VIEWS - 1), probe);
  }

  /// Queries a zone that only the last view has, because the default view has the test zone too.
  private static void requireLastView(int port) throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    try (var client = new UdpClient(address, Duration.ofSeconds(1), 5)) {
      if (client.query(BenchQuery.soa(PROBE_ZONE)).filter(it -> it[ANCOUNT_LOW_AT] > 0).isEmpty()) {
        throw new IOException("the server does not select the last view for " + address);
      }
    }
  }
}
