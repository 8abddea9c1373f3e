package io.swarmdns.server.it.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.BindTransferPeer;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.VersionedZone;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;

/// Tests that private zones stay private through signing, transfers, restarts and restores.
@Tag("long")
class ZonePrivacyIT {
  private static final VersionedZone CONTENT = new VersionedZone("given.example.");
  private static final String ZONE =
      "@ 60 SOA ns h 1 7200 3600 1209600 60\n@ 60 NS ns.example.net.\nwww 60 A 192.0.2.1\n";

  @TempDir private Path directory;

  private static void assertHidden(TestNode node, String... zones) throws Exception {
    for (var zone : zones) {
      node.ctl("zone", "export", zone).mustSucceed();
      assertEquals(Rcode.REFUSED, node.rcode(zone), zone + " at " + node.name());
    }
  }

  private static void sign(TestCluster cluster, TestNode node, String zone) throws Exception {
    node.ctl("zone", "sign", zone).mustSucceed();
    cluster.await(
        zone + " is signed",
        () -> node.ctl("zone", "show", zone, "-o", "json").text().contains("\"signed\":true"));
  }

  @Test
  void privacySurvivesSigningARestartAndRestoresFromAPublicBackup() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var n1 = cluster.found("n1");
      var n2 = cluster.join(n1, "n2");
      cluster.awaitStable();
      var files = Files.createDirectory(directory.resolve("zones"));
      Files.writeString(files.resolve("a.example.zone"), ZONE);
      var file = Files.writeString(files.resolve("b.example.zone"), ZONE).toString();
      n2.ctl("apply", files.toString(), "--private", "--yes", "--wait", "live").mustSucceed();
      n1.ctl("zone", "import", "later.example.", file).mustSucceed();
      var key = directory.resolve("alice.key");
      n1.ctl("backup", "keygen", directory.resolve("alice").toString()).mustSucceed();
      n1.ctl("backup", "recipients", "add", "alice", directory + "/alice.pub").mustSucceed();
      n1.ctl("backup", "now", "--wait", "60s").mustSucceed();
      var saved = Instant.now().toString();

      n2.ctl("zone", "set", "later.example.", "--private").mustSucceed();
      sign(cluster, n1, "a.example.");
      n1.ctl("zone", "import", "a.example.", file).mustSucceed();
      n1.ctl("record", "set", "later.example.", "www", "A", "192.0.2.2").mustSucceed();
      n1.ctl(
              "backup",
              "restore",
              "--key",
              key.toString(),
              "-y",
              "--zone",
              "later.example.",
              "--until",
              saved)
          .mustSucceed();
      var history = n1.ctl("zone", "history", "later.example.").mustSucceed();
      assertTrue(history.contains("made private"), history);
      n2.stop();
      n2.start();
      cluster.awaitStable();
      assertHidden(n1, "a.example.", "b.example.", "later.example.");
      assertHidden(n2, "a.example.", "b.example.", "later.example.");

      n1.ctl("zone", "set", "a.example.", "--public").mustSucceed();
      cluster.await("the zone is public", () -> n2.answers("www.a.example.", "192.0.2.1"));
      n1.ctl("backup", "now", "--wait", "60s").mustSucceed();
      n2.stop();
      n1.stop();
      var risen = cluster.add("risen");
      risen.restore(n1.vault().toString(), key, "--until", saved).mustSucceed();
      risen.start();
      cluster.awaitStable();
      assertHidden(risen, "a.example.", "b.example.", "later.example.");
    }
  }

  @Test
  void aSecondaryZoneStaysPrivateWhileItIsSignedInline() throws Exception {
    var zone = CONTENT.origin();
    var file = Files.writeString(directory.resolve("given.zone"), CONTENT.text(0));
    try (var cluster = new TestCluster().inProcess()) {
      var node = cluster.found("n1");
      var peer = new BindTransferPeer(List.of(node.dns()), "taken.example.");
      var home = directory.resolve("bind");
      try (var bind =
          RunningServer.start(
              peer, home, FreePort.choose(), List.of(new TestZoneFile(zone, file)))) {
        node.ctl("key", "import", home.resolve(BindTransferPeer.CONFIGURATION).toString())
            .mustSucceed();
        var primary = "127.0.0.1:" + bind.address().getPort();
        node.ctl(
                "zone",
                "create",
                zone,
                "--private",
                "--from",
                primary,
                "--key",
                BindTransferPeer.KEY)
            .mustSucceed();
        assertHidden(node, zone);

        sign(cluster, node, zone);
        var resolver = new SimpleResolver(bind.address());
        resolver.setTSIGKey(BindTransferPeer.TSIG_KEY);
        resolver.setTCP(true);
        assertEquals(Rcode.NOERROR, resolver.send(CONTENT.update(1)).getRcode());
        node.ctl("zone", "refresh", zone).mustSucceed();
        node.ctl("zone", "transfer", zone).mustSucceed();
        assertHidden(node, zone);

        node.ctl("grant", "query", zone, "--from", "127.0.0.0/8").mustSucceed();
        cluster.await(
            "the grant applies", () -> node.answers(CONTENT.changed(1), CONTENT.changedTo(1)));
      }
    }
  }
}
