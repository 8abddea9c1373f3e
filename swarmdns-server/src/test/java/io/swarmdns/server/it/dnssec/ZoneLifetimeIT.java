package io.swarmdns.server.it.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.ZoneVerifier;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Type;

/// Tests signed zones that are deleted, restored, rolled back or converted to secondary zones, with
/// `swarmctl` and a running signer.
class ZoneLifetimeIT {
  private static final String ZONE = "resold.example.";

  @TempDir private Path directory;

  @BeforeEach
  void requireVerifier() {
    ZoneVerifier.assumeInstalled();
  }

  private static String run(TestNode node, String command) {
    return node.ctl(command.replace("ZONE", ZONE).split(" ", -1)).mustSucceed();
  }

  private static TestNode start(TestCluster cluster) throws Exception {
    var node = cluster.found("n1");
    cluster.await("the node is ready", node::isReady);
    run(node, "grant transfer --all-zones --from 127.0.0.0/8");
    run(node, "zone create ZONE --ns ns.example.net");
    return node;
  }

  private static List<String> keys(TestNode node) throws Exception {
    return node.query(ZONE, Type.DNSKEY).orElse(List.of());
  }

  private List<String> awaitKeys(TestCluster cluster, TestNode node) throws Exception {
    cluster.await("the zone is signed", () -> !keys(node).isEmpty());
    return verifiedKeys(node);
  }

  private List<String> verifiedKeys(TestNode node) throws Exception {
    assertEquals(ZoneVerifier.Signing.SIGNED, new ZoneVerifier(directory).verify(node, ZONE));
    return keys(node);
  }

  @Test
  void theKeysOfADeletedZoneReturnOnlyOnRequest() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var node = start(cluster);
      run(node, "record set ZONE www A 192.0.2.1");
      run(node, "record set ZONE www A 192.0.2.2");
      assertTrue(run(node, "zone sign --zones *.example --yes").contains("1 zone signed"));
      var old = awaitKeys(cluster, node);
      run(node, "zone rollback ZONE --yes");
      assertTrue(node.answers("www." + ZONE, "192.0.2.1"));
      assertEquals(old, verifiedKeys(node));

      var operator = directory.resolve("operator");
      run(node, "backup keygen " + operator);
      run(node, "backup recipients add operator " + operator + ".pub");
      run(node, "backup now --wait 60s");
      var saved = Instant.now();
      for (var restore :
          List.of(
              "zone undelete ZONE",
              "backup restore --zone ZONE --yes --key " + operator + ".key --until " + saved)) {
        run(node, "zone delete ZONE --yes");
        assertFalse(run(node, "dnssec status").contains(ZONE));
        assertFalse(run(node, restore).contains("--reuse-keys"));
        assertEquals(old, verifiedKeys(node));
        assertTrue(run(node, "dnssec status").contains(ZONE));
      }

      run(node, "zone delete ZONE --yes");
      assertTrue(run(node, "zone create ZONE --ns ns.example.net").contains("--reuse-keys"));
      assertEquals(List.of(), keys(node));
      run(node, "zone sign ZONE --reuse-keys");
      assertEquals(old, awaitKeys(cluster, node));
    }
  }

  @Test
  void onlyAnExistingZoneKeepsItsKeysWhenItFollowsASigningPrimaryServer() throws Exception {
    try (var ours = new TestCluster().inProcess();
        var theirs = new TestCluster().inProcess()) {
      var node = start(ours);
      var primary = start(theirs);
      run(node, "zone sign ZONE");
      run(primary, "zone sign ZONE");
      var old = awaitKeys(ours, node);
      var remote = awaitKeys(theirs, primary);
      assertNotEquals(old, remote);
      var from = " --from " + primary.address() + ":" + primary.dns().getPort();
      assertTrue(run(node, "zone follow ZONE" + from).contains("replaces those signatures"));
      assertEquals(old, verifiedKeys(node));

      run(node, "zone release ZONE");
      run(node, "zone delete ZONE --yes");
      assertTrue(run(node, "zone create ZONE" + from).contains("--reuse-keys"));
      assertEquals(remote, verifiedKeys(node));
    }
  }

  @Test
  void aPolicyIsShownAndItsValuesAreChecked() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var node = start(cluster);
      assertTrue(run(node, "dnssec policy odd").contains("was created"));
      run(node, "dnssec policy odd --key-ttl 1h --propagation 90");
      for (var options :
          List.of(
              "--key-ttl -5",
              "--propagation -1",
              "--zsk-days -1",
              "--key-ttl 100w",
              "--ksk-days 2000000000",
              "--parent a/b",
              "--remove --key-ttl 5")) {
        assertNotEquals(
            0, node.ctl(("dnssec policy odd " + options).split(" ", -1)).code(), options);
      }
      var shown = run(node, "dnssec policy odd");
      assertTrue(
          shown.matches("(?s)POLICY: +odd.*DNSKEY TTL: +3600.*PROPAGATION \\(S\\): +90\\s*"),
          shown);
    }
  }
}
