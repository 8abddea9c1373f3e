package io.swarmdns.bench.faults;

import io.grpc.StatusException;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.NetworkNamespaces;
import io.swarmdns.bench.cluster.NodeLauncher;
import io.swarmdns.bench.cluster.PlacedZones;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.proto.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/// Checks that nodes keep announcing an anycast address, and answer correctly, when no node is
/// ready.
public record AnycastRun(
    NetworkNamespaces network,
    AnycastRouters routers,
    BenchNodeConfig.Ports ports,
    Path directory) {
  private static final int NODES = 3;
  private static final int GROUPS = 2;
  private static final int ZONES = 8;

  /// Longer than the time after which a node stops waiting for a leader.
  private static final Duration OBSERVATION = Duration.ofSeconds(15);

  /// @throws IOException if a check fails
  public void run(NodeLauncher program) throws IOException, InterruptedException, StatusException {
    var homes =
        IntStream.rangeClosed(1, NODES)
            .mapToObj(node ->
                BenchNodeConfig.of(
                    "n" + node, network.address(node), ports, directory.resolve("n" + node)))
            .toList();
    var launcher =
        program.wrappedIn(
            List.of(
                "env",
                "SWARMDNS_METRICS_ENABLED=true",
                "SWARMDNS_LISTEN_ADDRESSES=0.0.0.0:" + ports.dns()));
    try (var cluster = network.createCluster(launcher, homes)) {
      var zones = PlacedZones.create(cluster, GROUPS, NODES, ZONES, directory);
      awaitAnnouncers(NODES);
      isolateInOneGroup(1);
      isolateInOneGroup(2);
      for (var origin : zones.origins()) {
        cluster.edit(RecordEdits.address(origin, "new", 1, Wait.COMMITTED));
      }
      Await.until(
          "n1 and n2 are behind",
          BenchCluster.TIMEOUT,
          () -> !cluster.node(0).isReady() && !cluster.node(1).isReady());
      observe("two-lag", NODES, zones, "new", "10.0.0.1");

      cluster.node(2).kill();
      awaitAnnouncers(2);
      observe("all-lag", 2, zones, "new", "10.0.0.1");

      restartOnly(cluster, 2);
      observe("all-lag-after-restart", 2, zones, "new", "10.0.0.1");

      restartOnly(cluster, 1);
      observe("restart-without-quorum", 1, zones, "www", "192.0.2.2");
    }
  }

  /// Cuts a node off from the log of the placement group that has the node's number.
  private void isolateInOneGroup(int node) throws IOException, InterruptedException {
    int port = ports.control() + 2 + node;
    network.addRule(node, "requests", "tcp dport " + port);
    network.addRule(node, "responses", "tcp sport " + port);
  }

  private void restartOnly(BenchCluster cluster, int count)
      throws IOException, InterruptedException {
    for (var node : cluster.nodes()) {
      node.kill();
    }
    awaitAnnouncers(0);
    for (var node : cluster.nodes().subList(0, count)) {
      node.start();
    }
    awaitAnnouncers(count);
  }

  private boolean areAnnouncing(int count) throws IOException, InterruptedException {
    return routers.announcers().equals(List.of("n1", "n2", "n3").subList(0, count));
  }

  private void awaitAnnouncers(int count) throws IOException, InterruptedException {
    Await.until(
        count + " nodes announce the address", BenchCluster.TIMEOUT, () -> areAnnouncing(count));
  }

  /// Requires the first `count` nodes to keep their routes, and to answer both directly and through
  /// the router.
  private void observe(String name, int count, PlacedZones zones, String label, String address)
      throws IOException, InterruptedException {
    int queries = 0;
    for (long start = System.nanoTime();
        System.nanoTime() - start < OBSERVATION.toNanos();
        queries++) {
      int node = queries / ZONES % (count + 1);
      var owner = label + "." + zones.origins().get(queries % ZONES);
      var answer = routers.query(node == 0 ? AnycastRouters.UPSTREAM : node, ports.dns(), owner);
      if (!answer.equals(address) || !areAnnouncing(count)) {
        throw new IOException(
            "%s: the routes come from %s, and %s has the answer '%s'"
                .formatted(name, routers.announcers(), owner, answer));
      }
    }
    System.out.printf(
        "RESULT anycast case=%s routes=%d correct_answers=%d%n", name, count, queries);
  }
}
