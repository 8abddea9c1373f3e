package io.swarmdns.server.it.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.Nsd;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.zone.name.RrType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Tests that the ZONEMD records of an unsigned primary zone are correct or absent after every kind
/// of change. Each test has its own zones.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by start()
class UnsignedZonemdIT {
  private static final String SHA_384 = "0 1 1 " + "00".repeat(48);
  private static final String SHA_512 = "0 1 2 " + "00".repeat(64);
  private static final String UNSUPPORTED = "0 1 240 " + "00".repeat(12);
  private static final String PLACEHOLDER = "@ ZONEMD " + SHA_384 + "\n";

  /// Has enough records that an IXFR is smaller than an AXFR.
  private static final String CONTENT =
      PLACEHOLDER + "www A 192.0.2.1\n$GENERATE 1-200 h$ A 192.0.2.1\n";

  /// Has 10,000 records with the SOA and NS records, and without the ZONEMD record.
  private static final String LARGEST = PLACEHOLDER + "$GENERATE 1-9998 h$ A 192.0.2.1\n";

  private static final String REMOVAL = "more than 10,000 records is not recomputed";

  private TestCluster cluster;
  private TestNode node;
  private Operator cli;
  private Path home;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    ZonemdCopy.VERIFIER.assumeInstalled();
    home = directory;
    cluster = new TestCluster().inProcess();
    cluster.configure(ApiClient.CONFIGURATION);
    node = cluster.found("n1");
    cli = new Operator(node, home);
    cli.run("grant transfer --all-zones --from 127.0.0.0/8");
    cli.run("backup keygen " + home.resolve("owner"));
    cli.run("backup recipients add owner " + home.resolve("owner.pub"));
    cli.run("group spread 1 --copies 1");
    cluster.awaitStable();
  }

  @AfterAll
  void stop() throws Exception {
    if (cluster != null) {
      cluster.close();
    }
  }

  private ZonemdCopy copy(String zone) throws Exception {
    return new ZonemdCopy(node, zone, home);
  }

  private ZonemdCopy load(String zone, String records) throws Exception {
    cli.load(zone + " --group 0", records);
    return copy(zone).verify();
  }

  /// Runs a command that changes the zone without any mention of the digest.
  private void change(ZonemdCopy copy, String command) throws Exception {
    var output = cli.run(command + " --wait live");
    assertFalse(output.contains("ZONEMD"), output);
    copy.follow();
  }

  private int update(String zone, String owner, int type, String data) throws Exception {
    cli.run("grant update " + zone + " --from 127.0.0.0/8");
    var origin = Name.fromString(zone, Name.root);
    var update = new Update(origin);
    update.add(Name.fromString(owner, origin), type, 60, data);
    var resolver = new SimpleResolver(node.dns());
    resolver.setTCP(true);
    resolver.setTimeout(TestCluster.TIMEOUT);
    return resolver.send(update).getRcode();
  }

  private Path files(String zone, String records) throws Exception {
    var directory = Files.createTempDirectory(home, "zones");
    Files.writeString(directory.resolve(zone + ".zone"), Operator.APEX + records);
    return directory;
  }

  @Test
  void editsRecomputeEachDigest() throws Exception {
    var copy = load("edit.test", CONTENT + "@ ZONEMD " + SHA_512 + "\n");
    cli.run("zone set edit.test --protect");
    change(copy, "record add edit.test @ MX 10 Mail.Example.NET. --strict");
    change(copy, "record set edit.test www A 192.0.2.2 --strict");
    change(copy, "record comment edit.test www A 192.0.2.2 hello");
    change(copy, "record disable edit.test www A 192.0.2.2");
    change(copy, "record enable edit.test www A 192.0.2.2");
    change(copy, "record set edit.test h1 NS ns.example.net. --replace");
    change(copy, "record delete edit.test h2 A");
    change(copy, "zone set edit.test --contact dns@example.net");
    cli.run("zone set edit.test --ttl 77 --wait live");
    assertEquals(2, copy("edit.test").verify().digests().size());
  }

  @Test
  void updatesAndThePowerDnsApiRecomputeTheDigest() throws Exception {
    var copy = load("clients.test", CONTENT);
    assertEquals(Rcode.NOERROR, update("clients.test", "laptop", Type.A, "192.0.2.7"));
    copy.follow();
    var api = ApiClient.of(cluster, node, "all", "--level", "owner");
    api.expect(204, ApiClient.replace("clients.test.", "www", "A", "192.0.2.8"));
    copy.follow();
  }

  @Test
  void aRecomputedDigestIsNoDrift() throws Exception {
    var first = files("git.test", CONTENT);
    cli.run("apply " + first + " --yes");
    var copy = copy("git.test").verify();
    cli.run("diff " + first);

    var second = files("git.test", CONTENT + "new A 192.0.2.9\n");
    assertFalse(cli.expect(6, "diff " + second, "192.0.2.9").contains("ZONEMD"));
    change(copy, "apply " + second + " --yes");
    cli.run("diff " + second);
    cli.run("apply " + second + " --yes");
    assertEquals(copy.serial(), copy("git.test").serial());

    change(copy, "zone import git.test " + cli.file("more 60 A 192.0.2.3\n") + " --merge --yes");
    var other = files("git.test", CONTENT.replace(SHA_384, SHA_512));
    cli.expect(6, "diff " + other, "ZONEMD");
    cli.run("apply " + other + " --yes --wait live");
    copy.follow();
    cli.run("apply " + files("git.test", CONTENT.replace(PLACEHOLDER, "")) + " --yes --wait live");
    assertEquals(List.of(), copy("git.test").digests());
  }

  @Test
  void aLaterDigestDoesNotBlockAnUndoOrARollback() throws Exception {
    var copy = load("undo.test", CONTENT);
    change(copy, "record set undo.test www A 192.0.2.2");
    change(copy, "record add undo.test later A 192.0.2.3");
    change(copy, "zone undo undo.test 2 --yes");
    assertTrue(node.answers("www.undo.test.", "192.0.2.1"));
    assertTrue(node.answers("later.undo.test.", "192.0.2.3"));
    change(copy, "zone rollback undo.test 2 --yes");
    assertTrue(node.answers("www.undo.test.", "192.0.2.2"));
  }

  @Test
  void addingAndDeletingTheRecordCanBeUndoneAfterOtherChanges() throws Exception {
    cli.load("toggle.test", "");
    cli.run("record add toggle.test @ ZONEMD " + SHA_384 + " --wait live");
    copy("toggle.test").verify();
    cli.run("record add toggle.test a A 192.0.2.1");
    cli.run("record delete toggle.test @ ZONEMD --strict");
    cli.run("record add toggle.test b A 192.0.2.1 --wait live");
    assertEquals(List.of(), copy("toggle.test").digests());
    cli.run("zone undo toggle.test 4 --yes --wait live");
    copy("toggle.test").verify();
    cli.run("zone undo toggle.test 2 --yes --wait live");
    assertEquals(List.of(), copy("toggle.test").digests());
  }

  @Test
  void bothStepsOfATimedChangeRecomputeTheDigest() throws Exception {
    var copy = load("timed.test", CONTENT);
    change(copy, "record set timed.test www A 192.0.2.2 --ttl 1 --for 2s");
    change(copy, "record add timed.test other A 192.0.2.3");
    cluster.await("the change has ended", () -> node.answers("www.timed.test.", "192.0.2.1"));
    change(copy, "record delete timed.test other A");
    cli.expect(3, "record delete timed.test @ ZONEMD --for 1h", "cannot change the ZONEMD record");
  }

  @Test
  void derivedRecordsAreCoveredByTheDigest() throws Exception {
    var copy = load("pool.test", CONTENT);
    cli.run("pool create web --target 192.0.2.10 --target 192.0.2.11");
    change(copy, "record set pool.test api POOL web --ttl 30");
    cli.run("pool set web --target 192.0.2.12");
    cluster.await("the target is replaced", () -> node.answers("api.pool.test.", "192.0.2.12"));
    copy.follow();

    var reverse = load("100.51.198.in-addr.arpa", CONTENT);
    cli.run("zone ptr 100.51.198.in-addr.arpa --from pool.test");
    change(copy, "record add pool.test host A 198.51.100.7");
    cluster.await(
        "the PTR record exists",
        () -> !node.query("7.100.51.198.in-addr.arpa.", RrType.PTR).orElse(List.of()).isEmpty());
    reverse.follow();
  }

  @Test
  void aManagedDelegationIsCoveredByTheDigest() throws Exception {
    var copy = load("parent.test", CONTENT);
    cli.load("child.parent.test", "");
    cli.run("zone set child.parent.test --delegate");
    cli.await("record list parent.test child NS", "ns.example.net.");
    change(copy, "record add parent.test other A 192.0.2.3");
  }

  @Test
  void unsigningRemovesTheSignersDigest() throws Exception {
    load("signed.test", CONTENT);
    cli.run("dnssec policy digested --zonemd true");
    cli.run("zone sign signed.test --policy digested");
    cli.await("record list signed.test @ DNSKEY", "257 3");
    cli.run("zone unsign signed.test --now");
    cli.run("record set signed.test www A 192.0.2.2 --wait live");
    assertEquals(List.of(), copy("signed.test").digests());
    cluster.await("the zone is unsigned", () -> !cli.run("dnssec status").contains("signed.test"));
    cli.run("record add signed.test @ ZONEMD " + SHA_384 + " --wait live");
    copy("signed.test").verify();
  }

  @Test
  void copiesAndOverlaysInheritNoDigest() throws Exception {
    var copy = load("base.test", CONTENT);
    cli.run("zone copy base.test clone.test --wait live", "ZONEMD");
    assertEquals(List.of(), copy("clone.test").digests());

    cli.run("view create office --from 10.0.0.0/8");
    cli.run("zone create base.test..office --overlay");
    cli.run("record set base.test..office www A 10.0.0.1");
    change(copy, "record add base.test new A 192.0.2.4");
    cli.expect(3, "record add base.test..office @ ZONEMD " + SHA_384);
    assertFalse(cli.run("zone export base.test..office", "192.0.2.4").contains("ZONEMD"));
  }

  @Test
  void theDigestSurvivesAMoveAnUndeletionAndARestore() throws Exception {
    load("life.test", CONTENT);
    cli.run("zone move life.test 1");
    cluster.awaitStable();
    change(copy("life.test").verify(), "record set life.test www A 192.0.2.2");
    cli.run("backup now --wait 60s");
    var saved = Instant.now();
    cli.run("zone delete life.test --yes");
    cli.run("zone undelete life.test --wait live");
    change(copy("life.test").verify(), "zone rollback life.test 1 --yes");
    change(copy("life.test").verify(), "record set life.test www A 192.0.2.3");

    var restore = "backup restore --zone life.test --yes --key " + home.resolve("owner.key");
    cli.run(restore + " --until " + saved);
    assertTrue(node.answers("www.life.test.", "192.0.2.2"));
    copy("life.test").verify();
    cli.run(restore + " --as old-life.test");
    assertEquals(List.of(), copy("old-life.test").digests());
  }

  @Test
  void theDigestIsRemovedWithAWarningAboveTheSizeLimit() throws Exception {
    var copy = load("limit.test", LARGEST);
    change(copy, "record set limit.test h1 A 192.0.2.2 --strict");
    var add = "record add limit.test extra A 192.0.2.1";
    cli.expect(3, add + " --strict", REMOVAL);
    cli.run(add + " --wait live -o json", "zonemd-removed", REMOVAL);
    assertEquals(List.of(), copy("limit.test").digests());
    cli.expect(3, "record add limit.test @ ZONEMD " + SHA_384, "cannot add", REMOVAL);
    cli.run("zone rollback limit.test 2 --yes --wait live");
    copy("limit.test").verify();

    assertEquals(Rcode.NOERROR, update("limit.test", "laptop", Type.A, "192.0.2.7"));
    assertEquals(List.of(), copy("limit.test").digests());
  }

  @Test
  void aLargeFileLosesItsWrongDigestWithoutDrift() throws Exception {
    var large = files("large.test", LARGEST + "extra A 192.0.2.1\n");
    cli.run("apply " + large + " --yes --wait live", REMOVAL);
    assertEquals(List.of(), copy("large.test").digests());
    cli.run("diff " + large);
  }

  @Test
  void anUnsupportedDigestIsRemovedFromAFileAndRejectedInAnEdit() throws Exception {
    var files = files("odd.test", CONTENT + "@ ZONEMD " + UNSUPPORTED + "\n");
    cli.run("apply " + files + " --yes --wait live", "is removed", "scheme 1");
    assertEquals(1, copy("odd.test").verify().digests().size());
    cli.run("diff " + files);
    cli.expect(3, "record add odd.test @ ZONEMD " + UNSUPPORTED, "cannot add", "scheme 1");
    cli.run("record add odd.test below ZONEMD " + UNSUPPORTED + " --wait live");
    copy("odd.test").verify();
  }

  @Test
  void aFollowerARestartedNodeAndARestoredClusterServeACorrectDigest() throws Exception {
    try (var other = new TestCluster().inProcess()) {
      var first = other.found("n1");
      var owner = new Operator(first, home);
      owner.run("grant transfer --all-zones --from 127.0.0.0/8");
      owner.load("kept.test", CONTENT);
      var follower = other.join(first, "n2");
      other.awaitStable();
      var copy = new ZonemdCopy(follower, "kept.test", home).verify();
      owner.run("record set kept.test www A 192.0.2.2 --wait live");
      follower.stop();
      follower.start();
      other.awaitStable();
      copy.follow();

      owner.run("backup keygen " + home.resolve("heir"));
      owner.run("backup recipients add heir " + home.resolve("heir.pub"));
      owner.run("backup now --wait 60s");
      var vault = other.awaitLeader(first).vault();
      follower.stop();
      first.stop();
      var restored = other.add("restored");
      restored.restore(vault.toString(), home.resolve("heir.key")).mustSucceed();
      restored.start();
      other.awaitStable();
      assertTrue(new ZonemdCopy(restored, "kept.test", home).verify().serial() > copy.serial());
    }
  }

  @Test
  void aSecondaryZoneKeepsAWrongDigestUntilItIsReleasedAndChanged() throws Exception {
    Nsd.PROGRAM.assumeInstalled();
    int port = FreePort.choose();
    try (var _ = primaryServer(port, 1)) {
      cli.run("zone create second.test --from 127.0.0.1:" + port);
    }
    assertKeepsPlaceholder("second.test", 1);
    try (var _ = primaryServer(port, 2)) {
      cli.run("zone refresh second.test");
    }
    assertKeepsPlaceholder("second.test", 2);
    cli.run("zone release second.test");
    assertKeepsPlaceholder("second.test", 2);
    cli.run("record add second.test new A 192.0.2.2 --wait live");
    copy("second.test").verify();
  }

  private RunningServer primaryServer(int port, int serial) throws Exception {
    var file = new TestZoneFile("second.test.", cli.file(apex(serial) + PLACEHOLDER));
    return RunningServer.start(new OpenNsd(), home.resolve("nsd" + serial), port, List.of(file));
  }

  /// Allows transfers of its last zone.
  private record OpenNsd() implements ServerKind {
    @Override
    public String name() {
      return "nsd";
    }

    @Override
    public List<String> prepare(Path directory, int port, List<TestZoneFile> zones)
        throws IOException {
      var command = new Nsd().prepare(directory, port, zones);
      Files.writeString(
          directory.resolve("nsd.conf"),
          "  provide-xfr: 127.0.0.0/8 NOKEY\n",
          StandardOpenOption.APPEND);
      return command;
    }
  }

  private void assertKeepsPlaceholder(String zone, long serial) throws Exception {
    var copy = copy(zone);
    assertEquals(serial, copy.serial());
    assertEquals(List.of(SHA_384), copy.digests().stream().map(it -> it.rdataToString()).toList());
  }

  @Test
  void aZoneThatWasSignedElsewhereKeepsItsRecord() throws Exception {
    for (int serial = 1; serial <= 2; serial++) {
      var text = new StringBuilder(apex(serial) + PLACEHOLDER);
      for (var type : List.of("SOA", "NS", "ZONEMD")) {
        text.append(
            "@ RRSIG %s 13 2 300 20360101000000 20260101000000 1 @ AAA%d\n"
                .formatted(type, serial));
      }
      cli.run("zone import presigned.test " + cli.file(text.toString()) + " --yes --wait live");
      assertKeepsPlaceholder("presigned.test", serial);
    }
  }

  private static String apex(int serial) {
    return Operator.APEX.replace("hostmaster 1", "hostmaster " + serial);
  }
}
