package io.swarmdns.server.it.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Type;

/// Kills one leader while it signs a zone of 2.1 million records, and the next while it replicates
/// the signed zone. The third leader must complete the signing, no node may serve a partly signed
/// zone, and the result must pass `dnssec-verify`.
///
/// Use `-Dsigning.delegations=100000` for a smaller zone.
@Tag("long")
@Timeout(3_600)
final class SignerFailoverIT {
  private static final int DELEGATIONS = Integer.getInteger("signing.delegations", 1_000_000);
  private static final int HOSTS = DELEGATIONS / 20;
  private static final String ZONE = "large.test.";
  private static final Program VERIFIER = new Program("dnssec-verify", "bind9-utils");
  private static final Program DIG = new Program("dig", "bind9-dnsutils");

  @TempDir private Path directory;
  private List<TestNode> nodes = List.of();

  @Test
  void aNewLeaderCompletesInterruptedSigning() throws Exception {
    for (var program : List.of(VERIFIER, DIG)) {
      program.assumeInstalled();
    }
    try (var cluster = new TestCluster().withFastFailover()) {
      var first = cluster.found("n1");
      nodes = List.of(first, cluster.join(first, "n2"), cluster.join(first, "n3"));
      cluster.awaitStable();
      first.ctl("grant", "transfer", ZONE, "--from", "127.0.0.0/8").mustSucceed();
      first.ctl("zone", "import", ZONE, text().toString()).mustSucceed();
      cluster.await("the sign command succeeds", () -> first.ctl("zone", "sign", ZONE).code() == 0);

      cluster.await(
          "the leader is signing",
          () ->
              first
                  .ctl("record", "set", ZONE, "probe", "TXT", "x", "--timeout", "1s")
                  .text()
                  .contains("the whole zone is being signed"));
      replaceLeader(cluster);
      var leader = leader(cluster);
      awaitLong(
          cluster,
          "the leader is replicating the signed zone",
          () -> isSending(leader) || signedNodeCount() > 0);
      replaceLeader(cluster);
      awaitLong(
          cluster, "all nodes serve the signed zone", () -> signedNodeCount() == nodes.size());

      for (var node : nodes) { // a lagging node relays queries to its peers
        awaitLong(
            cluster,
            "the node has its own copy of the signed zone",
            () -> node.isReady() && node.ctl("zone", "history", ZONE).text().contains("signed"));
      }
      var history = alive().ctl("zone", "history", ZONE).mustSucceed();
      assertEquals(1, history.lines().filter(line -> line.contains("signed")).count(), history);
      var zone = transfer(first);
      VERIFIER.run(directory, List.of("-z", "-o", ZONE, zone.toString())).mustSucceed();
      for (var node : nodes.subList(1, nodes.size())) {
        assertEquals(-1, Files.mismatch(zone, transfer(node)), node::name);
      }
    }
  }

  private Path text() throws IOException {
    var file = directory.resolve("text");
    try (var out = Files.newBufferedWriter(file)) {
      out.write("$TTL 3600\n@ SOA ns1 hostmaster 1 14400 3600 1209600 300\n@ NS ns1\n");
      out.write("ns1 A 192.0.2.1\n");
      for (int i = 0; i < HOSTS; i++) {
        out.write("h" + i + " A 192.0.2." + i % 256 + "\n");
      }
      for (int i = 0; i < DELEGATIONS; i++) {
        out.write("d" + i + " NS ns1.hoster" + i % 5000 + ".example.\n");
        out.write("d" + i + " NS ns2.hoster" + i % 5000 + ".example.\n");
      }
    }
    return file;
  }

  /// Waits longer than the usual timeout, because signing a large zone on a slow machine takes
  /// minutes.
  private static void awaitLong(TestCluster cluster, String what, Callable<Boolean> condition)
      throws Exception {
    Poll.until(() -> what + "\n" + cluster.logs(), Duration.ofMinutes(30), condition::call);
  }

  private TestNode alive() {
    return nodes.stream().filter(TestNode::isAlive).findFirst().orElseThrow();
  }

  private TestNode leader(TestCluster cluster) throws Exception {
    cluster.await("the cluster has a leader", () -> !cluster.leader(alive()).isEmpty());
    return cluster.named(cluster.leader(alive()));
  }

  private void replaceLeader(TestCluster cluster) throws Exception {
    var leader = leader(cluster);
    assertEquals(
        0, signedNodeCount(), "signing finished before the leader was killed; use a larger zone");
    leader.kill();
    cluster.await(
        "another node is the leader",
        () -> !List.of("", leader.name()).contains(cluster.leader(alive())));
    leader.start();
    cluster.await("the former leader is ready again", leader::isReady);
  }

  /// Counts the nodes that serve the signed zone, and checks that each of them also answers for its
  /// last delegation.
  private int signedNodeCount() throws IOException {
    int signed = 0;
    for (var node : nodes) {
      var keys = node.query(ZONE, Type.DNSKEY);
      if (keys.isPresent() && !keys.get().isEmpty()) {
        signed++;
        assertTrue(node.query("d" + (DELEGATIONS - 1) + "." + ZONE, Type.NSEC).isPresent());
      }
    }
    return signed;
  }

  /// Returns whether the node is uploading a zone to the replicated log. The spool file is
  /// unlinked, so it is visible only among the open files of the process.
  private static boolean isSending(TestNode node) throws IOException {
    var uploads = node.data().resolve("uploads") + "/";
    for (var process : ProcessHandle.current().children().toList()) {
      try (var open = Files.list(Path.of("/proc", "" + process.pid(), "fd"))) {
        for (var file : open.toList()) {
          if (Files.readSymbolicLink(file).toString().startsWith(uploads)) {
            return true;
          }
        }
      } catch (NoSuchFileException _) {
        // the file was closed concurrently
      }
    }
    return false;
  }

  private Path transfer(TestNode node) throws Exception {
    var zone = directory.resolve(node.name()).toFile();
    var server = node.dns();
    var command =
        List.of(
            DIG.path(),
            "@" + server.getAddress().getHostAddress(),
            "-p",
            "" + server.getPort(),
            "+onesoa",
            "+noall",
            "+answer",
            ZONE,
            "AXFR");
    assertEquals(0, new ProcessBuilder(command).redirectOutput(zone).start().waitFor());
    assertTrue(zone.length() > 100L * DELEGATIONS, "the transferred zone is incomplete");
    return zone.toPath();
  }
}
