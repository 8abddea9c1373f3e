package io.swarmdns.server.it.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.ZoneVerifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Type;

/// Tests signing with an offline KSK, and multi-signer DNSSEC with two clusters. The zone must pass
/// `dnssec-verify` at all times.
class OfflineKskAndMultiSignerIT {
  private static final String ZONE = "signed.test.";
  private static final String PARENT = "test.";

  /// All TTLs are one second, so that rollovers are fast.
  private static final String TEXT =
      "$TTL 1\n@ SOA ns.example.net. host 1 60 60 600 1\n@ NS ns.example.net.\n* TXT wildcard\n";

  @TempDir private Path directory;
  private final List<TestCluster> clusters = new ArrayList<>();

  @BeforeEach
  void checkTool() {
    ZoneVerifier.assumeInstalled();
  }

  @AfterEach
  void stop() throws Exception {
    for (var cluster : clusters) {
      cluster.close();
    }
  }

  /// Starts a single-node cluster that signs the zone.
  private TestNode signer(String name) throws Exception {
    var cluster = new TestCluster().inProcess();
    clusters.add(cluster);
    var node = cluster.found(name);
    cluster.await("the node is ready", node::isReady);
    var text = Files.writeString(directory.resolve("text"), TEXT);
    node.ctl("zone", "import", ZONE, text.toString()).mustSucceed();
    node.ctl("grant", "transfer", ZONE, "--from", "127.0.0.0/8").mustSucceed();
    cluster.await(
        "the DNSSEC policy is accepted",
        () ->
            node.ctl("dnssec", "policy", "default", "--key-ttl", "1", "--propagation", "1").code()
                == 0);
    node.ctl("zone", "sign", ZONE).mustSucceed();
    return node;
  }

  /// A condition to wait for.
  @FunctionalInterface
  private interface Condition {
    boolean holds() throws Exception;
  }

  private void await(String what, Condition state, TestNode... nodes) throws Exception {
    clusters
        .getFirst()
        .await(
            what,
            () -> {
              for (var node : nodes) {
                new ZoneVerifier(directory).verify(node, ZONE);
              }
              return state.holds();
            });
  }

  private static Set<String> keys(TestNode node) throws Exception {
    return new HashSet<>(node.query(ZONE, Type.DNSKEY).orElse(List.of()));
  }

  private static boolean isWanted(TestNode node) throws Exception {
    return node.ctl("dnssec", "keys", ZONE).text().contains("wanted");
  }

  /// Adds the DS record to the parent zone, which is in the same cluster.
  private void publishDs(TestNode node) throws Exception {
    await("a key is waiting for its DS record", () -> isWanted(node), node);
    var records =
        node.ctl("dnssec", "ds", ZONE).text().lines().map(line -> line.split(" DS ", 2)[1]);
    var set =
        Stream.of(Stream.of("record", "set", PARENT, ZONE, "DS"), records, Stream.of("--ttl", "1"))
            .flatMap(each -> each);
    node.ctl(set.toArray(String[]::new)).mustSucceed();
    await("the DS record is detected in the parent zone", () -> !isWanted(node), node);
  }

  private static void assertRefused(String why, TestNode node, String... arguments)
      throws Exception {
    var ran = node.ctl(arguments);
    assertNotEquals(0, ran.code());
    assertTrue(ran.text().contains(why), ran::text);
  }

  private String path(String name) {
    return directory.resolve(name).toString();
  }

  /// Signs the key signing request with the offline KSK, and imports the response.
  private void sign(TestNode node, String... more) throws Exception {
    var request = path("request");
    var response = path("response");
    var sign =
        Stream.concat(Stream.of("dnssec", "sign-request", request, response), Stream.of(more));
    node.ctl(sign.toArray(String[]::new)).mustSucceed();
    node.ctl("dnssec", "import-response", ZONE, response).mustSucceed();
  }

  private String ksk(String keys) throws Exception {
    try (var files = Files.list(directory.resolve(keys))) {
      return files
          .map(Path::toString)
          .filter(name -> name.endsWith(".private"))
          .collect(Collectors.joining());
    }
  }

  @Test
  void anOfflineKskSignsMonthsInAdvance() throws Exception {
    var node = signer("n1");
    node.ctl("zone", "create", PARENT, "--ns", "ns.example.net.").mustSucceed();
    var address = node.dns().getAddress().getHostAddress() + ":" + node.dns().getPort();
    node.ctl("dnssec", "policy", "default", "--parent", address).mustSucceed();
    publishDs(node);
    var online = keys(node);
    await(
        "the key signing request is written",
        () -> node.ctl("dnssec", "request", ZONE, path("request")).code() == 0,
        node);
    sign(node, "--new-key", path("keys"));
    publishDs(node);
    await("the old key is removed", () -> keys(node).size() == 2, node);
    var first = keys(node);
    assertTrue(online.stream().noneMatch(first::contains));

    assertRefused("because it is kept offline", node, "dnssec", "roll", ZONE);
    node.ctl("dnssec", "roll", ZONE, "--zsk").mustSucceed();
    node.ctl("dnssec", "request", ZONE, path("request")).mustSucceed();
    sign(node, "--key", ksk("keys"));
    await(
        "the new ZSK has replaced the old one",
        () -> keys(node).size() == 2 && !keys(node).equals(first),
        node);

    node.ctl("dnssec", "request", ZONE, path("request"), "--online").mustSucceed();
    sign(node, "--key", ksk("keys"));
    publishDs(node);
    await(
        "the offline KSK is no longer needed",
        () -> !node.ctl("dnssec", "status", ZONE).text().contains("KSK SIGNED"),
        node);
    await("the offline KSK's DNSKEY record is withdrawn", () -> keys(node).size() == 2, node);
    node.ctl("dnssec", "roll", ZONE).mustSucceed();
  }

