package io.swarmdns.server.it.steering;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Type;

/// Checks that answers follow the health of real HTTP servers, with and without a quorum.
final class FailoverIT {
  private static final String ALLOW_LOOPBACK = "\nhealth:\n  allow-networks: [127.0.0.0/8]\n";
  private static final int PORT = 18_080;

  /// Without a quorum, each answer may contain a different healthy target.
  private static final int QUERIES = 40;

  private final Map<String, HttpServer> servers = new TreeMap<>();

  @AfterEach
  void stopServers() {
    List.copyOf(servers.keySet()).forEach(this::stop);
  }

  /// Starts HTTP servers in the node's private loopback subnet, and returns their addresses.
  private List<String> startServers(TestNode node, int count) throws IOException {
    for (int i = 0; i < count; i++) {
      var address = node.address().replaceFirst("[0-9]+$", Integer.toString(201 + i));
      var server = HttpServer.create(new InetSocketAddress(address, PORT), 0);
      server.createContext(
          "/health",
          exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
          });
      server.start();
      servers.put(address, server);
    }
    return List.copyOf(servers.keySet());
  }

  private void stop(String address) {
    Objects.requireNonNull(servers.remove(address)).stop(0);
  }

  private static void createPool(TestNode node, List<String> targets) {
    var command = new ArrayList<>(List.of("pool", "create", "eu"));
    targets.forEach(target -> command.addAll(List.of("--target", target)));
    command.addAll(List.of("--check", "http://www.example.org:" + PORT + "/health"));
    command.addAll(List.of("--interval", "1s", "--check-timeout", "1s", "--fall", "1"));
    node.ctl(command.toArray(String[]::new)).mustSucceed();
  }

  private static void awaitServed(
      TestCluster cluster, TestNode node, String owner, Collection<String> expected)
      throws Exception {
    cluster.await(
        node.name() + " serves " + expected + " at " + owner,
        () -> {
          var served = new ArrayList<String>();
          for (int i = 0; i < QUERIES; i++) {
            served.addAll(node.query(owner, Type.A).orElse(List.of("no answer")));
          }
          return Set.copyOf(served).equals(Set.copyOf(expected));
        });
  }

  /// The new checks fail too rarely to have a result, so only the former states can decide.
  @Test
  void editingOrAddingACheckChangesNoAnswer() throws Exception {
    try (var cluster = new TestCluster().withFastFailover().inProcess()) {
      cluster.configure(ALLOW_LOOPBACK);
      var node = cluster.add("n1");
      var targets = startServers(node, 2);
      stop(targets.getFirst());
      Files.createDirectory(node.data().resolveSibling("zones"));
      node.start();
      cluster.await("n1 is ready", node::isReady);
      createPool(node, targets);
      node.ctl("zone", "create", "example.org", "--ns", "ns1.example.net.").mustSucceed();
      node.ctl("record", "set", "example.org", "www", "POOL", "eu").mustSucceed();
      var live = List.copyOf(servers.keySet());
      node.ctl("pool", "create", "unchecked", "--target", live.getFirst()).mustSucceed();
      node.ctl("pool", "create", "spare", "--target", "192.0.2.1").mustSucceed();
      node.ctl("steering", "create", "shop", "--default", "unchecked,spare").mustSucceed();
      node.ctl("record", "set", "example.org", "shop", "STEER", "shop").mustSucceed();
      awaitOneTargetDown(cluster, node);
      awaitServed(cluster, node, "www.example.org.", live);

      var url = "http://:" + PORT + "/missing";
      for (var pool : List.of("eu", "unchecked")) {
        long before = planUpdates(node);
        node.ctl("pool", "set", pool, "--check", url + pool, "--interval", "60m", "--fall", "100")
            .mustSucceed();
        cluster.await("the zone has the new check", () -> planUpdates(node) > before);
      }
      awaitOneTargetDown(cluster, node);
      awaitServed(cluster, node, "www.example.org.", live);
      awaitServed(cluster, node, "shop.example.org.", live);
    }
  }

  private static void awaitOneTargetDown(TestCluster cluster, TestNode node) throws Exception {
    cluster.await(
        "one target is down", () -> node.metric("swarmdns_pool_targets{state=\"down\"}") == 1);
  }

  private static long planUpdates(TestNode node) {
    var history = node.ctl("zone", "history", "example.org").mustSucceed();
    return history.lines().filter(line -> line.contains("steering")).count();
  }

  @Test
  void aStandaloneNodeChecksPoolsAndLuaRecords() throws Exception {
    try (var cluster = new TestCluster().withFastFailover().inProcess()) {
      cluster.configure(ALLOW_LOOPBACK);
      var node = cluster.add("n1");
      var targets = startServers(node, 2);
      Files.createDirectory(node.data().resolveSibling("zones"));
      node.start();
      cluster.await("n1 is ready", node::isReady);
      createPool(node, targets);
      cluster.await(
          "the unused pool is checked",
          () -> node.metric("swarmdns_pool_targets{state=\"up\"}") == 2);

      node.ctl("zone", "create", "example.org", "--ns", "ns1.example.net.").mustSucceed();
      node.ctl("record", "set", "example.org", "www", "POOL", "eu").mustSucceed();
      stop(targets.getFirst());
      awaitServed(cluster, node, "www.example.org.", servers.keySet());

      var script = "A \"ifportup(%d, {'%s'})\"".formatted(PORT, targets.getLast());
      node.ctl("record", "set", "example.org", "lua", "LUA", script).mustSucceed();
      cluster.await(
          "the LUA record's target is checked",
          () -> node.metric("swarmdns_pool_targets{state=\"up\"}") == 2);

      node.ctl("zone", "delete", "example.org", "--yes").mustSucceed();
      node.ctl("pool", "delete", "eu").mustSucceed();
      cluster.await(
          "all checks have ended",
          () -> Files.readString(node.data().resolve("target-health")).isEmpty());
    }
  }

  @Test
  @Tag("long")
  void answersFailOverWithAndWithoutAQuorum() throws Exception {
    try (var cluster = new TestCluster(name -> "region-" + name).withFastFailover().inProcess()) {
      cluster.configure(ALLOW_LOOPBACK);
      var first = cluster.found("n1");
      var nodes = List.of(first, cluster.join(first, "n2"), cluster.join(first, "n3"));
      cluster.awaitStable();
      var targets = startServers(first, 4);
      createPool(first, targets);
      first.ctl("zone", "create", "example.org", "--ns", "ns1.example.net.").mustSucceed();
      first.ctl("record", "set", "example.org", "www", "POOL", "eu", "--ttl", "30").mustSucceed();
      first.ctl("zone", "sign", "example.org").mustSucceed();
      for (var node : nodes) {
        awaitServed(cluster, node, "www.example.org.", targets);
      }
      cluster.await(
          "all regions report",
          () -> {
            var shown = first.ctl("pool", "show", "eu").text();
            return nodes.stream().allMatch(node -> shown.contains("region-" + node.name()));
          });

      stop(targets.get(0));
      for (var node : nodes) {
        cluster.await(
            node.name() + " serves the committed healthy set in one answer",
            () ->
                node.query("www.example.org.", Type.A)
                    .map(Set::copyOf)
                    .filter(servers.keySet()::equals)
                    .isPresent());
      }
      var history = first.ctl("zone", "history", "example.org").mustSucceed();
      assertTrue(history.contains("health eu"), history);

      nodes.get(1).stop();
      nodes.get(2).stop();
      stop(targets.get(1));
      awaitServed(cluster, first, "www.example.org.", servers.keySet());

      first.stop();
      var saved = Files.readAllLines(first.data().resolve("target-health"));
      assertEquals(4, saved.size(), saved.toString());
      first.start();
      awaitServed(cluster, first, "www.example.org.", servers.keySet());

      stopServers();
      cluster.await(
          "the status warns about the pool",
          () -> first.ctl("status").text().contains("all targets are down in pool eu"));
      awaitServed(cluster, first, "www.example.org.", targets);
    }
  }
}
