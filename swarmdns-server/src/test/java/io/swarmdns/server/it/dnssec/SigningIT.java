package io.swarmdns.server.it.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.ZoneVerifier;
import io.swarmdns.server.it.ZoneVerifier.Signing;
import io.swarmdns.testkit.peer.ClosedPort;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Checks that a zone signed by the cluster passes `dnssec-verify` at all times: during edits, key
/// rollovers and leader failures. The cluster also serves the parent zone.
public class SigningIT {
  private static final String ZONE = "signed.test.";
  private static final String PARENT = "test.";

  /// All TTLs are one second, so that rollovers are fast.
  private static final String TEXT =
      "$TTL 1\n@ SOA ns.example.net. host 1 60 60 600 1\n@ NS ns.example.net.\n* TXT wildcard\n";

  @TempDir private Path directory;
  private Optional<TestCluster> cluster = Optional.empty();
  private List<TestNode> nodes = List.of();
  private int edits;
  private int digests;

  @BeforeEach
  void requireVerifier() {
    ZoneVerifier.assumeInstalled();
  }

  private void found(TestCluster started) throws Exception {
    cluster = Optional.of(started);
    nodes = List.of(started.found("n1"));
  }

  /// Extends the cluster to three nodes, then creates and signs the zone.
  private void sign() throws Exception {
    var started = cluster.orElseThrow();
    var first = nodes.getFirst();
    nodes = List.of(first, started.join(first, "n2"), started.join(first, "n3"));
    started.awaitStable();
    first.ctl("zone", "create", PARENT, "--ns", "ns.example.net.").mustSucceed();
    var text = Files.writeString(directory.resolve("text"), TEXT);
    first.ctl("zone", "import", ZONE, text.toString()).mustSucceed();
    first.ctl("grant", "transfer", ZONE, "--from", "127.0.0.0/8").mustSucceed();
    started.await(
        "the DNSSEC policy is accepted",
        () ->
            first
                    .ctl(
                        "dnssec",
                        "policy",
                        "default",
                        "--key-ttl",
                        "1",
                        "--propagation",
                        "1",
                        "--zonemd",
                        "true",
                        "--parent",
                        address(first))
                    .code()
                == 0);
    first.ctl("zone", "sign", ZONE).mustSucceed();
    await(
        "the zone is signed",
        node -> node.query(ZONE, Type.DNSKEY).filter(keys -> !keys.isEmpty()).isPresent());
  }

  @AfterEach
  void stop() throws IOException {
    if (cluster.isPresent()) {
      cluster.get().close();
    }
  }

  private static String address(TestNode node) {
    return node.dns().getAddress().getHostAddress() + ":" + node.dns().getPort();
  }

  /// A condition to wait for on each node.
  @FunctionalInterface
  private interface Condition {
    boolean holds(TestNode node) throws Exception;
  }

  /// Waits for the condition, and keeps editing and verifying the zone in the meantime.
  private void await(String what, Condition state) throws Exception {
    cluster
        .orElseThrow()
        .await(
            what,
            () -> {
              edit();
              for (var node : nodes) {
                if (node.isAlive() && node.isReady()) {
                  verify(node);
                  if (!state.holds(node)) {
                    return false;
                  }
                }
              }
              return true;
            });
  }

  private TestNode alive() {
    return nodes.stream().filter(TestNode::isAlive).findFirst().orElseThrow();
  }

  private void edit() throws Exception {
    edits++;
    var name = "host" + edits % 7 + (edits % 3 == 0 ? ".below" : "");
    alive().ctl("record", "set", ZONE, name, "A", "192.0.2." + edits % 250, "--ttl", "1");
  }

  private void verify(TestNode node) throws Exception {
    if (new ZoneVerifier(directory).verify(node, ZONE) == Signing.DIGESTED) {
      digests++;
    }
  }

