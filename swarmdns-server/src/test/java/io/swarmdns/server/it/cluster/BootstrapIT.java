package io.swarmdns.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Bootstraps a cluster of three processes using only `swarmdnsd run`, without `init` or `join`.
class BootstrapIT {
  private static final String SECRET = "the secret of this test's three nodes";

  @Test
  void nodesFoundOneClusterAndTheFounderRejoinsItAfterLosingItsDisk() throws Exception {
    try (var cluster = new TestCluster()) {
      var n1 = cluster.add("n1");
      var n2 = cluster.add("n2");
      var n3 = cluster.add("n3");
      var all = List.of(n1, n2, n3);
      var peers =
          all.stream()
              .map(node -> node.name() + "=" + node.address())
              .collect(Collectors.joining(","));
      var environment =
          Map.of(
              "SWARMDNS_SWARM_BOOTSTRAP_PEERS",
              peers,
              "SWARMDNS_SWARM_BOOTSTRAP_SECRET_FILE",
              "secret");
      Files.createDirectory(n1.sharedVault());
      for (var node : all) {
        writeSecret(node, node.equals(n3) ? "not " + SECRET : SECRET);
        node.start(environment);
      }

      cluster.await("n1 reports the wrong secret", () -> n1.logTail().contains("secrets differ"));
      assertTrue(n1.httpGet("/ready").contains("SETUP"));
      assertFalse(n1.isReady());
      assertEquals(-1, n1.rcode("example.org."));
      assertFalse(Files.exists(n1.rootKey()));

      writeSecret(n3, SECRET);
      cluster.awaitStable();
      new Operator(n1, n1.data()).awaitRaised("root-key");
      n2.ctl("zone", "create", "example.org", "--ns", "ns.example.net.").mustSucceed();
      n2.ctl("record", "set", "example.org", "www", "A", "192.0.2.1").mustSucceed();

      n1.stop();
      Files.move(n1.data(), n1.data().resolveSibling("lost"));
      Files.delete(n1.rootKey());
      Files.delete(n1.administrator());
      n1.start(environment);
      cluster.await(
          "n1 serves the zone again",
          () -> n1.isReady() && n1.answers("www.example.org.", "192.0.2.1"));
      assertFalse(Files.exists(n1.rootKey()), "n1 has founded a second cluster");
      n1.ctl("record", "set", "example.org", "www", "A", "192.0.2.2").mustSucceed();
    }
  }

  private static void writeSecret(TestNode node, String secret) throws IOException {
    Files.writeString(node.configuration().resolveSibling("secret"), secret);
  }
}
