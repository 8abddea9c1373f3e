package io.swarmdns.server.it.aging;

import static io.swarmdns.server.it.AgingCluster.ZONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.AgingCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The short counterparts of [DecadeIT].
class AgingIT {
  @TempDir
  @SuppressWarnings("NullAway.Init") // injected by JUnit
  Path home;

  @Test
  void replacedAndExpiredCertificatesLockNothingOut() throws Exception {
    try (var site = new AgingCluster(home)) {
      site.found();
      site.addRecipient();
      site.replaceIssuer();
      site.owner().await("audit", "private keys was replaced");
      site.replaceIssuer(20);
      site.join("backup");
      site.killAll();
      site.skipDays(35);
      site.renewIssuers();
      site.startAll();
      assertFalse(site.owner().run("status", "swarmctl issuer replace").contains("renew-issuer"));
      site.replaceIssuer();
      site.change();
    }
  }

  @Test
  void onlyConfirmedTimeDeletesData() throws Exception {
    try (var site = new AgingCluster(home)) {
      var node = site.found();
      var owner = site.owner();
      site.addRecipient();
      owner.load("deleted.test", "");
      owner.run("zone sign deleted.test");
      owner.run("zone delete deleted.test --yes");
      owner.run("pool create main --target 192.0.2.1 --target 192.0.2.2");
      owner.run("pool drain 192.0.2.1 --reason disks --for 2h");
      var old = site.points(site.externalVault());

      for (var wrong : List.of(site.now().plus(Duration.ofDays(400)), Instant.ofEpochSecond(5))) {
        site.setClocks(site.nodes, wrong);
        owner.awaitRaised("clock-doubt");
        site.tryChange().mustSucceed();
        owner.run(
            "group spread 1 --copies 1"); // A change of the groups wakes all jobs of the leader.

        owner.run("backup now");
        owner.expect(3, "clock confirm --yes", "correct the wrong clock");
      }
      site.setClocks(site.nodes, site.now());
      site.await("the doubt has ended", () -> !site.status().contains("in doubt"));
      site.change();
      owner.run("record add " + ZONE + " last A 192.0.2.3 -m newest");
      owner.run("audit --author local --limit 1", "newest");
      owner.run("pool show main", "disks");
      owner.run("backup now");

      node.stop();
      site.skipDays(400);
      site.startAll();
      owner.awaitRaised("clock-doubt");
      site.change();
      assertTrue(site.points(site.externalVault()).containsAll(old));
      assertEquals(Set.of(), site.resolver.wantedDs(node), "the rollover waits");
      owner.run("zone list --deleted", "deleted.test");
      owner.load("recent.test", "");
      owner.run("zone delete recent.test --yes");

      site.confirmTime();
      site.await(
          "the deleted zone has expired",
          () -> !owner.run("zone list --deleted", "recent.test").contains("deleted.test"));

      // The last backup before the jump was current until now, and still needs the keys.
      owner.run("backup now");
      assertFalse(Files.readString(node.log()).contains("DNSSEC keys of the deleted zone"));
      node.stop();
      site.skipDays(400);
      site.startAll();
      site.confirmTime();
      site.await(
          "the old backups are pruned",
          () -> Collections.disjoint(old, site.points(site.externalVault())));
      site.await(
          "the keys have expired",
          () ->
              Files.readString(node.log())
                  .contains("DNSSEC keys of the deleted zone deleted.test"));
      site.assertRestores(site.externalVault());
    }
  }

  @Test
  void wrongDatesDoNotMisleadARestoreToATime() throws Exception {
    try (var site = new AgingCluster(home)) {
      site.found();
      site.addRecipient();
      var owner = site.owner();
      owner.run("group spread 1 --copies 1");
      owner.load("quiet.test --group 1", "");
      owner.run("backup now");
      site.setClocks(site.nodes, site.now().plus(Duration.ofDays(15)));
      owner.run("record add quiet.test ahead A 192.0.2.1");
      site.setClocks(site.nodes, site.now());
      site.await(
          "the correction is marked",
          () -> site.cluster.logs().contains("placement group 1 has changes with future dates"));
      var time = site.now();

      owner.run("record add quiet.test later1 A 192.0.2.1");
      site.setClocks(site.nodes, site.now().minus(Duration.ofDays(2)));
      owner.run("record add quiet.test later2 A 192.0.2.1");
      owner.run("backup now");
      site.setClocks(site.nodes, site.now());

      owner.run(
          "backup restore --zone quiet.test --as copy.test --yes --key "
              + site.backupKey()
              + " --until "
              + time,
          "clock was set back");
      assertFalse(owner.run("record list copy.test", "ahead").contains("later"));
    }
  }
}
