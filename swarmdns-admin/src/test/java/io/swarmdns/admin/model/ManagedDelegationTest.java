package io.swarmdns.admin.model;

import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.swarmdns.authority.placement.LostZoneNames;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneFields;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Single rules of managed delegations. [RandomDelegationsTest] combines them with other features.
class ManagedDelegationTest extends TimedChangesFixture {
  private static final String CHILD = "team.a.test.";

  private String parentRecords() throws Exception {
    cluster.settle("");
    return ctl(0, "zone export a.test")
        .lines()
        .filter(line -> line.matches("\\S*team.*"))
        .map(line -> line.replaceAll("\\s+\\d+\\s+IN\\s+(\\S+)\\s+", " $1 "))
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private void createChild() throws Exception {
    ctl(0, "zone create team.a.test --ns ns=192.0.2.53 --group 2 --delegate");
  }

  @Test
  void aPreviewShowsTheRecordsThatReplaceAnOutdatedDelegation() throws Exception {
    ctl(0, "zone create team.a.test --ns ns.example.");
    ctl(0, "record set a.test team NS old.team.a.test.");
    ctl(0, "record set a.test old.team A 192.0.2.9");
    long entries = cluster.entryCount();

    var preview = ctl(0, "zone set team.a.test --delegate --dry-run");

    assertEquals(entries, cluster.entryCount());
    assertMentions(preview, "IN A 192.0.2.9");
    assertEquals(preview.replace("would be", "are now"), ctl(0, "zone set team.a.test --delegate"));
    assertEquals("team.a.test. NS ns.example.", parentRecords());
    assertMentions(ctl(0, "zone set team.a.test --delegate"), "already");
  }

  @Test
  void thePreviewOfANewZoneShowsTheChangeOfItsParent() throws Exception {
    ctl(0, "record set a.test team NS old.example.");
    ctl(0, "record set a.test team DS 1 13 2 " + "ab".repeat(32));
    ctl(0, "record set a.test www.team A 192.0.2.9");
    var command =
        "zone create team.a.test --ns ns=192.0.2.53 --group 2 --delegate --override outage";
    long entries = cluster.entryCount();

    var preview = ctl(0, command + " --dry-run");
    var json = ctl(0, command + " --dry-run -o json");

    assertEquals(entries, cluster.entryCount());
    assertMentions(preview, "in the parent zone a.test.:\n- team.a.test.");
    assertMentions(preview, "in a.test. would be managed by the cluster");
    assertMentions(preview, "the child zone hides the records of 1 name");
    assertFalse(preview.contains("skipped"), preview);
    assertMentions(json, "IN NS old.example.");
    assertEquals(4, parentLines(preview).size(), preview);
    assertEquals(parentLines(preview), parentLines(ctl(0, command)));
  }

  private static List<String> parentLines(String output) {
    return output.lines().filter(line -> line.matches("[-+] .*")).toList();
  }

  @Test
  void thePreviewOfANewZoneFromAFileShowsTheChangeOfItsParent() throws Exception {
    write("child.txt", ZoneOperations.apex(1));
    var command = "zone create team.a.test --file ~/dns/child.txt --delegate";

    var preview = parentLines(ctl(0, command + " --dry-run"));

    assertFalse(preview.isEmpty());
    assertEquals(preview, parentLines(ctl(0, command)));
  }

  @Test
  void thePreviewOfANewZoneReportsALockInItsParent() throws Exception {
    ctl(0, "record set a.test team NS old.example.");
    ctl(0, "record lock a.test team NS");

    assertMentions(
        ctl(3, "zone create team.a.test --ns ns.example. --delegate --dry-run"), "is locked");
  }

  @Test
  void aZoneThatCannotBeDelegatedIsNotCreated() throws Exception {
    assertMentions(ctl(3, "zone create b.test --ns ns.example. --delegate"), "no parent zone");
    assertMentions(
        ctl(3, "zone create team.a.test --ns ns.example. --private --delegate"), "would reveal");
    assertFalse(ctl(0, "zone list").matches("(?s).*(b\\.test|team).*"));
  }

  @Test
  void aPlannedDelegationIsNotMissing() throws Exception {
    ctl(0, "zone sign a.test");
    cluster.settle("");
    write("child.txt", ZoneOperations.apex(1));
    assertMentions(
        ctl(0, "zone create one.a.test --ns ns.example. --group 0 --no-delegate"),
        "does not delegate");
    ctl(0, "zone create two.a.test --ns ns.example. --group 0 --delegate --strict");
    ctl(0, "zone create three.a.test --file ~/dns/child.txt --group 0 --delegate --strict");
  }

  @Test
  void theGlueOfAnotherNameServerStays() throws Exception {
    createChild();
    ctl(0, "record set a.test lab NS ns.team.a.test.");
    ctl(0, "record set team.a.test @ NS ns.example.");
    assertMentions(parentRecords(), "ns.team.a.test. A 192.0.2.53, team.a.test. NS ns.example.");
  }

  @Test
  void theRecordsAreMarkedAndRefuseOtherWriters() throws Exception {
    createChild();
    var records = parentRecords();

    assertMentions(ctl(0, "record list a.test"), "team.a.test. NS follows the zone " + CHILD);
    assertMentions(ctl(3, "record delete a.test ns.team A"), "managed by the cluster");
    assertMentions(ctl(3, "record add a.test team DS 1 13 2 " + "ab".repeat(32)), "--no-delegate");
    var node = cluster.holder().node;
    node.importText(
        node.header("a.test.").setFields(ZoneFields.newBuilder().setTtlSeconds(77)), "");
    assertEquals("77 192.0.2.1", www());
    assertFalse(ctl(0, "record list a.test team").contains(" 77 "));
    assertEquals(records, parentRecords());

    ctl(0, "zone set team.a.test --no-delegate");
    ctl(0, "record delete a.test ns.team A");
  }

  @Test
  void filesDeclareTheDelegationAndItsRecordsAreNoDrift() throws Exception {
    zone("team.a.test", "");
    settings("zones: [{name: team.a.test, delegate: true}]");
    apply(0);
    assertEquals("team.a.test. NS ns.example.", parentRecords());
    diff(0);

    zone("a.test", RECORDS + "team 60 NS outdated.example.\nnew 60 A 192.0.2.2");
    assertMentions(apply(0), "managed by the cluster");
    assertEquals("team.a.test. NS ns.example.", parentRecords());
    diff(0);

    settings("");
    apply(0);
    assertMentions(ctl(0, "zone show team.a.test"), "DELEGATED IN");

    settings("zones: [{name: team.a.test, delegate: false}]");
    apply(0);
    assertEquals("team.a.test. NS outdated.example.", parentRecords());
  }

  @Test
  void aLockBlocksTheDelegationUntilItIsRemoved() throws Exception {
    createChild();
    ctl(0, "zone set a.test --protect");
    ctl(0, "record lock a.test team NS");
    ctl(0, "record set team.a.test @ NS ns.example.");

    assertMentions(parentRecords(), "NS ns.team.a.test.");
    assertRaised("delegation-blocked", command.run("status", "-o", "json").output());

    ctl(0, "record unlock a.test team NS");
    assertEquals("team.a.test. NS ns.example.", parentRecords());
    assertFalse(command.run("status", "-o", "json").output().contains("delegation-blocked"));
  }

  @Test
  void hiddenRecordsOfTheParentCauseAWarning() throws Exception {
    ctl(0, "record set a.test app.team A 192.0.2.7");
    ctl(0, "record set a.test ns.team A 192.0.2.8");
    assertMentions(
        ctl(0, "zone create team.a.test --ns ns=192.0.2.53 --delegate --override outage"),
        "hides the records of 1 name in a.test., such as app.team.a.test.");
    ctl(0, "record delete a.test app.team A");
    assertFalse(ctl(0, "zone set team.a.test --delegate").contains("hides"));
  }

  @Test
  void anUndeletionKeepsADelegationThatWasAddedMeanwhile() throws Exception {
    createChild();
    ctl(0, "zone delete team.a.test --yes");
    assertEquals("", parentRecords());
    ctl(0, "record set a.test team NS other.example.");
    ctl(0, "zone undelete team.a.test --override outage");
    assertEquals("team.a.test. NS other.example.", parentRecords());
    assertEquals(List.of(), cluster.settings().all(Kind.DELEGATION));
  }

  @Test
  void aNewZoneDoesNotInheritTheDelegationOfADeletedOne() throws Exception {
    createChild();
    ctl(0, "zone delete team.a.test --yes");
    assertEquals("", parentRecords());
    ctl(0, "zone create team.a.test --ns ns.example.");
    assertEquals("", parentRecords());
    assertEquals(List.of(), cluster.settings().all(Kind.DELEGATION));
  }

  @Test
  void onlyADeletionRemovesTheRecords() throws Exception {
    createChild();
    var records = parentRecords();
    assertMentions(
        ctl(0, "zone delete team.a.test --dry-run"), "also removes the NS, glue and DS records");
    ctl(0, "zone delete team.a.test --yes");
    assertEquals("", parentRecords());

    ctl(0, "zone undelete team.a.test");
    assertEquals(records, parentRecords());
    cluster.loseLastGroup();
    var node = cluster.holder().node;
    node.context
        .settings()
        .change("test", now -> Optional.of(new LostZoneNames(now, List.of(CHILD)).release()));
    node.cleanUp();
    pass(60);
    node.cleanUp();
    assertEquals(records, parentRecords());
  }
}
