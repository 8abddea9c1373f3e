package io.swarmdns.server.it.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.JavaProgram;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.peer.SoftHsmToken;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.AlgorithmParameters;
import java.security.KeyFactory;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPrivateKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Type;

/// Tests DNSSEC signing with keys in an HSM that all primary nodes share, using SoftHSM. Each node
/// accesses the token files through its own symbolic link, so deleting that link disconnects the
/// node from the HSM.
class HsmIT {
  private static final Program SIGNER = new Program("dnssec-signzone", "bind9-utils");
  private static final String ZONE = "signed.test.";
  private static final String TEXT =
      "$TTL 1\n@ SOA ns.example.net. host 1 60 60 600 1\n@ NS ns.example.net.\n";

  @TempDir private Path directory;
  private Optional<TestCluster> cluster = Optional.empty();
  private final List<TestNode> nodes = new ArrayList<>();

  @BeforeEach
  void setUp() throws Exception {
    SoftHsmToken.TOOL.assumeInstalled();
    cluster = Optional.of(new TestCluster().withFastFailover());
  }

  @AfterEach
  void stop() throws IOException {
    if (cluster.isPresent()) {
      cluster.get().close();
    }
  }

  private TestCluster cluster() {
    return cluster.orElseThrow();
  }

  private static Path link(TestNode node) {
    return node.softHsmConfig().resolveSibling("device");
  }

  /// Starts a node that has access to the HSM.
  private void start(String name, SoftHsmToken hsm) throws Exception {
    var node = cluster().add(name);
    Files.writeString(
        node.configuration(),
        "signing: {device-library: %s, device-token: %s, device-pin-file: pin}\n"
            .formatted(SoftHsmToken.LIBRARY, SoftHsmToken.LABEL),
        StandardOpenOption.APPEND);
    Files.writeString(node.softHsmConfig().resolveSibling("pin"), SoftHsmToken.PIN + "\n");
    SoftHsmToken.configure(node.softHsmConfig(), link(node));
    Files.createSymbolicLink(link(node), hsm.tokens());
    if (nodes.isEmpty()) {
      node.init();
    } else {
      node.join(cluster().token(nodes.getFirst())).mustSucceed();
    }
    node.start();
    nodes.add(node);
    if (nodes.size() == 1) {
      cluster().await(name + " is ready", node::isReady); // the other nodes join through this one
    }
  }

  /// Returns the leader's name, or an empty string if there is no leader.
  private String leader() throws Exception {
    return cluster().leader(nodes.getFirst());
  }

  private JavaProgram.Result edit(TestNode at, String address) throws Exception {
    return at.ctl("record", "set", ZONE, "www", "A", address, "--ttl", "1");
  }

  private static boolean usesHsm(TestNode node) throws Exception {
    try {
      return node.metric("swarmdns_signing_device_up") == 1;
    } catch (IOException e) {
      return true; // the request can time out on a busy machine
    }
  }

  private static boolean isSigned(TestNode node) throws IOException {
    return node.query(ZONE, Type.DNSKEY).filter(keys -> !keys.isEmpty()).isPresent();
  }

