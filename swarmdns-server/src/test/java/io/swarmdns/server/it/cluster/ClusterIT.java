package io.swarmdns.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/// Tests the cluster's main guarantees. Nodes are initialized, joined, killed and restarted with
/// the commands that operators use.
class ClusterIT {
  private static final String ZONE = "example.test";
  private static final String WWW = "www.example.test.";
  private static final int REFUSED = 3;
  private static final int UNREACHABLE = 4;
  private static final int NO_ANSWER = -1;
  private static final Pattern VOTE = Pattern.compile("\"vote\": *\"(voter|leader)\"");

  /// The time for which a starting node waits for its peers; see docs/routing.md.
  private static final Duration PEER_WAIT = Duration.ofSeconds(2);

  @TempDir private Path directory;
  private Path zoneFile = Path.of("example.test.zone");

  @BeforeEach
  void writeZone() throws IOException {
    zoneFile =
        Files.writeString(
            directory.resolve("example.test.zone"),
            """
            $TTL 300
            @   SOA ns1 hostmaster 1 3600 600 604800 300
                NS  ns1
            ns1 A   192.0.2.53
            www A   192.0.2.1
            """);
  }

  @Test
  void editsReachAllNodesDespiteNodeFailures() throws Exception {
    try (var cluster = new TestCluster().withFastFailover()) {
      var n1 = cluster.found("n1");
      String token = cluster.token(n1);
      var n2 = cluster.add("n2");
      n2.join(token).mustSucceed();
      n2.start();
      var n3 = cluster.join(n1, "n3");
      var all = List.of(n1, n2, n3);
      cluster.awaitStable();
      n1.ctl("apply", zoneFile.toString(), "--yes").mustSucceed();
      cluster.await("all nodes are voters", () -> voters(n1) == 3);

      edit(n3, "192.0.2.2", "--wait", "live");
      all.forEach(node -> assertTrue(node.answers(WWW, "192.0.2.2"), node.name()));

      all.forEach(
          node -> assertFalse(node.logTail().contains("RatisSession.poll"), node.logTail()));
      aTokenWorksOnlyOnce(cluster, token);
      aTokenExpires(cluster, n1);
      theClusterSurvivesALeaderFailure(cluster, all);
      aNodeAnswersBeforeThereIsAQuorum(cluster, all);
      zonesExpireWithoutALeader(cluster, all);
      aNodeThatIsRemovedIsRefused(cluster, n1, n3);
    }
  }

  private static void aTokenWorksOnlyOnce(TestCluster cluster, String token) throws Exception {
    var ran = cluster.add("n4").join(token);
    assertNotEquals(0, ran.code(), ran.text());
    assertTrue(ran.text().contains("used"), ran.text());
  }

  private static void aTokenExpires(TestCluster cluster, TestNode at) throws Exception {
    String token = cluster.token(at, "--valid", "1s");
    Thread.sleep(1500); // token expiry uses the real clock
    var ran = cluster.add("n5").join(token);
    assertNotEquals(0, ran.code(), ran.text());
    assertTrue(ran.text().contains("expired"), ran.text());
  }

  private static void theClusterSurvivesALeaderFailure(TestCluster cluster, List<TestNode> all)
      throws Exception {
    var leader = cluster.named(cluster.leader(all.getFirst()));
    var others = all.stream().filter(node -> node != leader).toList();
    leader.kill();
    edit(others.getFirst(), "192.0.2.3");
    cluster.await(
        "the surviving nodes serve the edit",
        () -> others.stream().allMatch(node -> node.answers(WWW, "192.0.2.3")));
    leader.start();
    var waitedNanos = new AtomicLong();
    cluster.await(
        leader.name() + " has caught up",
        () -> servesTheEditOrHasWaited(leader, "192.0.2.3", waitedNanos) && leader.isReady());
  }

