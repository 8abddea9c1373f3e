package io.swarmdns.server.it.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Runs the commands of docs/daily-jobs.md against one node.
final class DailyJobsIT {
  private static final int USAGE = 2;
  private static final int REFUSED = 3;

  @TempDir private static Path home;
  private static TestCluster cluster;
  private static Operator owner;

  @BeforeAll
  static void start() throws Exception {
    cluster = new TestCluster().inProcess();
    var node = cluster.add("n1");
    node.init();
    node.start();
    cluster.awaitStable();
    owner = new Operator(node, home);
    owner.run("view create office --from 10.0.0.0/8");
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  @Test
  void aCopyHasMovedNamesAndKeepsAnnotations() throws IOException {
    owner.load(
        "from.test",
        "@ MX 10 mail\n@ MX 20 old\nmail A 192.0.2.1\n@ TXT \"see from.test\"\n@ HTTPS 1 mail alpn=h2\nweb ALIAS mail\n\\$a\\032b TYPE65280 \\# 0\n");
    owner.run("record disable from.test @ MX 20 old");
    owner.run("record comment from.test @ MX 20 old retiré");
    owner.run("record disable from.test web ALIAS");
    owner.run("zone copy from.test to.test -n", "is new");
    owner.run("zone copy from.test to.test", "not copied", "still contains from.test");
    var copy =
        owner.run(
            "record list to.test",
            "1 mail.to.test.",
            "ALIAS mail.to.test. (disabled)",
            "MX 20 old.to.test. (disabled) ; retiré");
    assertFalse(copy.contains("from.test."), copy);
    owner.run("record enable to.test web ALIAS");
    owner.expect(REFUSED, "zone copy from.test to.test", "exists");
  }

  @Test
  void aCopyIsNeverMorePublicThanItsSource() throws IOException {
    owner.load("secret.test --private", "www A 192.0.2.1\n");
    owner.run("record comment secret.test www A inherited");
    owner.run("zone copy secret.test second.test");
    owner.run("zone export second.test", "$PRIVATE");
    owner.run("zone create secret.test..office --overlay");
    owner.run("zone copy secret.test..office third.test", "third.test..office");
    owner.run("zone export third.test..office", "$PRIVATE");
    owner.run("record list third.test..office", "192.0.2.1 (view office) ; inherited");
  }

  @Test
  void aReplacementListsTheMatchesThatItSkips() throws IOException {
    owner.load(
        "move.test",
        "www A 192.0.2.7\nwww A 192.0.2.70\n@ TXT \"v=spf1 ip4:192.0.2.7 -all\"\n@ MX 5 a.example.net.\n");
    owner.run("record comment move.test www A 192.0.2.7 moving");
    owner.run("zone create move.test..office --overlay");
    owner.run("record add move.test..office own A 192.0.2.7");
    owner.expect(USAGE, "record replace 192.0.2.7 192.0.2.8", "192.0.2.8", "--yes");
    owner.run(
        "record replace 192.0.2.7 192.0.2.8 -y",
        "v=spf1",
        "inherited",
        "2 zones done",
        "to undo: swarmctl zone undo move.test. 3",
        "to undo: swarmctl zone undo move.test..office");
    owner.run("record list move.test www", "192.0.2.70", "192.0.2.8 ; moving");
    owner.run("record replace a.example.net b.example.net move.test -y -o json", "'committed'");
    owner.run("record list move.test..office", "5 b.example.net.");
    owner.run("zone set move.test..office --ttl 77", "keep their TTL: 5", "own.move.test.");
  }

  @Test
  void commentsAndDisabledRecordsAreFound() throws IOException {
    owner.load("note.test", "db 60 A 192.0.2.3\ndb 60 A 192.0.2.4\n");
    owner.run("record comment note.test db A 192.0.2.4 standby");
    owner.run("record comment note.test db A 192.0.2.4 standby -m ticket", "was not stored");
    owner.run("record disable note.test db A");
    owner.run("record search standby", "192.0.2.4 (disabled) ; standby");
    owner.run("record search 192.0.2.3 -o json", "'records':[]", "'disabled':true");
    owner.expect(REFUSED, "record enable note.test db A 192.0.2.5", "has no A record");
    owner.expect(REFUSED, "record disable note.test @ SOA");
    owner.run("record enable note.test db A 192.0.2.4");
    owner.run("record list note.test db -o json", "'ttl':60,'type':'A','data':'192.0.2.4'}");
    owner.expect(REFUSED, "record delete note.test srv10 srv11 -n", "note.test.: rejected");
  }

  @Test
  void aSignedAndProtectedZoneGetsNewTtls() throws InterruptedException {
    owner.run(
        "zone create new.test --ns ns.example.net --sign --protect", "is protected", "DNSSEC");
    // Signing raises the serial, which would reject a concurrent zone set.
    owner.await("record list new.test @ RRSIG", "SOA");
    owner.run("zone set new.test --ttl 1m --negative-ttl 2m --email dns@new.test");
    owner.run(
        "record list new.test -o json",
        "'ttl':60,'type':'NS'",
        "'ttl':120,'type':'SOA'",
        "dns.new.test.",
        " 120'");
    owner.run("zone set new.test --ttl 1m --negative-ttl 2m", "no changes");
    owner.expect(USAGE, "zone set new.test --private -n");
  }

  @Test
  void applyPrintsEachWarningOnce() throws IOException {
    var file = owner.file(Operator.APEX + "@ MX 10 gone\n");
    var output = owner.run("apply " + file + " --origin warn.test --yes", "warning:");
    assertEquals(output.indexOf("warning:"), output.lastIndexOf("warning:"), output);
  }

  @Test
  void disabledRecordsCanBeRenamedAndDeleted() throws IOException {
    owner.load("off.test", "a A 192.0.2.1\na A 192.0.2.2\nb A 192.0.2.3\nb A 192.0.2.4\n");
    owner.run("record comment off.test b A 192.0.2.3 gone");
    owner.run("record comment off.test b A 192.0.2.4 kept");
    owner.run("record disable off.test b A 192.0.2.3");
    owner.run("record delete off.test b A 192.0.2.3");
    owner.run("record list off.test b", "192.0.2.4 ; kept");
    owner.run("record disable off.test a A");
    owner.run("record rename off.test a c");
    owner.run("record delete off.test c A 192.0.2.1");
    owner.run("record list off.test", "c.off.test. A 192.0.2.2 (disabled)");
    owner.run("record delete off.test c");
    assertFalse(owner.run("record list off.test").contains("(disabled)"));
    owner.run("record list off.test A", "is read as a name");
    owner.run("record list off.test  A", "192.0.2.4");
  }

  @Test
  void aZoneIsCreatedFromAnyInputFormat() throws IOException {
    var create =
        "zone create tiny.test --file "
            + owner.file(".tiny.test:192.0.2.1:a\n+www.tiny.test:192.0.2.80\n");
    owner.run(create);
    owner.run("record list tiny.test www", "192.0.2.80");
    owner.expect(REFUSED, create, "exists");
  }

  @Test
  void anInvalidDeletionIsReportedAsARejectedEdit() throws IOException {
    owner.load("bad.test", "");
    owner.expect(REFUSED, "record delete missing.test www -o json", "NO_SUCH_ZONE");
    owner.expect(REFUSED, "record delete bad.test a..b -o json", "MALFORMED");
  }

  @Test
  void aCopyKeepsEachCommentWithItsRecord() throws IOException {
    owner.load("a.test", "@ MX 1 mx\n@ MX 1 mx.m.test.\ndyn A 192.0.2.1\n");
    owner.run("record comment a.test @ MX 1 mx inside");
    owner.run("record comment a.test dyn A leased");
    owner.run("record disable a.test dyn A");
    owner.run("grant update a.test --from 127.0.0.0/8");
    var update = new Update(Name.fromString("a.test."));
    update.add(Name.fromString("dyn.a.test."), Type.A, 60, "192.0.2.2");
    var resolver = new SimpleResolver(owner.node().dns());
    resolver.setTCP(true);
    assertEquals(Rcode.NOERROR, resolver.send(update).getRcode());
    owner.run("zone copy a.test z.test", "swarmctl: warning: z.test.: MX target mx.z.test.");
    owner.run("record list z.test", "mx.z.test. ; inside", "192.0.2.1 (disabled) ; leased");
  }

  @Test
  void aNewRecordGetsTheTtlOfDisabledRecords() throws IOException {
    owner.load("ttl.test", "www 77 A 192.0.2.1\n");
    owner.run("record disable ttl.test www A");
    owner.run("record add ttl.test www A 192.0.2.2");
    owner.run("record list ttl.test www -o json", "'ttl':77,'type':'A','data':'192.0.2.2'");
  }

  @Test
  void aDiffShowsOnlyChangedCommentsWithTheirRecords() throws IOException {
    owner.load("diff.test", "a A 192.0.2.2\na A 192.0.2.3\n");
    for (String option : List.of(" -n", "")) {
      var output =
          owner.run(
              "record comment diff.test a A 192.0.2.3 spare" + option,
              "+; a.diff.test. A: spare (for 192.0.2.3)");
      assertEquals(output.indexOf(" A: "), output.lastIndexOf(" A: "), output);
    }
    assertFalse(owner.run("record add diff.test a A 192.0.2.1").contains(" A: "));
    owner.run("record delete diff.test a A 192.0.2.3", "-; a.diff.test. A: spare (for 192.0.2.3)");
  }

  @Test
  void theDsAdviceNamesTheTimeAndALocalParent() throws Exception {
    owner.load("parent.test", "child NS ns.example.net.\n");
    owner.run("zone create child.parent.test --ns ns.example.net --sign");
    owner.await("dnssec status child.parent.test", "DS record in the zone parent.test.");
    owner.run("dnssec ds child.parent.test", "caches; at 2", "will be ready for a DS record");
  }

  @Test
  void aNameServerInsideANewZoneNeedsAnAddress() {
    for (String option : List.of(" -n", "")) {
      var output =
          owner.run(
              "zone create glue.test --ns ns1 --ns ns2=192.0.2.2 --ns ns.noglue.test" + option,
              "ns1.glue.test.",
              "has no A or AAAA");
      assertEquals(output.indexOf("has no A"), output.lastIndexOf("has no A"), output);
    }
  }
}