  private void publishDs() throws Exception {
    var records =
        alive()
            .ctl("dnssec", "ds", ZONE)
            .text()
            .lines()
            .map(line -> line.split(" DS ", 2)[1])
            .toList();
    var set = new ArrayList<>(List.of("record", "set", PARENT, ZONE, "DS"));
    set.addAll(records);
    set.addAll(List.of("--ttl", "1"));
    alive().ctl(set.toArray(String[]::new)).mustSucceed();
  }

  private String status() throws Exception {
    return alive().ctl("dnssec", "keys", ZONE).text();
  }

  private String keys(TestNode node) throws IOException {
    return node.query(ZONE, Type.DNSKEY).orElse(List.of()).stream()
        .sorted()
        .collect(Collectors.joining("\n"));
  }

  public static String run(Path directory, String... command) throws Exception {
    var process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), said);
    return said;
  }

  /// The zone is signed with BIND's tools, using an RSA KSK and an RSA ZSK.
  @Test
  void aSignedZoneIsImportedWithItsKeys() throws Exception {
    found(new TestCluster().inProcess());
    var node = nodes.getFirst();
    Files.writeString(directory.resolve("text"), TEXT);
    for (var flag : new String[][] {{"-f", "KSK"}, {"-n", "ZONE"}}) {
      run(directory, "dnssec-keygen", "-a", "RSASHA256", "-b", "2048", flag[0], flag[1], ZONE);
    }
    run(
        directory,
        "dnssec-signzone",
        "-S",
        "-3",
        "aabb",
        "-H",
        "5",
        "-o",
        ZONE,
        "-f",
        "signed",
        "text");
    cluster.orElseThrow().await("the node is ready", node::isReady);
    node.ctl("zone", "import", ZONE, directory.resolve("signed").toString()).mustSucceed();
    node.ctl("grant", "transfer", ZONE, "--from", "127.0.0.0/8").mustSucceed();
    var before = keys(node);
    var files = new ArrayList<>(List.of("dnssec", "import", ZONE));
    try (var all = Files.list(directory)) {
      all.map(Path::toString).filter(name -> name.endsWith(".private")).forEach(files::add);
    }
    assertTrue(node.ctl("zone", "sign", ZONE).text().contains("dnssec import"));
    node.ctl("zone", "create", PARENT, "--ns", "ns.example.net.").mustSucceed();
    files.addAll(List.of("--parent", address(node)));
    node.ctl("record", "set", PARENT, ZONE, "DS", "7 8 2 " + "00".repeat(32)).mustSucceed();
    cluster
        .orElseThrow()
        .await(
            "keys that do not match the parent's DS record are rejected",
            () ->
                node.ctl(files.toArray(String[]::new))
                    .text()
                    .contains("DS records (key tags 7) match none of the imported keys"));
    var ds = run(directory, "dnssec-dsfromkey", "-f", "signed", ZONE).strip().split(" DS ", 2)[1];
    node.ctl("record", "set", PARENT, ZONE, "DS", ds).mustSucceed();
    node.ctl(files.toArray(String[]::new)).mustSucceed();
    await(
        "the NSEC3 chain uses the cluster's parameters",
        each -> each.query(ZONE, Type.NSEC3PARAM).orElseThrow().toString().contains("1 0 0 -"));
    assertEquals(before, keys(node));
    node.ctl("dnssec", "export", ZONE, directory.resolve("out").toString()).mustSucceed();
    run(directory, "dnssec-signzone", "-S", "-K", "out", "-o", ZONE, "-f", "again", "text");
  }

  /// The zone is too large to be signed in one edit, or re-signed in one renewal.
  @Test
  void aContinuouslyEditedZoneIsSignedAndRolledOver() throws Exception {
    found(new TestCluster().inProcess());
    var node = nodes.getFirst();
    var daemons = cluster.orElseThrow();
    var hosts =
        IntStream.range(0, 3_000)
            .mapToObj(i -> "h" + i + " A 192.0.2.1\n")
            .collect(Collectors.joining());
    node.ctl(
            "zone",
            "import",
            ZONE,
            Files.writeString(directory.resolve("text"), TEXT + hosts).toString())
        .mustSucceed();
    daemons.await(
        "the grant is accepted",
        () -> node.ctl("grant", "update", ZONE, "--from", "127.0.0.0/8").code() == 0);
    node.ctl("grant", "transfer", ZONE, "--from", "127.0.0.0/8").mustSucceed();
    var client = new SimpleResolver(node.dns());
    client.setTCP(true);
    node.ctl("zone", "sign", ZONE).mustSucceed();
    daemons.await(
        "the zone is signed",
        () -> {
          var update = new Update(Name.fromString(ZONE));
          update.replace(Name.fromString("busy." + ZONE), Type.TXT, 1, "edit" + edits++);
          return client.send(update).getRcode() == Rcode.NOERROR && !keys(node).isEmpty();
        });
    assertFalse(
        node.logTail().matches("(?s).*signing( \\S+)? failed and will be retried.*"),
        node::logTail);
    var last = "h999." + ZONE;
    var before = node.query(last, Type.RRSIG);
    var read = serial(node);
    node.ctl("dnssec", "roll", ZONE, "--now").mustSucceed();
    daemons.await("the last name is re-signed", () -> !node.query(last, Type.RRSIG).equals(before));
    verify(node);

    // Re-signing does not invalidate --if-serial, but other edits do.
    node.ctl("record", "set", ZONE, "a", "A", "192.0.2.1", "--if-serial", read).mustSucceed();
    assertNotEquals(
        0, node.ctl("record", "set", ZONE, "b", "A", "192.0.2.1", "--if-serial", read).code());
    // The same applies to re-signing that happens while an import is being compared with the zone.
    var atRest = serial(node);
    var hostsAgain =
        Files.writeString(directory.resolve("again"), TEXT + hosts + "c A 192.0.2.3\n");
    node.ctl("dnssec", "roll", ZONE, "--now").mustSucceed();
    node.ctl("zone", "import", ZONE, hostsAgain.toString(), "--if-serial", atRest).mustSucceed();
    assertTrue(node.answers("c." + ZONE, "192.0.2.3"));
    var exported = serial(node);
    node.ctl("dnssec", "policy", "default", "--denial", "nsec3").mustSucceed();
    daemons.await(
        "the zone has an NSEC3 chain",
        () -> !node.query(ZONE, Type.NSEC3PARAM).orElseThrow().isEmpty());
    var text = directory.resolve("text").toString();
    assertNotEquals(0, node.ctl("zone", "import", ZONE, text, "--if-serial", read).code());
    node.ctl("zone", "import", ZONE, text, "--if-serial", exported).mustSucceed();
    verify(node);
  }

  private static String serial(TestNode node) throws IOException {
    return node.query(ZONE, Type.SOA).orElseThrow().getFirst().split(" ", -1)[2];
  }

  private boolean hasBootstrapSignal(TestNode node) throws IOException {
    var owner = "_dsboot." + ZONE + "_signal.ns.example.net.";
    var copies = node.query(owner, Type.CDS).orElse(List.of());
    return !copies.isEmpty() && copies.equals(node.query(ZONE, Type.CDS).orElseThrow());
  }

  @Test
  @Tag("long")
  void keysAreResealedWhenTheIssuingKeyIsReplaced() throws Exception {
    found(new TestCluster().inProcess());
    var node = nodes.getFirst();
    var daemons = cluster.orElseThrow();
    daemons.await("the node is ready", node::isReady);
    var text = Files.writeString(directory.resolve("text"), TEXT);
    node.ctl("zone", "import", ZONE, text.toString()).mustSucceed();
    node.ctl("grant", "transfer", ZONE, "--from", "127.0.0.0/8").mustSucceed();
    daemons.await("the sign command succeeds", () -> node.ctl("zone", "sign", ZONE).code() == 0);
    await("the zone is signed", each -> !keys(each).isEmpty());
    node.ctl("issuer", "replace", "--root-key", node.rootKey().toString()).mustSucceed();
    await(
        "the private keys are re-encrypted",
        each ->
            each.logTail().contains("rotating the secret that encrypts the private DNSSEC keys"));
    node.ctl("dnssec", "roll", ZONE, "--now").mustSucceed();
    node.stop();
    node.start();
    daemons.await("the node is ready again", node::isReady);
    var before = node.query(ZONE, Type.SOA);
    await("both keys are published and edits are signed", each -> keys(each).contains("\n"));
    assertNotEquals(before, node.query(ZONE, Type.SOA));
    node.ctl("dnssec", "export", ZONE, directory.resolve("out").toString()).mustSucceed();
  }

  /// RFC 9615 §4.
  @Test
  @Tag("long")
  void dnssecBootstrappingSignalsArePublished() throws Exception {
    found(new TestCluster().inProcess());
    var node = nodes.getFirst();
    var daemons = cluster.orElseThrow();
    daemons.await("the node is ready", node::isReady);
    var text = Files.writeString(directory.resolve("text"), TEXT);
    for (var zone : List.of(ZONE, "example.net.")) {
      node.ctl("zone", "import", zone, text.toString()).mustSucceed();
    }
    node.ctl("grant", "transfer", "--all-zones", "--from", "127.0.0.0/8").mustSucceed();
    var policy = "dnssec policy default --key-ttl 1 --propagation 1 --bootstrap true";
    daemons.await("the DNSSEC policy is accepted", () -> node.ctl(policy.split(" ")).code() == 0);
    node.ctl("zone", "sign", "example.net.").mustSucceed();
    node.ctl("zone", "sign", ZONE).mustSucceed();
    await("the bootstrapping signal is published", this::hasBootstrapSignal);
    node.ctl("dnssec", "ds", ZONE, "--published").mustSucceed();
    await("the bootstrapping signal is withdrawn", each -> !hasBootstrapSignal(each));
  }

  @Test
  @Tag("long")
  void aRolloverWaitsForALaggingSecondary() throws Exception {
    found(new TestCluster().inProcess());
    var node = nodes.getFirst();
    var daemons = cluster.orElseThrow();
    daemons.await("the node is ready", node::isReady);
    var text = Files.writeString(directory.resolve("text"), TEXT);
    node.ctl("zone", "import", ZONE, text.toString()).mustSucceed();
    node.ctl("grant", "transfer", ZONE, "--from", "127.0.0.0/8").mustSucceed();
    daemons.await(
        "the DNSSEC policy is accepted",
        () ->
            node.ctl("dnssec", "policy", "default", "--key-ttl", "1", "--propagation", "1").code()
                == 0);
    try (var closed = ClosedPort.hold()) {
      var secondary = "127.0.0.1:" + closed.number();
      node.ctl("secondary", "add", secondary).mustSucceed();
      node.ctl("zone", "sign", ZONE).mustSucceed();
      await("the zone is signed", each -> !keys(each).isEmpty());
      Poll.throughout(
          Duration.ofSeconds(3),
          "the key waits for the secondary server",
          () -> {
            var said = node.ctl("dnssec", "status", ZONE).text();
            assertTrue(said.contains("LAGGING SERVERS") && said.contains(secondary), said);
            assertTrue(said.contains("n1: DNSKEY"), said);
            return status().contains("coming");
          });
      node.ctl("secondary", "remove", secondary).mustSucceed();
    }
    await("the key is waiting for its DS record", _ -> status().contains("wanted"));
  }

  @Test
  void aRestoredClusterContinuesSigning() throws Exception {
    found(new TestCluster().withFastFailover().inProcessExcept("n1"));
    var node = nodes.getFirst();
    var daemons = cluster.orElseThrow();
    var key = directory.resolve("operator.key");
    daemons.await("the node is ready", node::isReady);
    node.ctl("backup", "keygen", directory.resolve("operator").toString()).mustSucceed();
    node.ctl("backup", "recipients", "add", "operator", directory.resolve("operator.pub") + "")
        .mustSucceed();
    var text = Files.writeString(directory.resolve("text"), TEXT);
    node.ctl("zone", "import", ZONE, text.toString()).mustSucceed();
    node.ctl("grant", "transfer", "--all-zones", "--from", "127.0.0.0/8").mustSucceed();
    daemons.await(
        "the DNSSEC policy is accepted",
        () ->
            node.ctl("dnssec", "policy", "default", "--key-ttl", "1", "--propagation", "6").code()
                == 0);
    node.ctl("zone", "sign", ZONE).mustSucceed();
    assertTrue(
        node.ctl("dnssec", "ds", ZONE, "--published").text().contains("too early for a DS record"));
    await("the zone is signed", each -> !keys(each).isEmpty());
    await(
        "the DS record is available",
        each -> each.ctl("dnssec", "ds", ZONE).text().contains(" IN DS "));
    node.ctl("dnssec", "ds", ZONE, "--published").mustSucceed();
    await("the DS record is confirmed", _ -> !status().contains("wanted"));
    node.ctl("backup", "now", "--wait", "60s").mustSucceed();
    var moment = Instant.now();
    node.ctl("dnssec", "roll", ZONE).mustSucceed();
    node.ctl("record", "set", ZONE, "mistake", "A", "192.0.2.1").mustSucceed();
    await("the new key is published", each -> keys(each).contains("\n"));
    var before = keys(node);
    node.ctl("backup", "now", "--wait", "60s").mustSucceed();
    node.ctl("backup", "restore", "--key", key + "", "-y", "--zone", ZONE, "--as", "copy.test")
        .mustSucceed();
    assertEquals(Optional.of(List.of("wildcard")), node.query("any.copy.test.", Type.TXT));
    assertEquals(Optional.of(List.of()), node.query("copy.test.", Type.DNSKEY));

    node.kill();
    var risen = daemons.add("risen");
    risen.restore(node.vault().toString(), key, "--until", moment.toString()).mustSucceed();
    risen.start();
    nodes = List.of(risen);
    daemons.await("the restored node is ready", risen::isReady);
    risen.ctl("record", "set", ZONE, "later", "A", "192.0.2.1").mustSucceed();
    await(
        "edits on the restored node are signed",
        each -> each.answers("later." + ZONE, "192.0.2.1"));
    assertEquals(before, keys(risen), "the restore must use the newest keys");
    assertFalse(
        risen.answers("mistake." + ZONE, "192.0.2.1"), "the restore must omit later changes");
    risen.ctl("dnssec", "export", ZONE, directory.resolve("out").toString()).mustSucceed();
  }

  @Test
  void aRolloverSurvivesLeaderFailures() throws Exception {
    found(new TestCluster().withFastFailover());
    sign();
    await("the key is waiting for its DS record", _ -> status().contains("wanted"));
    publishDs();
    await("the DS record is detected in the parent zone", _ -> !status().contains("wanted"));
    var before = keys(alive());
    var leader = cluster.orElseThrow().awaitLeader(alive());
    alive().ctl("dnssec", "roll", ZONE).mustSucceed();
    leader.kill();
    // The new leader cannot know that the node has stopped answering with the old keys.
    await(
        "the rollover waits for the lost node",
        _ -> alive().ctl("status").text().contains("is waiting for node " + leader.name()));
    assertFalse(status().contains("wanted"));
    leader.start();
    await("the new key is waiting for its DS record", _ -> status().contains("wanted"));
    publishDs();
    await(
        "the old key is removed", node -> !keys(node).contains("\n") && !keys(node).equals(before));
    alive()
        .ctl("dnssec", "policy", "default", "--algorithm", "ed25519", "--denial", "nsec3")
        .mustSucceed();
    await(
        "the key of the new algorithm is waiting for its DS record",
        _ -> status().contains("wanted"));
    publishDs();
    await(
        "the old algorithm is removed",
        node -> !keys(node).contains("\n") && keys(node).contains(" 15 "));
    assertTrue(digests > 5, "too few versions of the zone had a ZONEMD record");
    alive().ctl("zone", "unsign", ZONE).mustSucceed();
    alive().ctl("record", "delete", PARENT, ZONE, "DS").mustSucceed();
    await("the zone is unsigned again", node -> keys(node).isEmpty());
    assertTrue(alive().ctl("zone", "export", ZONE).text().contains("host1"));
  }
}
