package io.swarmdns.server.it.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.FakeClockJvm;
import io.swarmdns.server.it.ReleasedCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;

/// Starts this version on the stopped cluster and the backup of each release, and expects the data
/// that the release served. The README beside the fixtures describes their content.
class ReleasedClusterIT {
  @RegisterExtension static final FakeClockJvm JVM = ReleasedCluster.newJvm();

  static List<String> fixtures() throws IOException {
    return ReleasedCluster.fixtures();
  }

  @ParameterizedTest
  @MethodSource("fixtures")
  void theWholeClusterOpens(String fixture) throws Exception {
    try (var cluster = new ReleasedCluster(fixture)) {
      cluster.start(cluster.first, cluster.second, cluster.witness);
      var first = new ReleasedData(cluster, cluster.first);
      var second = new ReleasedData(cluster, cluster.second);
      first.awaitLevel(FeatureLevel.CURRENT);
      cluster.awaitStable();

      first.assertLocalData();
      first.assertUnchanged();
      second.assertUnchanged();
      first.add("new");
      second.assertServes("new");
      assertUsable(first);
    }
  }

  @ParameterizedTest
  @MethodSource("fixtures")
  void theClusterOpensWithoutAPrimaryNode(String fixture) throws Exception {
    try (var cluster = new ReleasedCluster(fixture)) {
      cluster.start(cluster.second, cluster.witness);
      var second = new ReleasedData(cluster, cluster.second);
      second.awaitLevel(Math.max(FeatureLevel.FLOOR, cluster.level()));
      cluster.awaitStable();

      second.assertUnchanged();
      second.add("new");

      // Without its snapshots, the returning node replays every entry that the release wrote.
      deleteSnapshots(cluster.first);
      cluster.start(cluster.first);
      var first = new ReleasedData(cluster, cluster.first);
      first.awaitLevel(FeatureLevel.CURRENT);
      first.assertPreserved();
      first.assertServes("new");
    }
  }

  @ParameterizedTest
  @MethodSource("fixtures")
  void theBackupIsRestored(String fixture) throws Exception {
    try (var cluster = new ReleasedCluster(fixture)) {
      var node = cluster.restore();
      cluster.start(node);
      var restored = new ReleasedData(cluster, node);
      restored.awaitLevel(FeatureLevel.CURRENT);

      restored.assertPreserved();
      restored.add("new");
      assertUsable(restored);
    }
  }

  private static void deleteSnapshots(TestNode node) throws IOException {
    try (var files = Files.walk(node.data())) {
      var snapshots = files.filter(file -> file.toString().contains("/sm/snapshot.")).toList();
      assertFalse(snapshots.isEmpty());
      for (var snapshot : snapshots) {
        Files.delete(snapshot);
      }
    }
  }

  /// Uses the stored data that no output shows, such as private keys and former versions of zones.
  private static void assertUsable(ReleasedData data) throws Exception {
    var node = data.node();
    var owner = data.cluster().operator(node);
    int level = data.cluster().level();

    owner.run("zone export plain.test --serial 1", "192.0.2.1\n", "strings");
    if (level >= 8) {
      owner.run("record add signed.test new A 192.0.2.9 --wait live");
      data.assertValidates("new");
      assertCredentialsWork(data);
    }
    if (data.hasDeletedZone()) {
      owner.run("zone undelete deleted.test --wait live");
      assertTrue(node.answers("www.deleted.test.", "192.0.2.1"));
    }
    if (level >= 11) {
      owner.expect(3, "record delete grouped.test www A --yes", "locked");
    }
    if (level >= 12) {
      // The revoked grant had the number 3.
      owner.run("grant transfer timed.test --key transfer -o json", "'number':4,");
      for (var change : data.json("change list").getAsJsonArray("changes")) {
        var id = change.getAsJsonObject().get("id").getAsString();
        owner.run("change cancel timed.test " + id + " --wait live");
      }
      assertEquals(Rcode.NXDOMAIN, node.rcode("temporary.timed.test."));
    }
  }

  private static void assertCredentialsWork(ReleasedData data) throws Exception {
    var expected = data.cluster().expected();
    var api = new ApiClient("", expected.get("api_key").getAsString()).at(data.node());
    api.expect(200, "GET zones/plain.test.");

    var key = expected.getAsJsonObject("restored").getAsJsonObject("key show transfer");
    var tsig = new TSIG(TSIG.HMAC_SHA256, "transfer.", key.get("secret").getAsString());
    var zone = Name.fromString("signed.test.");
    var granted = ZoneTransferIn.newAXFR(zone, data.node().dns(), tsig);
    granted.run();
    assertFalse(granted.getAXFR().isEmpty());
    assertThrows(
        ZoneTransferException.class, ZoneTransferIn.newAXFR(zone, data.node().dns(), null)::run);
  }
}
