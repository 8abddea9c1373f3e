package io.swarmdns.server.it.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.peer.identity.IdentityDirectory;
import io.swarmdns.peer.identity.IssuerKey;
import io.swarmdns.server.it.AgingCluster;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.Pebble;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.ValidatingClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Repairs the key files that version 0.2.0 could leave behind. [ReleasedDamageIT] lets that
/// version do the damage.
class KeyRepairIT {
  @TempDir
  @SuppressWarnings("NullAway.Init") // injected by JUnit
  Path home;

  @Test
  void aLostIssuingKeyIsReplacedWithOrWithoutABackupKey() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var node = cluster.found("n1");
      var owner = withBackups(node);
      var resolver = new ValidatingClient("signed.test.");
      owner.load("signed.test", "");
      owner.run("zone sign signed.test");
      cluster.await("the zone is signed", () -> resolver.validates(node, List.of(), Instant.now()));
      resolver.trustCurrentKeys(node);

      loseIssuingKey(cluster, owner);
      owner.expect(3, "dnssec export signed.test " + home.resolve("keys"), "lacks the issuing key");
      owner.run("backup keygen " + home.resolve("bob"));
      owner.expect(1, "issuer repair --key " + home.resolve("bob.key"), "[alice]");
      owner.run("issuer repair --key " + home.resolve("alice.key"), "readable again");
      owner.run("record add signed.test kept A 192.0.2.1 --wait live");
      assertTrue(resolver.validates(node, List.of("kept.signed.test."), Instant.now()));
      owner.run("issuer repair --new-keys --yes", "needed no repair");

