package io.swarmdns.server.it.aging;

import static io.swarmdns.server.it.AgingCluster.ZONE;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.server.it.AgingCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Takes two primary nodes, a witness and a backup node through ten years; see `scripts/soak
/// decade`.
@EnabledIfSystemProperty(named = "decade.seed", matches = ".+")
class DecadeIT {
  private static final int YEARS = 10;
  private static final int EVENTS_PER_YEAR = 3;
  private static final Duration WRONG_CLOCK_PERIOD = Duration.ofSeconds(6);

  private enum Event {
    REPLACE_ISSUER,
    LET_ISSUER_EXPIRE,
    REPLACE_NODE,
    REPLACE_RECIPIENT,
    REPLACE_TSIG_KEY,
    ROLL_KSK,
    RECOVER,
    RESTORE,
    SHUT_DOWN_ONE,
    SHUT_DOWN_ALL,
    ONE_WRONG_CLOCK,
    ALL_CLOCKS_WRONG
  }

  private final long seed = Long.getLong("decade.seed", 0);
  private final RandomGenerator random = new SplittableRandom(seed);
  private final Deque<Event> events = new ArrayDeque<>();
  private final long startNanos = System.nanoTime();
  private String tsigKey = "";
  private int grants;
  private int prunedYears;

  /// The backups that had a successor at the start of the previous year, and their cluster.
  private List<ObjectName> superseded = List.of();

  private String supersededCluster = "";

  @SuppressWarnings("NullAway.Init") // created before each test
  private AgingCluster site;

  @BeforeEach
  void create(@TempDir Path home) throws Exception {
    site = new AgingCluster(home);
  }

  @AfterEach
  void close() throws IOException {
    site.close();
  }

  @Test
  void tenYearsOfMaintenanceLoseNothing() throws Exception {
    site.found();
    site.addRecipient();
    joinOthers();
    passDays(2);
    site.await(
        "the zone requests a DS record", () -> !site.resolver.wantedDs(site.first()).isEmpty());
    site.owner().run("dnssec ds " + ZONE + " --published");
    for (int year = 1; year <= YEARS; year++) {
      runYear(year);
    }
    // The first year has nothing to prune, and each of up to three restores interrupts two years.
    assertTrue(prunedYears >= YEARS - 7, "years with pruning: " + prunedYears);
    assertTrue(site.resolver.usedZsks() >= YEARS / 2, "ZSKs: " + site.resolver.usedZsks());
    report(
        "passed, with %d ZSKs and pruning in %d years"
            .formatted(site.resolver.usedZsks(), prunedYears));
  }

  private void runYear(int year) throws Exception {
    var end = site.now().plus(Duration.ofDays(367));
    if (site.status().contains("issuing certificate expires") || year % 3 == 0) {
      site.replaceIssuer();
    }
    var deleted = deleteZone();
    site.owner().run("backup now");
    var old = site.supersededPoints();
    assertFalse(old.isEmpty());
    var clusterId = site.clusterId();
    for (int i = 0; i < EVENTS_PER_YEAR; i++) {
      var event = nextEvent();
      report("year " + year + ": " + event);
      run(event);
      site.cluster.awaitStable();
      site.change();
      passDays(
          i == EVENTS_PER_YEAR - 1
              ? Duration.between(site.now(), end).toDays() + 1
              : random.nextInt(2, 60));
    }
    site.await(
        "the deleted zone has expired",
        () -> !site.owner().run("zone list --deleted").contains(deleted));
    // Thinning can replace a successor with a backup that is a month younger, so one year may not
    // suffice.
    if (supersededCluster.equals(site.clusterId())) {
      site.await(
          "the backups from before last year are pruned",
          () ->
              Collections.disjoint(superseded, site.points(site.externalVault()))
                  && Collections.disjoint(superseded, site.points(site.first().vault())));
      prunedYears++;
    }
    superseded = old;
    supersededCluster = clusterId;
    report("year " + year + ": restart and restore");
    site.killAll();
    site.startAll();
    site.change();
    site.owner().run("backup now");
    site.assertRestores(site.externalVault());
    site.await(
        "no problem with keys or clocks remains",
        () ->
            Stream.of("clock", "decrypted", "issuing key", "signs backups", "not backed up")
                .noneMatch(site.status()::contains));
  }

  /// Draws without replacement, so that every event occurs at least twice.
  private Event nextEvent() {
    if (events.isEmpty()) {
      var all = new ArrayList<>(List.of(Event.values()));
      all.addAll(List.of(Event.values()));
      all.addAll(
          List.of(
              Event.REPLACE_ISSUER,
              Event.REPLACE_NODE,
              Event.REPLACE_NODE,
              Event.ONE_WRONG_CLOCK,
              Event.ALL_CLOCKS_WRONG,
              Event.ALL_CLOCKS_WRONG));
      Collections.shuffle(all, random);
      events.addAll(all);
    }
    return events.remove();
  }

