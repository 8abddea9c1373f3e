package io.swarmdns.server.it.upgrade;

import static io.swarmdns.server.it.AgingCluster.ZONE;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.server.it.AgingCluster;
import io.swarmdns.server.it.Operator;
import io.swarmdns.testkit.peer.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Lets version 0.2.0 damage clusters, and follows the upgrade notes to repair them; see
/// `scripts/soak repair`.
@EnabledIfSystemProperty(named = "swarmdns.released", matches = ".+")
class ReleasedDamageIT {
  @TempDir
  @SuppressWarnings("NullAway.Init") // injected by JUnit
  Path home;

  private AgingCluster released() throws Exception {
    return new AgingCluster(home, Optional.of(Path.of(System.getProperty("swarmdns.released"))));
  }

  @Test
  void keysAreRepairedAfterTheSecondReplacement() throws Exception {
    try (var site = released()) {
      var first = site.found();
      site.join("primary");
      site.addRecipient();
      site.replaceIssuer();
      site.await(
          "the seal is rotated",
          () -> Files.readString(first.log()).contains("rotating the secret"));
      first.ctlProcess("dnssec export " + ZONE + " " + home.resolve("before")).mustSucceed();
      site.change();
      site.replaceIssuer();
      var check = first.ctlProcess("dnssec export " + ZONE + " " + home.resolve("after"));
      assertNotEquals(0, check.code());
      Operator.assertHas(check.text(), "internal error");
      site.change();

      site.upgrade();
      site.owner().await("status", "swarmctl issuer repair --key");
      site.owner().run("issuer repair --key " + site.backupKey());
      site.replaceIssuer();
      site.killAll();
      site.startAll();
      site.change();
      site.owner().run("backup now");
      site.assertRestores(site.externalVault());
    }
  }

  @Test
  void aPublishedWrongSignerIsCorrected() throws Exception {
    try (var site = released()) {
      var first = site.found();
      site.addRecipient();
      site.owner().await("backup list --files", first.name());
      Thread.sleep(Duration.ofSeconds(16)); // The release publishes its signer every 15 seconds.
      site.replaceIssuer();
      var late = site.join("primary");
      site.owner().run("node drain " + first.name());
      site.owner().run("node undrain " + first.name());
      site.owner().await("audit", "backups are signed by another key"); // The release's wording.
      site.change();
      site.owner().run("backup now");
      var damaged = home.resolve("damaged");
      new Program("cp", "coreutils")
          .run(home, List.of("-r", site.externalVault().toString(), damaged.toString()))
          .mustSucceed();
      var wrong =
          BackupSigners.text(
              BackupSigners.fingerprint(
                  AgingCluster.identity(late).load().issuerKey().orElseThrow().signer()));

      site.upgrade();
      Operator.assertHas(
          site.restore(site.add(), damaged).text(), "nothing was restored", "--signer " + wrong);
      site.assertRestores(damaged, "--signer", wrong);
      site.await(
          "the signer is corrected",
          () -> Files.readString(late.log()).contains("adopted the cluster's backup signer"));
      site.change();
      site.owner().run("backup now");
      site.owner().run("backup drill --key " + site.backupKey());
      site.assertRestores(site.externalVault());
      site.assertRestores(late.vault());
    }
  }

  @Test
  void everythingResumesAfterAFutureDate() throws Exception {
    try (var site = released()) {
      var first = site.found();
      var peer = site.join("primary");
      site.addRecipient();
      site.setClocks(List.of(first), site.now().plus(Duration.ofDays(15)));
      site.owner().run("dnssec roll " + ZONE + " --zsk");
      site.tryChange().mustSucceed();
      site.owner().run("backup now");
      site.setClocks(site.nodes, site.now());
      site.change();
      site.owner().run("backup now");
      assertNotEquals(site.points(first.vault()).getLast(), site.points(peer.vault()).getLast());

      site.upgrade();
      site.await(
          "the times are corrected", () -> site.cluster.logs().contains("dated in the future\n"));
      site.change();
      site.owner().run("record add " + ZONE + " last A 192.0.2.3 -m newest");
      site.owner().run("audit --author local --limit 1", "newest");
      site.owner().run("backup now");
      site.assertRestores(peer.vault());
      for (int day = 0; site.resolver.usedZsks() == 1; day++) {
        assertTrue(day < 5, "the rollover waits for the wrong date");
        site.skipDays(1);
        site.confirmTime();
        site.change();
      }
    }
  }
}