  /// A starting node must not answer from its disk while its peers have newer data, until it has
  /// delayed queries for [#PEER_WAIT]. On a busy machine, connecting to the peers can take longer.
  ///
  /// @param waitedNanos the total time for which the earlier queries have waited
  private static boolean servesTheEditOrHasWaited(
      TestNode node, String address, AtomicLong waitedNanos) throws IOException {
    long start = System.nanoTime();
    var answer = node.query(WWW, Type.A);
    if (waitedNanos.addAndGet(System.nanoTime() - start) < PEER_WAIT.toNanos()) {
      answer.ifPresent(addresses ->
          assertEquals(
              List.of(address),
              addresses,
              () -> "after " + waitedNanos + " ns, " + node.logTail()));
    }
    return answer.equals(Optional.of(List.of(address)));
  }

  private static void aNodeAnswersBeforeThereIsAQuorum(TestCluster cluster, List<TestNode> all)
      throws Exception {
    for (var node : all) {
      node.kill();
    }
    var first = all.getFirst();
    first.start();
    cluster.await(
        "the node answers without a quorum", () -> answersAsBeforeOrNotAtAll(first, "192.0.2.3"));
    cluster.await("the admin socket accepts calls", () -> first.ctl("zone", "list").code() == 0);
    assertFalse(first.isReady(), "a node without a leader must not be ready");
    var refused = first.ctl("record", "set", ZONE, "www", "A", "192.0.2.9", "--timeout", "3s");
    assertTrue(List.of(REFUSED, UNREACHABLE).contains(refused.code()), refused.text());
    assertTrue(first.answers(WWW, "192.0.2.3"), "the node must keep answering queries");
    for (var node : all.subList(1, all.size())) {
      node.start();
    }
    cluster.awaitStable();
    edit(first, "192.0.2.4", "--wait", "live");
    all.forEach(node -> assertTrue(node.answers(WWW, "192.0.2.4"), node.name()));
  }

  /// A node that is replaying its log must not answer with outdated data.
  private static boolean answersAsBeforeOrNotAtAll(TestNode node, String address)
      throws IOException {
    int rcode = node.rcode(WWW);
    assertTrue(rcode == NO_ANSWER || node.answers(WWW, address), node.name() + ": " + rcode);
    return rcode != NO_ANSWER;
  }

  /// Simulates a week without a leader, the zone's SOA EXPIRE, by editing the node's `contact`
  /// file.
  private static void zonesExpireWithoutALeader(TestCluster cluster, List<TestNode> all)
      throws Exception {
    for (var node : all) {
      node.stop();
    }
    var first = all.getFirst();
    var kept = first.data().resolve("contact");
    assertTrue(Files.readString(kept).startsWith("silent 0 at "), Files.readString(kept));
    Files.writeString(kept, "silent 604801 at " + System.currentTimeMillis() + "\n");
    first.start();
    cluster.await("the zone has expired", () -> first.rcode(WWW) == Rcode.SERVFAIL);
    cluster.await("the admin socket accepts calls", () -> first.ctl("zone", "list").code() == 0);
    String status = first.ctl("status", "-o", "json").mustSucceed();
    assertTrue(status.contains("\"expired_zones\":1"), status);
    for (var node : all.subList(1, all.size())) {
      node.start();
    }
    cluster.await(
        "all nodes serve the zone",
        () -> all.stream().allMatch(node -> node.answers(WWW, "192.0.2.4")));
    cluster.awaitStable();
  }

  private static void aNodeThatIsRemovedIsRefused(
      TestCluster cluster, TestNode at, TestNode removed) throws Exception {
    at.ctl("node", "drain", removed.name()).mustSucceed();
    cluster.await("the drained node is not ready", () -> !removed.isReady());
    assertTrue(removed.answers(WWW, "192.0.2.4"), "a drained node must still answer queries");
    cluster.await(
        "another node is the leader",
        () -> !List.of(removed.name(), "").contains(cluster.leader(at)));
    at.ctl("node", "undrain", removed.name()).mustSucceed();
    cluster.await("the undrained node is ready", removed::isReady);
    at.ctl("node", "drain", removed.name()).mustSucceed();
    cluster.await("the node is drained again", () -> !removed.isReady());
    removed.kill();
    at.ctl("node", "remove", removed.name(), "--yes", "--force").mustSucceed();
    cluster.await(
        "the removed node is no longer listed",
        () -> at.ctl("node", "show", removed.name()).code() != 0);
    edit(at, "192.0.2.5");
    removed.start();
    cluster.await("the removed node has detected its removal and exited", () -> !removed.isAlive());
    assertTrue(removed.logTail().contains("was removed from the cluster"), removed.logTail());
    var issuerKey = Path.of("identity", "issuer.key");
    assertTrue(Files.exists(at.data().resolve(issuerKey)));
    assertFalse(
        Files.exists(removed.data().resolve(issuerKey)),
        "a removed node must delete the issuing key");
    var late = removed.ctl("record", "set", ZONE, "www", "A", "192.0.2.9", "--timeout", "3s");
    assertNotEquals(0, late.code(), late.text());
    assertFalse(removed.answers(WWW, "192.0.2.5"), "a removed node must not receive changes");
    assertTrue(at.answers(WWW, "192.0.2.5"));
  }