  private void run(Event event) throws Exception {
    switch (event) {
      case REPLACE_ISSUER -> site.replaceIssuer();
      case LET_ISSUER_EXPIRE -> letIssuerExpire();
      case REPLACE_NODE -> replace(List.of(any(site.nodes)));
      case REPLACE_RECIPIENT -> site.replaceRecipient();
      case REPLACE_TSIG_KEY -> replaceTsigKey();
      case ROLL_KSK -> rollKsk();
      case RECOVER -> recover();
      case RESTORE -> {
        site.restoreAndCarryOn();
        joinOthers();
      }
      case SHUT_DOWN_ONE -> shutDownOne();
      case SHUT_DOWN_ALL -> shutDownAll();
      case ONE_WRONG_CLOCK -> setWrongClocks(List.of(any(site.nodes)));
      case ALL_CLOCKS_WRONG -> setWrongClocks(site.nodes);
    }
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private void report(String text) {
    System.out.printf(
        "seed %d, %d s: %s%n",
        seed, Duration.ofNanos(System.nanoTime() - startNanos).toSeconds(), text);
  }

  private void passDays(long days) throws Exception {
    site.skipDays(days);
    site.confirmTime();
    site.awaitValid();
    site.awaitCertificates();
  }

  private void joinOthers() throws Exception {
    for (var role : List.of("primary", "witness", "backup")) {
      site.join(role);
    }
    site.owner().run("group spread 1 --copies 2");
    site.await(
        "the placement group accepts the zone",
        () -> site.first().ctl("zone", "move", ZONE, "1").code() == 0);
    site.cluster.awaitStable();
  }

  private String deleteZone() throws IOException {
    var zone = site.unique("deleted") + ".test";
    site.owner().load(zone, "www A 192.0.2.1\n");
    site.owner().run("zone delete " + zone + " --yes");
    return zone;
  }

  private void letIssuerExpire() throws Exception {
    site.replaceIssuer(20);
    site.killAll();
    site.skipDays(25);
    site.renewIssuers();
    site.startAll();
    site.replaceIssuer();
  }

  private void replace(List<TestNode> lost) throws Exception {
    for (var node : lost) {
      node.close();
      site.nodes.remove(node);
      site.await(
          node.name() + " is removed",
          () -> site.first().ctl("node", "remove", node.name(), "--yes", "--force").code() == 0);
    }
    for (var node : lost) {
      site.join(site.role(node));
    }
  }

  private void replaceTsigKey() throws Exception {
    var former = tsigKey;
    tsigKey = site.unique("transfer");
    site.owner().run("key create " + tsigKey);
    site.owner().run("grant transfer " + ZONE + " --key " + tsigKey);
    if (!former.isEmpty()) {
      site.owner().run("revoke " + grants);
      site.owner().run("key delete " + former);
    }
    grants++;
    site.owner().run("key list", tsigKey);
  }

  private void rollKsk() throws Exception {
    site.owner().run("dnssec roll " + ZONE + " --ksk");
    for (int step = 0; !site.resolver.followCds(site.first()); step++) {
      assertTrue(step < 8, () -> site.owner().run("dnssec status " + ZONE));
      passDays(2);
      // Rollovers pause after each step of the clock, until the confirmation has reached the
      // leader.
      Thread.sleep(Duration.ofSeconds(5));
    }
    site.owner().run("dnssec ds " + ZONE + " --published");
  }

  private void recover() throws Exception {
    var survivor = any(site.primaries());
    site.cluster.awaitStable();
    var lost =
        site.nodes.stream()
            .filter(node -> node != survivor && !site.role(node).equals("backup"))
            .toList();
    lost.forEach(TestNode::close);
    survivor.stop();
    survivor.daemon("recover", "--i-know-that-edits-may-be-lost").mustSucceed();
    survivor.start();
    site.await(
        "the survivor accepts changes", () -> survivor.isReady() && site.tryChange().code() == 0);
    replace(lost);
  }

  private void shutDownOne() throws Exception {
    any(site.nodes).stop();
    passDays(random.nextInt(12, 50));
    if (random.nextBoolean()) {
      site.replaceIssuer();
    }
    site.startAll();
  }

  private void shutDownAll() throws Exception {
    var deleted = deleteZone();
    site.killAll();
    site.skipDays(random.nextInt(35, 60));
    site.startAll();
    site.change();
    site.owner().run("zone undelete " + deleted);
  }

  private void setWrongClocks(List<TestNode> wrong) throws Exception {
    var deleted = deleteZone();
    site.owner().run("backup now");
    var newest = site.points(site.externalVault()).getLast();
    var errors =
        List.of(
            Duration.ofHours(2),
            Duration.ofDays(15),
            Duration.ofDays(400),
            Duration.ofDays(3_650),
            Duration.ofHours(-2),
            Duration.ofDays(-400),
            Duration.between(site.now(), Instant.EPOCH).plusSeconds(5));
    var time = site.now().plus(any(errors));
    report(
        "  "
            + wrong.stream().map(site::role).toList()
            + " at "
            + time
            + " instead of "
            + site.now());
    site.setClocks(wrong, time);
    var _ = site.tryChange("--timeout", "3s");
    if (random.nextBoolean()) {
      var node = any(wrong);
      node.kill();
      node.start();
    }
    Thread.sleep(WRONG_CLOCK_PERIOD);
    site.setClocks(wrong, site.now());
    site.awaitCertificates();
    site.cluster.awaitStable();
    site.owner().run("zone undelete " + deleted);
    assertTrue(site.points(site.externalVault()).contains(newest));
    site.owner().run("backup now");
    var backupNode =
        site.nodes.stream()
            .filter(node -> site.role(node).equals("backup"))
            .findFirst()
            .orElseThrow();
    site.await(
        "the backup node has the newest backup",
        () ->
            site.points(backupNode.vault()).contains(site.points(site.externalVault()).getLast()));
  }
}