  /// The zone is signed with BIND's tools, and the cluster never receives the private KSK.
  @Test
  void aZoneWithAnOfflineKskIsImported() throws Exception {
    var bind = Files.createDirectory(directory.resolve("bind"));
    Files.writeString(bind.resolve("text"), TEXT);
    var ksk = SigningIT.run(bind, "dnssec-keygen", "-q", "-a", "13", "-f", "KSK", ZONE).strip();
    var zsk = SigningIT.run(bind, "dnssec-keygen", "-q", "-a", "13", ZONE).strip();
    SigningIT.run(bind, "dnssec-signzone", "-S", "-o", ZONE, "-f", "signed", "text");
    var cluster = new TestCluster().inProcess();
    clusters.add(cluster);
    var node = cluster.found("n1");
    cluster.await("the node is ready", node::isReady);
    node.ctl("zone", "import", ZONE, bind.resolve("signed").toString()).mustSucceed();
    node.ctl("grant", "transfer", ZONE, "--from", "127.0.0.0/8").mustSucceed();
    var before = keys(node);
    var file = bind.resolve(zsk + ".private").toString();
    assertRefused("--offline-ksk", node, "dnssec", "import", ZONE, file);
    await(
        "the ZSK is imported",
        () -> node.ctl("dnssec", "import", ZONE, file, "--offline-ksk").code() == 0,
        node);
    node.ctl("record", "set", ZONE, "www", "A", "192.0.2.1").mustSucceed();
    await("edits are signed", () -> node.answers("www." + ZONE, "192.0.2.1"), node);
    node.ctl("dnssec", "request", ZONE, path("request")).mustSucceed();
    sign(node, "--key", bind.resolve(ksk + ".private").toString());
    await("CDS is signed", () -> !node.query(ZONE, Type.CDS).orElse(List.of()).isEmpty(), node);
    assertEquals(before, keys(node));
  }

  @Test
  void twoClustersSignOneZone() throws Exception {
    var one = signer("n1");
    var two = signer("m1");
    await(
        "both clusters sign the zone",
        () -> keys(one).size() == 1 && keys(two).size() == 1,
        one,
        two);
    assertNotEquals(keys(one), keys(two));
    var ofOne = keys(one).iterator().next();
    var ofTwo = keys(two).iterator().next();
    one.ctl("dnssec", "foreign", "add", ZONE, ZONE + "\t1 in dnskey " + ofTwo + " ; theirs")
        .mustSucceed();
    // The second operator queries the first one, whose DNSKEY RRset already has both keys.
    var added =
        two.ctl("dnssec", "foreign", "add", ZONE, "@ DNSKEY " + ofOne + "\n@ DNSKEY " + ofTwo);
    added.mustSucceed();
    assertTrue(added.toString().contains("skipped key"), added.toString());
    await(
        "both clusters publish both keys",
        () -> keys(one).size() == 2 && keys(one).equals(keys(two)),
        one,
        two);
    await(
        "both clusters publish both CDS records",
        () ->
            one.query(ZONE, Type.CDS).orElse(List.of()).size() == 2
                && two.query(ZONE, Type.CDS).orElse(List.of()).size() == 2,
        one,
        two);
    assertEquals(2, one.ctl("dnssec", "ds", ZONE).text().lines().count());
    one.ctl("dnssec", "roll", ZONE).mustSucceed();
    assertTrue(one.ctl("dnssec", "status", ZONE).text().contains("dnssec foreign confirm"));
    assertNotEquals(0, one.ctl("dnssec", "foreign", "servers", ZONE, "ns.example").code());
    one.ctl("dnssec", "foreign", "servers", ZONE).mustSucceed();
    one.ctl("dnssec", "foreign", "confirm", ZONE).mustSucceed();
    assertNotEquals(0, one.ctl("dnssec", "foreign", "confirm", ZONE).code());
    var tag = two.ctl("dnssec", "status", ZONE, "-o", "json").text();
    one.ctl(
            "dnssec",
            "foreign",
            "remove",
            ZONE,
            tag.replaceAll("(?s).*\"key_tags\":\\[(\\d+).*", "$1"))
        .mustSucceed();
    await("the foreign key is removed", () -> !keys(one).contains(ofTwo), one);
  }
}
