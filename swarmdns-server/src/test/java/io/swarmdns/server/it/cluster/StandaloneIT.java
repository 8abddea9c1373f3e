package io.swarmdns.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that a standalone node has the features of a cluster, and keeps its zones when it founds
/// or joins a cluster.
final class StandaloneIT {
  private static void write(TestNode node, String zone, String address) throws IOException {
    var directory = Files.createDirectories(node.configuration().resolveSibling("zones"));
    Files.writeString(
        directory.resolve(zone + ".zone"),
        """
        $TTL 300
        @ SOA ns.example. host.example. 1 3600 600 86400 300
        @ NS ns.example.
        www A %s
        """
            .formatted(address));
  }

  private static void release(TestNode node, String zone, String address) throws Exception {
    node.ctl("zone", "release", zone).mustSucceed();
    node.ctl("record", "set", zone, "www", "A", address, "--wait", "live").mustSucceed();
  }

  @Test
  void aStandaloneNodeIsAClusterOfOneAndKeepsItsZonesInALargerCluster() throws Exception {
    try (var cluster = new TestCluster().inProcessExcept("n1")) {
      var first = cluster.add("n1");
      write(first, "one.test", "192.0.2.1");
      write(first, "two.test", "192.0.2.2");
      first.start();
      cluster.await("n1 answers queries", () -> first.answers("www.one.test.", "192.0.2.1"));
      assertZonesCanBeEdited(cluster, first);
      assertOthersCanJoin(cluster, first);
      assertJoinsAnotherCluster(cluster, first);
    }
  }

  @Test
  void aSingleNodeIsBackedUpAndRestoredWithoutInit(@TempDir Path directory) throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var node = cluster.add("n1");
      write(node, "file.test", "192.0.2.1");
      node.start();
      cluster.await("the node is ready", node::isReady);
      String alice = directory.resolve("alice").toString();
      cluster.await(
          "the admin socket exists", () -> Files.exists(node.data().resolve("admin.sock")));
      node.ctl("backup", "keygen", alice).mustSucceed();
      node.ctl("zone", "create", "gone.test", "--ns", "ns.example.").mustSucceed();
      node.ctl("record", "set", "gone.test", "www", "A", "192.0.2.2").mustSucceed();
      node.ctl("zone", "delete", "gone.test", "--yes").mustSucceed();
      node.ctl("backup", "recipients", "add", "alice", alice + ".pub").mustSucceed();
      node.ctl("backup", "now", "--wait", "60s").mustSucceed();
      cluster.await(
          "the node's files are backed up",
          () -> node.ctl("backup", "list", "--files").text().contains("n1"));
      String audit = node.ctl("audit", "--zone", "gone.test").mustSucceed();
      node.stop();

      var restored = cluster.add("n2");
      var key = Path.of(alice + ".key");
      var files = directory.resolve("files");
      restored.restoreFiles(node.vault(), key, "n1", files).mustSucceed();
      var zoneFile = node.configuration().resolveSibling("zones/file.test.zone");
      assertEquals(
          Files.readString(zoneFile), Files.readString(Path.of(files + zoneFile.toString())));
      restored.restore(node.vault().toString(), key).mustSucceed();
      restored.start();
      cluster.await("the restored node is ready", restored::isReady);
      assertEquals(audit, restored.ctl("audit", "--zone", "gone.test").mustSucceed());
      assertTrue(restored.ctl("zone", "list", "--deleted").mustSucceed().contains("gone.test."));
      restored.ctl("zone", "undelete", "gone.test").mustSucceed();
      cluster.await("the zone is undeleted", () -> restored.answers("www.gone.test.", "192.0.2.2"));
    }
  }

  private static void assertZonesCanBeEdited(TestCluster cluster, TestNode node) throws Exception {
    var refused = node.ctl("record", "set", "one.test", "www", "A", "192.0.2.9");
    assertTrue(refused.text().contains("swarmctl zone release"), refused.text());
    release(node, "one.test", "192.0.2.11");
    assertTrue(node.answers("www.one.test.", "192.0.2.11"));
    node.kill();
    node.start();
    cluster.await(
        "the restarted node answers queries", () -> node.answers("www.two.test.", "192.0.2.2"));
    assertTrue(node.answers("www.one.test.", "192.0.2.11"), "an edit must survive a restart");
    var history = node.ctl("zone", "history", "one.test").mustSucceed();
    assertTrue(history.contains("released from its file"), history);
    assertFalse(
        node.ctl("token", "create").code() == 0, "a standalone node must not create join tokens");
  }

  private static void assertOthersCanJoin(TestCluster cluster, TestNode first) throws Exception {
    first.stop();
    first.init();
    first.start();
    cluster.await("n1 is ready", first::isReady);
    assertTrue(first.answers("www.one.test.", "192.0.2.11"));
    cluster.await(
        "the zones from n1's files are served", () -> first.answers("www.two.test.", "192.0.2.2"));
    cluster.await(
        "the zones from n1's files can be edited",
        () -> first.ctl("record", "set", "two.test", "www", "A", "192.0.2.22").code() == 0);
  }

  private static void assertJoinsAnotherCluster(TestCluster cluster, TestNode first)
      throws Exception {
    var second = cluster.add("n2");
    write(second, "two.test", "192.0.2.99");
    write(second, "three.test", "192.0.2.3");
    write(second, "four.test", "192.0.2.4");
    second.start();
    cluster.await("n2 answers queries", () -> second.answers("www.two.test.", "192.0.2.99"));
    release(second, "three.test", "192.0.2.33");
    second.stop();
    second.join(cluster.token(first)).mustSucceed();
    second.start();
    cluster.await(
        "n1 serves the released zone of n2", () -> first.answers("www.three.test.", "192.0.2.33"));
    cluster.await(
        "n1 serves the zones from n2's files", () -> first.answers("www.four.test.", "192.0.2.4"));
    cluster.await(
        "n2 serves the cluster's version of the shared zone",
        () -> second.answers("www.two.test.", "192.0.2.22"));
    assertEquals(0, first.ctl("zone", "show", "three.test").code());
  }
}