      loseIssuingKey(cluster, owner);
      owner.expect(
          2,
          "issuer repair --new-keys",
          "--key would keep the keys",
          "signed.test. loses its keys");
      var other = cluster.add("n2");
      other.daemon("join", cluster.token(node)).mustSucceed();
      owner.expect(3, "issuer repair --new-keys --yes", "n2 may still be able to decrypt");
      other.start();
      owner.await("issuer repair --new-keys --yes", "new DS record");
      cluster.await(
          "the old keys are gone", () -> !resolver.validates(node, List.of(), Instant.now()));
      resolver.removeDs();
      owner.run("record add signed.test new A 192.0.2.1");
      cluster.await(
          "the new keys sign",
          () ->
              resolver.validates(
                  node, List.of("kept.signed.test.", "new.signed.test."), Instant.now()));
    }
  }

  @Test
  void theRepairCoversTheKeysOfTheCertificate() throws Exception {
    Pebble.PROGRAM.assumeInstalled();
    try (var cluster = new TestCluster().inProcess();
        var ca = new Pebble(home)) {
      var node = cluster.found("n1");
      var owner = withBackups(node);
      owner.load("acme.test", "");
      ca.start(node, Duration.ofDays(90));
      var request = "certificate request" + ca.options() + " --accept-terms acme.test";
      owner.run(request);

      loseIssuingKey(cluster, owner);
      owner.run("issuer repair --key " + home.resolve("alice.key"), "readable again");
      owner.run("certificate renew");
      assertEquals(2, ca.logged("Issued certificate"));
      assertEquals(1, ca.logged("accounts in memory"));

      loseIssuingKey(cluster, owner);
      owner.run("issuer repair --new-keys --yes", "certificate request");
      owner.run(request);
      assertEquals(2, ca.logged("accounts in memory"));
    }
  }

  /// Leaves the node with only its first issuing key and an unrelated one.
  private static void loseIssuingKey(TestCluster cluster, Operator owner) throws Exception {
    var node = owner.node();
    long before = rotations(owner);
    owner.run("issuer replace --root-key " + node.rootKey());
    cluster.await("the seal is rotated", () -> rotations(owner) > before);
    node.stop();
    var directory = AgingCluster.identity(node);
    var identity = directory.load();
    var other =
        ClusterCa.withNewIssuer(
            IdentityDirectory.readRootKey(node.rootKey()), identity.root(), InstantSource.system());
    directory.writeIssuerKey(
        other.issuing().withSigner(identity.issuerKey().orElseThrow().signer()));
    node.start();
    cluster.awaitStable();
    owner.awaitRaised("issuer-key");
    owner.run("issuer replace --root-key " + node.rootKey());
    owner.awaitRaised("key-seal", "swarmctl issuer repair --key");
    owner.run("status", "except for signed zones");
  }

  private static long rotations(Operator owner) {
    return owner
        .run("audit")
        .lines()
        .filter(line -> line.contains("private keys was replaced"))
        .count();
  }

  @Test
  void aWrongSignerIsCorrectedAndItsBackupsNeedItsFingerprint() throws Exception {
    try (var cluster = new TestCluster(_ -> "default", List.of()).inProcess()) {
      var n1 = cluster.found("n1");
      var owner = withBackups(n1);
      owner.run("issuer replace --root-key " + n1.rootKey());
      var n2 = cluster.join(n1, "n2");
      cluster.awaitStable();
      var keys = AgingCluster.identity(n2).load().issuerKey().orElseThrow();
      assertEquals(AgingCluster.identity(n1).load().issuerKey().orElseThrow(), keys);
      n2.stop();
      n1.stop();
      AgingCluster.identity(n1).writeIssuerKey(new IssuerKey(keys.certificate(), keys.key()));
      n1.start();
      var wrong = BackupSigners.text(BackupSigners.fingerprint(keys.key()));
      owner.await("status", wrong);
      owner.load("after.test", "");
      owner.run("backup now");

      var key = home.resolve("alice.key");
      var restored = cluster.add("restored");
      var refused = restored.restore(n1.vault().toString(), key);
      assertEquals(1, refused.code(), refused.text());
      Operator.assertHas(refused.text(), "--signer " + wrong);
      Operator.assertHas(
          restored.restore(n1.vault().toString(), key, "--signer", wrong).mustSucceed(),
          "restoring 1 zone (");

      restored.start();
      cluster.await("the restored node is ready", restored::isReady);
      var heir = new Operator(restored, home);
      heir.run("backup now");
      heir.run("backup drill --key " + key);
      restored.stop();

      n2.start();
      cluster.await(
          "the signer is corrected",
          () -> AgingCluster.identity(n1).load().issuerKey().orElseThrow().equals(keys));
      owner.run("issuer show", wrong);
      owner.run("backup now");
      owner.run("status", "with each backup key");
      owner.run("backup drill --key " + key);
      assertFalse(owner.run("status").contains("with each backup key"));
      owner.run("backup verify " + n1.vault() + " --key " + key + " --signer " + wrong);
    }
  }

  @Test
  void aBackupKeyIsUpdatedIfTheFirstSignerIsLost() throws Exception {
    try (var cluster = new TestCluster(_ -> "default", List.of()).inProcess()) {
      var node = cluster.found("n1");
      var owner = withBackups(node);
      owner.run("issuer replace --root-key " + node.rootKey());
      node.stop();
      var keys = AgingCluster.identity(node).load().issuerKey().orElseThrow();
      AgingCluster.identity(node).writeIssuerKey(new IssuerKey(keys.certificate(), keys.key()));
      node.start();
      cluster.awaitStable();
      owner.awaitRaised("backup-signer");

      var updated = home.resolve("updated");
      owner.run("backup keygen " + updated + " --from " + home.resolve("alice.key"));
      owner.run("issuer replace --root-key " + node.rootKey());
      owner.run("issuer repair --use-signer --key " + updated + ".key");
      owner.run("backup now");
      owner.run("backup drill --key " + updated + ".key");
      cluster.await("the warnings end", () -> !owner.run("status").contains("backup key"));
    }
  }

  private Operator withBackups(TestNode node) throws IOException {
    Files.createDirectories(node.sharedVault());
    var owner = new Operator(node, home);
    owner.run("backup keygen " + home.resolve("alice"));
    owner.run("backup recipients add alice " + home.resolve("alice.pub"));
    owner.run("backup now");
    return owner;
  }
}
