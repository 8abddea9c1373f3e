package io.swarmdns.server.it.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.daemon.Node;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.text.TextSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests recovery when a node's zones diverge from those of its peers, as after a memory error or a
/// bug. The diverging node runs in this JVM so that the test can corrupt its zones.
@Tag("long")
class DivergenceIT {
  private static final String TEXT =
      """
      $TTL 300
      @   SOA ns1 hostmaster 1 3600 600 604800 300
          NS  ns1
      ns1 A   192.0.2.53
      www A   %s
      """;
  private static final DomainName ZONE = DomainName.parse("example.test");
  private static final String WWW = "www.example.test.";
  private static final String QUIET = "quiet.test";
  private static final String WWW_QUIET = "www.quiet.test.";

  @TempDir private Path directory = Path.of("zones");

  @Test
  void aDivergedNodeResyncsFromTheLeader() throws Exception {
    try (var cluster = new TestCluster()) {
      var n1 = cluster.found("n1");
      cluster.join(n1, "n3");
      var n2 = cluster.add("n2");
      n2.join(cluster.token(n1)).mustSucceed();
      try (var node = new Node(Configuration.read(n2.configuration(), Map.of()))) {
        node.start();
        cluster.awaitStable();
        apply(n1, ZONE.toString());
        apply(n1, QUIET);
        cluster.await("n2 serves the zones", () -> n2.answers(WWW_QUIET, "192.0.2.1"));
        // The node must be a follower, because divergence is measured against the leader.
        cluster.await(
            "another node is the leader", () -> !List.of("n2", "").contains(cluster.leader(n1)));

        corruptZone(node, ZONE);
        corruptZone(node, DomainName.parse(QUIET));
        assertTrue(n2.answers(WWW, "192.0.2.66") && n2.answers(WWW_QUIET, "192.0.2.66"));
        edit(n1, "192.0.2.3");
        cluster.await("the edited zone is repaired", () -> n2.answers(WWW, "192.0.2.3"));
        cluster.await("the unedited zone is repaired", () -> n2.answers(WWW_QUIET, "192.0.2.1"));
        cluster.await("n2 is ready", n2::isReady);
        assertTrue(hasDiscardedLog(n2), "the diverged log must be kept");

        edit(n2, "192.0.2.4");
        cluster.await("n2 applies new edits", () -> n2.answers(WWW, "192.0.2.4"));
        cluster.await(
            "status reports no divergence",
            () -> !n1.ctl("status", "-o", "json").text().contains("differs from that on"));
        assertFalse(
            Files.exists(n2.data().resolve("log").resolve("lost-2")),
            "the node must resynchronize only once");
      }
    }
  }

  @Test
  void aDivergedLeaderResyncsAndItsFollowersKeepTheirLogs() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var n1 = cluster.found("n1");
      var nodes = Map.of("n1", n1, "n2", cluster.join(n1, "n2"), "n3", cluster.join(n1, "n3"));
      cluster.awaitStable();
      apply(n1, ZONE.toString());
      apply(n1, QUIET);
      var leader = nodes.getOrDefault(cluster.leader(n1), n1);

      corruptZone(leader.inProcess().node(), ZONE);
      corruptZone(leader.inProcess().node(), DomainName.parse(QUIET));
      edit(leader, "192.0.2.3");

      cluster.await(
          "a node has discarded its log",
          () -> nodes.values().stream().anyMatch(DivergenceIT::hasDiscardedLog));
      assertTrue(hasDiscardedLog(leader), "a follower has discarded its log");
      cluster.await("the zone is repaired", () -> leader.answers(WWW_QUIET, "192.0.2.1"));
      edit(leader, "192.0.2.4");
      assertEquals(1, nodes.values().stream().filter(DivergenceIT::hasDiscardedLog).count());
    }
  }

  private static boolean hasDiscardedLog(TestNode node) {
    return Files.exists(node.data().resolve("log").resolve("lost-1"));
  }

  private void apply(TestNode at, String origin) throws IOException, InterruptedException {
    var file = Files.writeString(directory.resolve(origin), TEXT.formatted("192.0.2.1"));
    at.ctl("apply", file.toString(), "--origin", origin, "--yes").mustSucceed();
  }

  /// Changes a zone directly in the zone store, bypassing the replicated log.
  private static void corruptZone(Node node, DomainName origin) {
    var zone =
        new ZoneTextLoader(node.store().hasher(), InstantSource.system())
            .load(TextSource.of("fault", TEXT.formatted("192.0.2.66")), ZoneId.of(origin), _ -> {})
            .version()
            .orElseThrow();
    var commit = node.store().commit(List.of(new ZoneChange.Replace(zone)));
    assertTrue(commit instanceof Commit.Done, String.valueOf(commit));
  }

  private static void edit(TestNode at, String address) throws IOException, InterruptedException {
    at.ctl("record", "set", ZONE.toString(), "www", "A", address).mustSucceed();
  }
}