  private static long keysIn(SoftHsmToken hsm) throws IOException {
    try (var files = Files.walk(hsm.tokens())) {
      long objects =
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> name.endsWith(".object") && !name.equals("token.object"))
              .count();
      return objects / 2; // each key has a private and a public object
    }
  }

  private static boolean setPolicy(TestNode node, String... options) throws Exception {
    var command = new ArrayList<>(List.of("dnssec", "policy", "default"));
    command.addAll(List.of(options));
    return node.ctl(command.toArray(String[]::new)).code() == 0;
  }

  /// Signs the zone with keys that are generated in the HSM.
  private void sign() throws Exception {
    var first = nodes.getFirst();
    var text = Files.writeString(directory.resolve("text"), TEXT);
    first.ctl("zone", "import", ZONE, text.toString()).mustSucceed();
    cluster().await("the cluster supports HSM keys", () -> setPolicy(first, "--device", "true"));
    assertTrue(setPolicy(first, "--two-keys", "true", "--key-ttl", "1", "--propagation", "1"));
    first.ctl("zone", "sign", ZONE).mustSucceed();
    for (var node : nodes) {
      cluster().await("the zone is signed", () -> isSigned(node));
    }
  }

  @Test
  @Tag("long")
  void leadershipMovesToANodeWithHsmAccess() throws Exception {
    var hsm = SoftHsmToken.create(directory);
    start("n1", hsm);
    start("n2", hsm);
    start("n3", hsm);
    for (var node : nodes) {
      cluster().await(node.name() + " is ready", node::isReady);
    }
    sign();
    var deprived = cluster().named(leader());
    Files.delete(link(deprived));
    cluster()
        .await(
            "another node is the leader", () -> !List.of("", deprived.name()).contains(leader()));
    cluster().await("edits are signed", () -> edit(deprived, "192.0.2.1").code() == 0);
  }

  @Test
  void editsAreRejectedIfNoNodeHasHsmAccess() throws Exception {
    var hsm = SoftHsmToken.create(directory);
    start("n1", hsm);
    sign();
    var node = nodes.getFirst();
    edit(node, "192.0.2.1").mustSucceed();
    Files.delete(link(node));
    var why = edit(node, "192.0.2.2").text();
    assertTrue(why.contains("this node cannot sign the zone: "), why);
    cluster().await("the metric reports the HSM as down", () -> !usesHsm(node));
    var warnings = node.ctl("status", "-o", "json").text();
    assertTrue(warnings.contains("cannot use all DNSSEC keys"), warnings);
    cluster()
        .await(
            "the DNSSEC status reports the unusable keys",
            () ->
                node.ctl("dnssec", "status", ZONE, "-o", "json")
                    .text()
                    .contains("no primary node can use its keys"));
    assertTrue(isSigned(node) && node.answers("www." + ZONE, "192.0.2.1"));
    Files.createSymbolicLink(link(node), hsm.tokens());
    cluster().await("edits are signed again", () -> edit(node, "192.0.2.3").code() == 0);
  }

  @Test
  void retiredKeysAreDeletedFromTheHsm() throws Exception {
    var hsm = SoftHsmToken.create(directory);
    start("n1", hsm);
    sign();
    var node = nodes.getFirst();
    assertEquals(2, keysIn(hsm));
    var export = node.ctl("dnssec", "export", ZONE, directory.resolve("out").toString());
    assertTrue(
        export.text().contains("cannot export private keys that are stored in the HSM"),
        export.text());
    var before = sorted(node);
    assertTrue(setPolicy(node, "--propagation", "3600")); // keeps the old key during the count
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      // Each command generates a key, and all but one lose the race to commit it.
      Callable<String> roll = () -> node.ctl("dnssec", "roll", ZONE, "--zsk").mustSucceed();
      for (var rolled : threads.invokeAll(List.of(roll, roll, roll))) {
        rolled.get();
      }
    }
    assertEquals(3, keysIn(hsm));
    assertTrue(setPolicy(node, "--propagation", "1"));
    cluster().await("the old key is deleted from the HSM", () -> keysIn(hsm) == 2);
    assertNotEquals(before, sorted(node));
  }

  private void run(String... command) throws Exception {
    var process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), said);
  }

  /// Imports a private key from a BIND key file into the HSM.
  private void copyKeyToHsm(Path file, String label, SoftHsmToken hsm) throws Exception {
    var hidden =
        Files.readAllLines(file).stream()
            .filter(line -> line.startsWith("PrivateKey: "))
            .map(line -> Base64.getDecoder().decode(line.substring("PrivateKey: ".length())))
            .findFirst()
            .orElseThrow();
    var curve = AlgorithmParameters.getInstance("EC");
    curve.init(new ECGenParameterSpec("secp256r1"));
    var key =
        KeyFactory.getInstance("EC")
            .generatePrivate(
                new ECPrivateKeySpec(
                    new BigInteger(1, hidden), curve.getParameterSpec(ECParameterSpec.class)));
    var pem =
        Files.writeString(
            directory.resolve(label + ".pem"),
            "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
                .formatted(Base64.getMimeEncoder().encodeToString(key.getEncoded())));
    hsm.run(
        "--import",
        pem.toString(),
        "--token",
        SoftHsmToken.LABEL,
        "--label",
        label,
        "--id",
        label.equals("ksk") ? "0a" : "0b",
        "--pin",
        SoftHsmToken.PIN);
  }

  @Test
  @Tag("long")
  void aNodeWithOtherKeysUnderTheSameLabelsSignsNothing() throws Exception {
    var hsm = SoftHsmToken.create(directory);
    var swapped = SoftHsmToken.create(directory.resolve("swapped"));
    signWithBind();
    copyKeys(hsm, "ksk", "zsk");
    copyKeys(swapped, "zsk", "ksk");
    start("n1", hsm);
    var first = nodes.getFirst();
    first.ctl("zone", "import", ZONE, directory.resolve("signed").toString()).mustSucceed();
    cluster()
        .await(
            "the keys are imported",
            () -> first.ctl("dnssec", "import", ZONE, "--device-key", "ksk,zsk").code() == 0);
    start("n2", swapped);
    start("n3", swapped);
    cluster().awaitStable();
    edit(first, "192.0.2.1").mustSucceed();
    first.kill();
    var other = nodes.getLast();
    cluster()
        .await(
            "the new leader refuses to sign",
            () -> edit(other, "192.0.2.2").text().contains("does not match the zone's DNSKEY"));
    assertTrue(other.answers("www." + ZONE, "192.0.2.1"));
    first.start();
    cluster()
        .await(
            "the node with the right keys leads again", () -> edit(other, "192.0.2.3").code() == 0);
    other.ctl("dnssec", "check", ZONE).mustSucceed();
  }

  private void signWithBind() throws Exception {
    SIGNER.assumeInstalled();
    Files.writeString(directory.resolve("text"), TEXT);
    for (var flag : new String[][] {{"-f", "KSK"}, {"-n", "ZONE"}}) {
      run("dnssec-keygen", "-a", "ECDSAP256SHA256", flag[0], flag[1], ZONE);
    }
    run("dnssec-signzone", "-S", "-o", ZONE, "-f", "signed", "text");
  }

  private void copyKeys(SoftHsmToken hsm, String kskLabel, String zskLabel) throws Exception {
    try (var files = Files.list(directory)) {
      for (var file : files.filter(each -> each.toString().endsWith(".private")).toList()) {
        var shown = Path.of(file.toString().replace(".private", ".key"));
        copyKeyToHsm(
            file, Files.readString(shown).contains("DNSKEY 257") ? kskLabel : zskLabel, hsm);
      }
    }
  }

  @Test
  @Tag("long")
  void aZoneWithKeysInTheHsmIsImported() throws Exception {
    var hsm = SoftHsmToken.create(directory);
    signWithBind();
    copyKeys(hsm, "ksk", "zsk");
    start("n1", hsm);
    var node = nodes.getFirst();
    node.ctl("zone", "import", ZONE, directory.resolve("signed").toString()).mustSucceed();
    var before = sorted(node);
    cluster()
        .await(
            "the cluster supports HSM keys",
            () ->
                importKeys(node, "ksk,none")
                    .contains("the HSM has no key with the label or ID none"));
    assertTrue(importKeys(node, "ksk").contains("private keys are missing for the DNSKEY records"));
    assertTrue(importKeys(node, "ksk,0b").contains(ZONE));
    edit(node, "192.0.2.1").mustSucceed();
    assertEquals(before, sorted(node));
  }

  private static String importKeys(TestNode node, String keys) throws Exception {
    return node.ctl("dnssec", "import", ZONE, "--device-key", keys).text();
  }

  private static String sorted(TestNode node) throws IOException {
    return node.query(ZONE, Type.DNSKEY).orElse(List.of()).stream()
        .sorted()
        .collect(Collectors.joining("\n"));
  }
}
