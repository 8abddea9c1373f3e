package io.swarmdns.server.it;

import static io.swarmdns.server.it.AgingCluster.ZONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
      site.owner().run("status", "swarmctl issuer replace");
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
      var old = site.points(site.externalVault());

      for (var wrong : List.of(site.now().plus(Duration.ofDays(400)), Instant.ofEpochSecond(5))) {
        site.setClocks(site.nodes, wrong);
        owner.await("status", "the clock is in doubt");
        site.tryChange().mustSucceed();
        owner.run("backup now");
        owner.expect(3, "clock confirm --yes", "correct the wrong clock");
      }
      site.setClocks(site.nodes, site.now());
      site.await("the doubt has ended", () -> !site.status().contains("in doubt"));
      site.change();
      owner.run("record add " + ZONE + " last A 192.0.2.3 -m newest");
      owner.run("audit --author local --limit 1", "newest");
      owner.run("backup now");

      node.stop();
      site.skipDays(400);
      site.startAll();
      owner.await("status", "the clock is in doubt");
      site.change();
      assertTrue(site.points(site.externalVault()).containsAll(old));
      assertEquals(Set.of(), site.resolver.wantedDs(node), "the rollover waits");
      owner.run("zone list --deleted", "deleted.test");
      owner.load("recent.test", "");
      owner.run("zone delete recent.test --yes");

      site.confirmTime();
      site.await(
          "the old backups are pruned",
          () -> Collections.disjoint(old, site.points(site.externalVault())));
      site.await(
          "the keys have expired",
          () ->
              Files.readString(node.log())
                  .contains("DNSSEC keys of the deleted zone deleted.test"));
      assertFalse(owner.run("zone list --deleted", "recent.test").contains("deleted.test"));
      site.assertRestores(site.externalVault());
    }
  }
}
