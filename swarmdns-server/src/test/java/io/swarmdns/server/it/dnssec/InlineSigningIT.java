package io.swarmdns.server.it.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.BindTransferPeer;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.VersionedZone;
import io.swarmdns.server.it.ZoneVerifier;
import io.swarmdns.server.it.ZoneVerifier.Signing;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.ZoneTransferIn;

/// Tests inline signing of zones whose data comes from a zone file, or from a BIND primary server
/// that keeps changing the unsigned zone.
class InlineSigningIT {
  private static final VersionedZone CONTENT = new VersionedZone("given.example.");

  @TempDir private Path directory;
  private int version;
  private long serial;

  @BeforeEach
  void requireVerifier() {
    ZoneVerifier.assumeInstalled();
  }

  @Test
  void anUnsignedSecondaryZoneIsServedSigned() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var node = cluster.found("n1");
      var file = Files.writeString(directory.resolve("given.zone"), CONTENT.text(0));
      try (var bind =
          RunningServer.start(
              new BindTransferPeer(List.of(node.dns()), "taken.example."),
              directory.resolve("bind"),
              FreePort.choose(),
              List.of(new TestZoneFile(CONTENT.origin(), file)))) {
        cluster.await("the node is ready", node::isReady);
        follow(node, bind);
        cluster.await(
            "the sign command succeeds",
            () -> node.ctl("zone", "sign", CONTENT.origin()).code() == 0);
        cluster.await("the zone is signed", () -> isSigned(node));

        for (int i = 0; i < 2; i++) {
          update(bind);
          cluster.await("the change is served and signed", () -> isNewest(node) && isSigned(node));
        }
        var log = Files.readString(node.log());
        assertTrue(log.contains("transferred by IXFR"), log);

        node.ctl("zone", "unsign", "--now", CONTENT.origin()).mustSucceed();
        cluster.await("the zone is unsigned again", () -> !isSigned(node));
        update(bind);
        cluster.await(
            "the next change is served unsigned", () -> isNewest(node) && !isSigned(node));
      }
    }
  }

  @Test
  void aZoneThatFollowsAFileIsSignedInline() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var node = cluster.found("n1");
      var files = Files.createDirectories(node.configuration().resolveSibling("zones"));
      Files.writeString(files.resolve("given.example.zone"), CONTENT.text(0));
      var settings = Files.readString(node.configuration());
      Files.writeString(
          node.configuration(),
          settings.replace("swarm: {", "swarm: {follow: true, ") + "zones: {directory: zones}\n");
      node.stop();
      node.start();
      cluster.await(
          "the zone is served", () -> node.answers(CONTENT.changed(0), CONTENT.changedTo(0)));
      node.ctl("grant", "transfer", "--all-zones", "--from", "127.0.0.0/8").mustSucceed();
      cluster.await(
          "the sign command succeeds",
          () -> node.ctl("zone", "sign", CONTENT.origin()).code() == 0);
      cluster.await("the zone is signed", () -> isSigned(node));
      node.ctl("zone", "unsign", "--now", CONTENT.origin()).mustSucceed();
      cluster.await("the zone is unsigned again", () -> !isSigned(node));
    }
  }

  private void follow(TestNode node, RunningServer bind) throws Exception {
    var keys = directory.resolve("bind").resolve(BindTransferPeer.CONFIGURATION);
    node.ctl("key", "import", keys.toString()).mustSucceed();
    node.ctl("grant", "transfer", "--all-zones", "--from", "127.0.0.0/8").mustSucceed();
    node.ctl(
            "zone",
            "create",
            CONTENT.origin(),
            "--from",
            "127.0.0.1:" + bind.address().getPort(),
            "--key",
            BindTransferPeer.KEY)
        .mustSucceed();
  }

  private void update(RunningServer bind) throws IOException {
    version++;
    var resolver = new SimpleResolver(bind.address());
    resolver.setTSIGKey(BindTransferPeer.TSIG_KEY);
    resolver.setTCP(true);
    assertEquals(Rcode.NOERROR, resolver.send(CONTENT.update(version)).getRcode());
  }

  private boolean isNewest(TestNode node) throws Exception {
    return node.answers(CONTENT.changed(version), CONTENT.changedTo(version))
        && CONTENT.versionOf(records(node)) == version;
  }

  /// Transfers the zone by AXFR, and asserts that its serial has not decreased.
  private List<Record> records(TestNode node) throws Exception {
    var transfer =
        ZoneTransferIn.newAXFR(
            Name.fromString(CONTENT.origin()),
            node.dns().getAddress().getHostAddress(),
            node.dns().getPort(),
            null);
    transfer.run();
    var records = transfer.getAXFR();
    long now = ((SOARecord) records.getFirst()).getSerial();
    assertTrue(now >= serial, () -> "serial " + now + " after " + serial);
    serial = now;
    return records;
  }

  /// Returns whether the zone is signed. Fails if it is signed incompletely or incorrectly.
  private boolean isSigned(TestNode node) throws Exception {
    return new ZoneVerifier(directory).verify(node, CONTENT.origin()) != Signing.NONE;
  }
}
