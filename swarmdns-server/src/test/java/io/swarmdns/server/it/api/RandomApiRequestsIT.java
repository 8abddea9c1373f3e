package io.swarmdns.server.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swarmdns.admin.PowerDns;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Sends the same random requests to a node and to PowerDNS, and compares the status codes, the
/// bodies, the resulting zones and the DNS answers. The properties `api.requests` and `api.seed`
/// select the run. Error texts and the order of lists are compared only with PowerDNS 5.
final class RandomApiRequestsIT {
  private static final int REQUESTS = Integer.getInteger("api.requests", 100);
  private static final long SEED = Long.getLong("api.seed", 1);
  private static final int QUERIES_PER_CHANGE = 4;

  private final Map<String, Integer> outcomes = new TreeMap<>();
  private final List<String> unexpected = new ArrayList<>();

  private record Servers(ComparedApiServer theirs, ComparedApiServer ours) {}

  /// One thing that is compared on both servers.
  @FunctionalInterface
  private interface Probe {
    String on(ComparedApiServer server) throws IOException, InterruptedException;
  }

  @Test
  @Timeout(3_600)
  void bothServersBehaveAlike(@TempDir Path home, TestReporter reporter) throws Exception {
    assumeTrue(PowerDns.missing().isEmpty(), () -> PowerDns.missing().orElseThrow());
    int port = FreePort.choose();
    var file =
        Files.writeString(
            home.resolve("zone"),
            "@ 60 SOA ns.example.net. kim 1 1 2 3000 4\n@ 60 NS ns.example.net.\n");
    var kind =
        new PowerDns(
            home, "api=yes\napi-key=k\nwebserver-port=%d\ndname-processing=yes\n".formatted(port));
    try (var peer =
            RunningServer.start(
                kind, home, FreePort.choose(), List.of(new TestZoneFile("first.test.", file)));
        var silent = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        var cluster = new TestCluster().inProcess()) {
      cluster.configure(
          "api: {enabled: true, addresses: [ADDRESS], requests-per-second: 100000}\n");
      var node = cluster.found("n1");
      cluster.await("the node accepts HTTP requests", () -> node.logTail().contains(":8081"));
      var theirs = new ApiClient("http://127.0.0.1:" + port, "k");
      theirs.expect(204, "DELETE zones/first.test.");
      boolean isVersion5 =
          !theirs.expect(200, "GET /api/v1/servers/localhost").contains("'version': '4.");
      var servers =
          new Servers(
              new ComparedApiServer(theirs, peer.address(), isVersion5),
              new ComparedApiServer(
                  ApiClient.of(cluster, node, "all", "--level", "owner"), node.dns(), isVersion5));
      var requests = new RandomApiRequests(SEED, "127.0.0.1:" + silent.getLocalPort(), isVersion5);

      for (int i = 0; i < REQUESTS; i++) {
        step(servers, requests);
      }

      reporter.publishEntry("outcomes", outcomes.toString());

      assertEquals("", String.join("\n", unexpected), "seed " + SEED);
      assertTrue(outcomes.getOrDefault("204", 0) > REQUESTS / 5, outcomes.toString());
      assertFalse(Files.readString(node.log()).contains(" ERROR "), cluster::logs);
    }
  }

  /// Sends one request. After a difference, deletes the zone so that both servers agree again.
  private void step(Servers servers, RandomApiRequests requests) throws Exception {
    var line = requests.next();
    var zone = requests.zone();
    boolean isEqual = compare(servers, line, server -> server.send(line, zone));
    if (line.startsWith("GET")) {
      return;
    }
    if (isEqual && isZoneEqual(servers, requests, line)) {
      return;
    }
    for (var server : List.of(servers.theirs, servers.ours)) {
      var _ = server.api().send("DELETE zones/" + zone);
    }
    var creation = ApiClient.create(zone);
    var _ = compare(servers, creation, server -> server.send(creation, zone));
  }

  private boolean isZoneEqual(Servers servers, RandomApiRequests requests, String change)
      throws Exception {
    var zone = requests.zone();
    for (var part : List.of("", "/cryptokeys")) {
      var line = "GET zones/" + zone + part;
      if (!compare(servers, line + " after " + change, server -> server.send(line, zone))) {
        return false;
      }
    }
    for (int i = 0; i < QUERIES_PER_CHANGE; i++) {
      var name = requests.pick(RandomApiRequests.LABELS).replace("*", "any") + zone;
      var type = i == 0 ? "A" : requests.pick(RandomApiRequests.TYPES);
      if (!compare(
          servers,
          "query %s %s after %s".formatted(name, type, change),
          server -> server.query(name, type))) {
        return false;
      }
    }
    return true;
  }

  private boolean compare(Servers servers, String what, Probe probe) throws Exception {
    var theirs = probe.on(servers.theirs);
    var ours = probe.on(servers.ours);
    boolean isSameError = theirs.startsWith("4") && theirs.regionMatches(0, ours, 0, 3);
    if (theirs.equals(ours) || (isSameError && !servers.theirs.isVersion5())) {
      outcomes.merge(
          what.contains(" after ") ? what.split(" ", 2)[0] : ours.split(" ", 2)[0],
          1,
          Integer::sum);
      return true;
    }
    KnownApiDifference.of(what, theirs, ours)
        .ifPresentOrElse(
            known -> outcomes.merge(known.name(), 1, Integer::sum),
            () ->
                unexpected.add("%s\n  PowerDNS: %s\n  SwarmDNS: %s".formatted(what, theirs, ours)));
    return false;
  }
}