  @Test
  void aBackupNeverVotesAndAWitnessLetsTwoNodesSurvive() throws Exception {
    try (var cluster = new TestCluster().withFastFailover().inProcessExcept("n1")) {
      var n1 = cluster.found("n1");
      var n2 = cluster.join(n1, "n2");
      var witness = cluster.join(n1, "w", "--role", "witness");
      var backup = cluster.join(n1, "b", "--role", "backup");
      n1.ctl("apply", zoneFile.toString(), "--yes").mustSucceed();
      cluster.await("the cluster has three voters", () -> voters(n1) == 3);
      cluster.await("the backup node serves the zone", () -> backup.answers(WWW, "192.0.2.1"));
      assertFalse(votes(n1, backup));
      assertEquals(
          Optional.empty(), witness.query(WWW, Type.A), "a witness must not answer queries");

      n1.kill();
      edit(n2, "192.0.2.2");
      cluster.await("the backup node serves the edit", () -> backup.answers(WWW, "192.0.2.2"));
      cluster.await(
          "the surviving primary node is the leader", () -> cluster.leader(n2).equals("n2"));
      assertFalse(votes(n2, backup), "a backup node must not replace a failed voter");
    }
  }

  @Test
  void aNodeWithADamagedLogAnswersAndResyncs() throws Exception {
    try (var cluster = new TestCluster().withFastFailover().inProcessExcept("n3")) {
      var n1 = cluster.found("n1");
      var n2 = cluster.join(n1, "n2");
      var n3 = cluster.join(n1, "n3");
      n1.ctl("apply", zoneFile.toString(), "--yes").mustSucceed();
      cluster.await("all nodes are voters", () -> voters(n1) == 3);
      edit(n3, "192.0.2.2", "--wait", "live");
      n3.kill();
      flipABit(n3.data().resolve("log"));
      edit(n1, "192.0.2.3");
      n3.start();
      cluster.await("n3 has caught up", () -> n3.isReady() && n3.answers(WWW, "192.0.2.3"));
      cluster.await("n3 is a voter again", () -> votes(n1, n3) && voters(n1) == 3);
      assertTrue(
          Files.exists(n3.data().resolve("log").resolve("lost-1")), "the damaged log must be kept");
      assertTrue(n2.answers(WWW, "192.0.2.3"));
    }
  }

  /// Flips a bit in the text of an entry in the log's open segment. A wrong length prefix could
  /// look like an incomplete last entry.
  private static void flipABit(Path log) throws IOException {
    try (var all = Files.walk(log)) {
      for (var segment :
          all.filter(file -> file.getFileName().toString().startsWith("log_inprogress")).toList()) {
        byte[] bytes = Files.readAllBytes(segment);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf("node n")] ^= 0x10;
        Files.write(segment, bytes);
      }
    }
  }

  private static void edit(TestNode at, String address, String... options)
      throws IOException, InterruptedException {
    var arguments = new ArrayList<>(List.of("record", "set", ZONE, "www", "A", address));
    arguments.addAll(List.of(options));
    at.ctl(arguments.toArray(new String[0])).mustSucceed();
  }

  private static int voters(TestNode at) throws IOException, InterruptedException {
    return (int) VOTE.matcher(at.ctl("status", "-o", "json").text()).results().count();
  }

  private static boolean votes(TestNode at, TestNode node)
      throws IOException, InterruptedException {
    return VOTE.matcher(at.ctl("node", "show", node.name(), "-o", "json").text()).find();
  }
}
