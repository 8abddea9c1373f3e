package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.TimedEditRequest;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Type;

/// The rules of timed changes that [LifeCycleModelTest] does not predict, through `swarmctl`.
@Tag("slow")
class TimedChangesTest extends TimedChangesFixture {
  @Test
  void aMoveLowersTheTtlEarlyEnoughAndRestoresIt() throws Exception {
    var line = "record set a.test www A 192.0.2.9 --lower-ttl 60 -m move --at " + in(120);
    var preview = ctl(0, line + " --dry-run");
    assertMentions(preview, "the TTL is lowered to 60 s");
    assertMentions(preview, "the last old answer expires");
    assertMentions(preview, "the old answers 1m after the change");
    assertEquals(List.of(), changes());
    var id = timed(line + " --strict");

    pass(50);
    assertEquals("3600 192.0.2.1", www());
    pass(9);
    assertEquals("60 192.0.2.1", www());
    assertMentions(ctl(0, "record list a.test www"), "change " + id);
    assertFalse(ctl(0, "record list a.test @").contains(id));
    pass(62);
    assertEquals("60 192.0.2.9", www());
    pass(60);
    assertEquals("3600 192.0.2.9", www());
    assertMentions(ctl(0, "change list"), "no timed changes");
    assertMentions(ctl(0, "zone history a.test"), id + " switches the records: move");
  }

  @Test
  void theSuggestedCommandsQuoteTheZone() throws Exception {
    var zone = "a`uname`b.test.";
    var node = cluster.holder().node;
    node.importText(node.header(zone).setCopyOf("a.test.").setMustBeNew(true), "");
    var set = "record set " + zone + " www A 192.0.2.9";
    assertMentions(ctl(0, set + " --for 1h"), "swarmctl change cancel '" + zone + "' ");
    assertMentions(ctl(0, set), "swarmctl change confirm '" + zone + "' ");
  }

  @Test
  void likelyMistakesGetWarnings() throws Exception {
    var set = "record set a.test www A 192.0.2.9 --strict ";
    assertMentions(ctl(3, set + "--for 10m"), "longer than the period");
    assertMentions(ctl(3, set + "--lower-ttl 60 --at " + in(10)), "too close");
    assertMentions(ctl(3, set + "--lower-ttl 2h --at " + in(10)), "no TTL is lowered");
    assertEquals(List.of(), changes());

    timed("record set a.test www A 192.0.2.9 --for 10m");
    assertMentions(ctl(0, "record set a.test www A 192.0.2.9"), "swarmctl change confirm");
    assertMentions(ctl(0, "record delete a.test www --dry-run"), "will stop");
  }

  @Test
  void badInputIsRefusedAndChangesNothing() throws Exception {
    long entries = cluster.entryCount();
    var set = "record set a.test www A 192.0.2.9 ";
    assertMentions(ctl(3, set + "--at " + in(-1)), "in the past");
    assertMentions(ctl(3, set + "--at " + in(-1)), "a.test.: rejected: ");
    assertMentions(ctl(2, "record add a.test @ TXT x --for 7 days"), "has no unit");
    assertMentions(ctl(2, set + "--for 1M"), "minutes or months");
    assertMentions(ctl(2, set + "--at tomorrow"), "not a date with a time");
    assertMentions(ctl(2, set + "--for 1h --lower-ttl 60"), "requires --at");
    assertMentions(ctl(2, "record set --zones a.test www A 192.0.2.9 --for 1h"), "one zone");
    assertMentions(ctl(3, "record set a.test www A 192.0.2.1 --for 1h"), "no effect");
    assertMentions(ctl(3, "record add a.test www CNAME other.example. --at " + in(5)), "CNAME");
    assertMentions(ctl(3, "change cancel a.test 00000000"), "no timed change");
    Files.writeString(home.resolve("line"), "set www A 192.0.2.9 --for 1h");
    assertMentions(ctl(2, "record batch a.test ~/line"), "whole batch");
    Files.write(
        home.resolve("large"),
        IntStream.range(0, 300).mapToObj(i -> "set h" + i + " TXT " + "x".repeat(200)).toList());
    assertMentions(ctl(3, "record batch a.test ~/large --for 1h"), "too large to store");
    assertEquals(entries, cluster.entryCount());
  }

  @Test
  @Tag("no-mutants")
  void aZoneHasAtMostAThousandTimedChanges() throws Exception {
    var node = cluster.holder().node;
    for (int i = 0; i < 1_000; i++) {
      var request =
          ModelCluster.parse(
              TimedEditRequest.class,
              "timing {for_seconds: 3600} edit {changeset {zones {origin: 'a.test.' operations {operations {add {owner: 'h%d' type: 'TXT' records: 'x%d'}}}}}}"
                  .formatted(i / 10, i))
              .toBuilder();
      request.getEditBuilder().getChangesetBuilder().setRequestId(node.requestId());
      node.admin().createTimedChange(request.build()).forEachRemaining(_ -> {});
    }
    assertMentions(ctl(3, "record add a.test more TXT x --for 1h"), "limit of 1,000");
    pass(61);
    assertEquals(List.of(), changes());
    diff(0);
  }

  @Test
  void aRetryCreatesOneChange() throws Exception {
    // This is not a version 7 UUID, so swarmctl sends no creation time.
    var id = "--request-id 0123456789ab4def8123456789abcdef";
    var line = "record add a.test @ TXT one --for 1h " + id;
    var output = ctl(0, line);
    var repeated = ctl(0, line);
    assertMentions(repeated, "had already applied");
    assertEquals(1, changes().size(), output);
    assertMentions(repeated, "change confirm a.test. " + changes().getFirst().getId());
  }

  @Test
  void aFinishedMoveIsUndoneAsAWhole() throws Exception {
    var id = timed("record set a.test www A 192.0.2.9 --lower-ttl 60 --at " + in(120));
    pass(61);
    pass(60);
    assertMentions(ctl(3, "zone undo a.test 3 --yes"), "swarmctl change cancel a.test. " + id);
    pass(61);
    assertEquals("3600 192.0.2.9", www());
    ctl(0, "record add a.test later A 192.0.2.7");
    ctl(0, "zone undo a.test 4 --yes");
    assertEquals("3600 192.0.2.1", www());
    assertMentions(answer("later.a.test.", Type.A), "192.0.2.7");
    assertEquals(List.of(), changes());
  }

  @Test
  void undoingTheFirstStepCancelsAndRevertingALaterOneRepeatsNothing() throws Exception {
    timed("record set a.test www A 192.0.2.9 --for 10m");
    ctl(0, "zone undo a.test --yes");
    assertEquals(List.of(), changes());

    var id = timed("record set a.test www A 192.0.2.9 --at " + in(5));
    pass(6);
    assertMentions(ctl(3, "zone rollback a.test --yes"), "is a scheduled step");
    assertMentions(ctl(0, "zone rollback a.test 4 --yes"), "change cancel");
    pass(1);
    assertEquals("3600 192.0.2.1", www());
    assertStopped("undo");
    assertMentions(ctl(3, "change confirm a.test " + id), "nothing to confirm");
    ctl(0, "change cancel a.test " + id);
    assertEquals(List.of(), changes());
  }

  @Test
  void filesHaveThePermanentStateAndLeaveTheTemporaryOneAlone() throws Exception {
    ctl(0, "record set a.test www CNAME maintenance.example. --replace --for 1h");
    timed("record add a.test @ TXT one --for 1h");
    timed("record add a.test @ TXT two --for 2h");
    assertMentions(diff(0, "--strict"), "leaves alone");
    ctl(0, "export ~/out");
    var exported = Files.readString(home.resolve("out/a.test.zone"));
    assertTrue(
        exported.contains("192.0.2.1") && !exported.matches("(?s).*(maintenance|one\"|two).*"),
        exported);
    var node = cluster.holder().node;
    node.importText(node.header("b.test.").setCopyOf("a.test.").setMustBeNew(true), "");
    assertEquals("3600 192.0.2.1", answer("www.b.test.", Type.A));
    assertEquals("3600 spf", answer("b.test.", Type.TXT));

    zone("a.test", "www 3600 A 192.0.2.2\n@ 3600 TXT new");
    assertMentions(apply(6), "timed changes defer");
    assertEquals("3600 new, 3600 one, 3600 two", answer("a.test.", Type.TXT));
    pass(61);
    assertEquals("3600 192.0.2.1", www());
    apply(0);
    assertEquals("3600 192.0.2.2", www());
    assertEquals("3600 new, 3600 two", answer("a.test.", Type.TXT));
  }

  @Test
  void theFileCanHaveAScheduledChangeBeforeTheSwitch() throws Exception {
    timed("record set a.test www A 192.0.2.9 --lower-ttl 60 --at " + in(120));
    assertMentions(diff(0), "into Git");
    zone("a.test", RECORDS.replace("192.0.2.1", "192.0.2.9"));
    for (var expected :
        List.of("3600 192.0.2.1", "60 192.0.2.1", "60 192.0.2.9", "3600 192.0.2.9")) {
      apply(0, "--strict");
      assertEquals(expected, www());
      pass(61);
    }
  }

  @Test
  void aMistakeInTheFilePublishesNothingBeforeTheSwitch() throws Exception {
    Files.writeString(home.resolve("move"), "set www A 192.0.2.9\nset @ TXT new");
    timed("record batch a.test ~/move --at " + in(120));
    assertMentions(diff(0), "this also applies to");
    for (var mistake : List.of("www 300 A 192.0.2.9", "www 3600 A 192.0.2.8")) {
      zone("a.test", mistake + "\n@ 3600 TXT new");
      assertMentions(apply(6), "other records or TTL are not imported");
      assertEquals("3600 192.0.2.1", www());
    }

    zone("a.test", "@ 3600 TXT new");
    assertMentions(apply(0), "new records are not in the file");
    ctl(0, "record set a.test www A 192.0.2.8");
    zone("a.test", "www 3600 A 192.0.2.9\n@ 3600 TXT new");
    apply(6);
    pass(121);
    assertStopped("changed in the meantime");
    apply(6);
    assertEquals("3600 192.0.2.8", www());
  }

  @Test
  void aFileDoesNotConfirmATemporaryChange() throws Exception {
    var id = timed("record set a.test www A 192.0.2.9 --for 10m");
    zone("a.test", RECORDS.replace("192.0.2.1", "192.0.2.9"));
    assertMentions(apply(6), "swarmctl change confirm a.test. " + id);
    assertMentions(ctl(0, "change cancel a.test " + id), "swarmctl diff");

    timed("record set a.test www A 192.0.2.9 --for 10m --at " + in(60));
    apply(6);
    assertEquals("3600 192.0.2.1", www());
  }

  @Test
  void aScheduledChangePassesTheGuardsTwiceAndARevertOnlyTheLocks() throws Exception {
    ctl(0, "zone set a.test --protect");
    www();
    assertMentions(ctl(3, "record delete a.test www A --at " + in(5)), "guard in-use");
    timed("record set a.test new A 192.0.2.3 --for 10m");
    answer("new.a.test.", Type.A);
    pass(11);
    assertEquals("", answer("new.a.test.", Type.A));

    var id = timed("record set a.test www A 192.0.2.9 --for 10m");
    ctl(0, "record lock a.test www A");
    assertMentions(ctl(0, "change list a.test"), "will stop: guard locked");
    pass(11);
    assertStopped("guard locked");
    ctl(3, "change cancel a.test " + id);
    ctl(0, "change cancel a.test --override locked " + id);
    assertEquals("3600 192.0.2.1", www());

    timed("record set a.test www A 192.0.2.9 --override locked --at " + in(5));
    timed("record delete a.test @ TXT --at " + in(6));
    answer("a.test.", Type.TXT);
    pass(7);
    assertEquals("3600 192.0.2.9", www());
    assertStopped("guard in-use");
  }

  @Test
  void aRevocationStopsAllStepsButTheRemovalOfAdditions() throws Exception {
    ctl(0, "api-key create deploy --level editor --zone a.test");
    ctl(0, "api-key create other --level editor --zone b.test");
    command.caller = new Caller.KeyHolder("deploy");
    var id = timed("record set a.test www A 192.0.2.9 --lower-ttl 60 --at " + in(30));
    timed("record add a.test @ TXT one --for 20m");
    Files.writeString(home.resolve("mixed"), "set db A 192.0.2.8\nset extra A 192.0.2.8");
    ctl(0, "record set a.test db A 192.0.2.7 --ttl 60");
    timed("record batch a.test ~/mixed --for 20m");
    command.caller = new Caller.KeyHolder("other");
    assertMentions(ctl(0, "change list"), "no timed changes");
    ctl(3, "change cancel a.test " + id);

    command.caller = new Caller.LocalOwner();
    ctl(0, "api-key revoke deploy");
    pass(1);
    ctl(0, "api-key create deploy --level editor --zone a.test");
    assertMentions(ctl(0, "change list a.test"), "will stop: the credential of API key deploy");
    pass(30);
    assertEquals("3600 192.0.2.1", www());
    assertEquals("3600 spf", answer("a.test.", Type.TXT));
    assertEquals("60 192.0.2.8", answer("db.a.test.", Type.A));
    assertEquals("", answer("extra.a.test.", Type.A));
    assertStopped("revoked");
    var history = ctl(0, "zone history a.test").lines().filter(line -> line.contains("reverted"));
    assertMentions(history.findFirst().orElseThrow(), "API key deploy");
  }

  @Test
  void aRevertRestoresCommentsDynamicMarksAndSourceRecords() throws Exception {
    ctl(0, "pool create web --target 203.0.113.1");
    ctl(0, "record set a.test shop POOL web --ttl 60");
    ctl(0, "record add a.test www A 192.0.2.2");
    ctl(0, "record comment a.test www A 192.0.2.2 second");
    writers.dynDns("a.test.", "home", "192.0.2.7");
    cluster.settle("");
    var before = annotatedRecords();
    Files.writeString(
        home.resolve("batch"),
        "delete www A 192.0.2.2\nset home A 192.0.2.8\nset shop A 192.0.2.9 --replace\nset new ALIAS www");
    ctl(0, "record batch a.test ~/batch --for 10m");
    assertEquals("60 192.0.2.9", answer("shop.a.test.", Type.A));
    ctl(0, "export ~/out");
    ctl(0, "diff ~/out");
    pass(11);
    assertEquals(before, annotatedRecords());
  }

  @Test
  void aRestrictedAuthorsStepsDoNotRestrictTheFormerSourceRecord() throws Exception {
    ctl(0, "record set a.test inner A 10.0.0.5 --ttl 600");
    ctl(0, "record set a.test app ALIAS inner --ttl 600");
    ctl(0, "api-key create deploy --level editor --zone a.test");
    cluster.settle("");
    command.caller = new Caller.KeyHolder("deploy");
    timed("record set a.test app ALIAS www --for 10m");
    pass(11);
    assertMentions(answer("app.a.test.", Type.A), "10.0.0.5");

    ctl(0, "change cancel a.test " + timed("record set a.test app ALIAS www --for 10m"));
    timed("record set a.test app ALIAS www --lower-ttl 60 --at " + in(5));
    pass(1);
    assertEquals("60 10.0.0.5", answer("app.a.test.", Type.A));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "set a.test app ALIAS www --for 10m",
        "delete a.test app ALIAS --for 10m",
        "set a.test app ALIAS inner --ttl 60 --for 10m"
      })
  void aRestrictedAliasStaysRestrictedThroughAnOwnersTemporaryChange(String line) throws Exception {
    createRestrictedAlias();
    timed("record " + line);
    cluster.settle("");
    assertFalse(answer("app.a.test.", Type.A).contains("10.0.0.5"));
    pass(11);
    assertEquals(List.of(), changes());
    assertOnlyTheRestrictionHidesTheAddress();
  }

  @Test
  void aRestrictedAliasStaysRestrictedWhileItsTtlIsLowered() throws Exception {
    createRestrictedAlias();
    timed("record set a.test app ALIAS www --lower-ttl 60 --at " + in(5));
    pass(1);
    assertOnlyTheRestrictionHidesTheAddress();
  }

  /// Points an ALIAS record at an internal address, as an author who is limited to the zone.
  private void createRestrictedAlias() throws Exception {
    ctl(0, "record set a.test inner A 10.0.0.5 --ttl 600");
    ctl(0, "api-key create deploy --level editor --zone a.test");
    command.caller = new Caller.KeyHolder("deploy");
    ctl(0, "record set a.test app ALIAS inner --ttl 600");
    command.caller = new Caller.LocalOwner();
    cluster.settle("");
  }

  private void assertOnlyTheRestrictionHidesTheAddress() throws Exception {
    assertFalse(answer("app.a.test.", Type.A).contains("10.0.0.5"));
    ctl(0, "record set a.test inner A 93.184.216.34 --ttl 600");
    pass(1);
    assertMentions(answer("app.a.test.", Type.A), "93.184.216.34");
  }

  @ParameterizedTest
  @CsvSource({"'', 55, true", "'', 65, false", "--for 20m, 15, true", "--for 20m, 25, false"})
  void aLateSwitchRunsOnlyWithinAnHourAndBeforeItsEnd(String period, int lateMinutes, boolean runs)
      throws Exception {
    timed("record set a.test www A 192.0.2.9 --at " + in(5) + " " + period);
    pass(5 + lateMinutes);
    assertEquals(runs ? "3600 192.0.2.9" : "3600 192.0.2.1", www());
    assertEquals(runs, ctl(0, "zone history a.test").contains("switches the records"));
    if (!runs) {
      assertStopped("could not make it");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # scheduled change                  | change by another writer   | stops | final records
          set a.test www A 192.0.2.9          | set a.test www A 192.0.2.9 | false | 192.0.2.9
          set a.test www A 192.0.2.9 --for 5m | set a.test www A 192.0.2.9 | true  | 192.0.2.9
          set a.test www A 192.0.2.9 --for 5m | set a.test www A 192.0.2.8 | true  | 192.0.2.8
          add a.test www A 192.0.2.9 --for 5m | add a.test www A 192.0.2.9 | true  | 192.0.2.1 192.0.2.2 192.0.2.9
          add a.test www A 192.0.2.9 --for 5m | add a.test www A 192.0.2.8 | false | 192.0.2.1 192.0.2.2 192.0.2.8
          """)
  void aSwitchStopsIfItOrItsRevertWouldUndoAnotherChange(
      String scheduled, String other, boolean stops, String records) throws Exception {
    ctl(0, "record add a.test www A 192.0.2.2");
    timed("record " + scheduled + " --at " + in(5));
    ctl(0, "record " + other);
    pass(6);
    pass(6);
    assertEquals(records, www().replace("3600 ", "").replace(",", ""));
    assertEquals(stops, !changes().isEmpty());
  }

  @Test
  void aRevertAcceptsRecordsThatAnotherWriterHasAlreadyRestored() throws Exception {
    timed("record set a.test www A 192.0.2.9 --for 10m");
    ctl(0, "record set a.test www A 192.0.2.1");
    pass(11);
    assertEquals(List.of(), changes());
  }

  @ParameterizedTest
  @CsvSource({
    "set a.test www A 192.0.2.8 --ttl 60,   3600 192.0.2.8, false",
    "set a.test www A 192.0.2.9 --ttl 3600, 3600 192.0.2.9, false",
    "set a.test www A 192.0.2.9 --ttl 300,  300 192.0.2.9,  true",
    "delete a.test www A,                   '',             true"
  })
  void aLoweredTtlIsRestoredUnlessAnotherWriterHasReplacedIt(
      String other, String expected, boolean stops) throws Exception {
    timed("record set a.test www A 192.0.2.9 --lower-ttl 60 --at " + in(5));
    pass(6);
    ctl(0, "record " + other);
    pass(60);
    assertEquals(expected, www());
    assertEquals(stops, !changes().isEmpty());
  }

  @Test
  void aRevocationRemovesNeitherAReplacementNorAnotherWritersRecords() throws Exception {
    ctl(0, "api-key create deploy --level editor --zone a.test");
    command.caller = new Caller.KeyHolder("deploy");
    Files.writeString(
        home.resolve("batch"), "set www CNAME other.example. --replace\nset extra A 192.0.2.8");
    timed("record batch a.test ~/batch --for 10m");
    command.caller = new Caller.LocalOwner();
    ctl(0, "record set a.test extra A 192.0.2.7 --ttl 60");
    ctl(0, "api-key revoke deploy");
    pass(11);
    assertMentions(answer("www.a.test.", Type.CNAME), "other.example.");
    assertEquals("60 192.0.2.7", answer("extra.a.test.", Type.A));
  }

  @Test
  void aConflictKeepsTheAdditionsOfAnAuthorWhoIsNotRevoked() throws Exception {
    Files.writeString(home.resolve("batch"), "set www A 192.0.2.9\nset extra A 192.0.2.8");
    timed("record batch a.test ~/batch --for 10m");
    ctl(0, "record set a.test www A 192.0.2.7");
    pass(11);
    assertStopped("changed in the meantime");
    assertMentions(answer("extra.a.test.", Type.A), "192.0.2.8");
  }

  @Test
  void aRevertOverridesALockIfTheChangeDid() throws Exception {
    ctl(0, "zone set a.test --protect");
    ctl(0, "record lock a.test www A");
    timed("record set a.test www A 192.0.2.9 --override locked --for 10m");
    pass(11);
    assertEquals("3600 192.0.2.1", www());
  }

  @Test
  void onlyTheDueStepsOfAZoneRunEvenIfTheyShareAnRRset() throws Exception {
    timed("record add a.test @ TXT one --for 10m");
    timed("record add a.test @ TXT two --for 10m");
    timed("record set a.test www A 192.0.2.9 --for 1h");
    pass(11);
    assertEquals("3600 spf", answer("a.test.", Type.TXT));
    assertEquals("3600 192.0.2.9", www());
  }

  @Test
  void aRevocationBeforeTheSwitchKeepsTheSameRecordOfAnotherWriter() throws Exception {
    ctl(0, "api-key create deploy --level editor --zone a.test");
    command.caller = new Caller.KeyHolder("deploy");
    timed("record add a.test www A 192.0.2.9 --for 10m --at " + in(5));
    command.caller = new Caller.LocalOwner();
    ctl(0, "record add a.test www A 192.0.2.9");
    ctl(0, "api-key revoke deploy");
    pass(6);
    assertEquals("3600 192.0.2.1, 3600 192.0.2.9", www());
  }

  @Test
  void aCancellationBeforeTheSwitchKeepsTheSameRecordOfAnotherWriter() throws Exception {
    var id = timed("record add a.test www A 192.0.2.9 --for 10m --at " + in(5));
    ctl(0, "record add a.test www A 192.0.2.9");
    ctl(0, "change cancel a.test " + id);
    assertEquals("3600 192.0.2.1, 3600 192.0.2.9", www());
  }

  @Test
  void aRestrictedAuthorsScheduledAliasIsRestricted() throws Exception {
    ctl(0, "record set a.test inner A 10.0.0.5 --ttl 600");
    ctl(0, "api-key create deploy --level editor --zone a.test");
    command.caller = new Caller.KeyHolder("deploy");
    timed("record set a.test app ALIAS inner --ttl 600 --at " + in(5));
    command.caller = new Caller.LocalOwner();
    pass(6);
    assertOnlyTheRestrictionHidesTheAddress();
  }

  @ParameterizedTest
  @CsvSource({"'', 192.0.2.1", "--override locked, 192.0.2.9"})
  void aSwitchOverridesALaterLockOnlyOnRequest(String option, String address) throws Exception {
    ctl(0, "zone set a.test --protect");
    timed("record set a.test www A 192.0.2.9 --at " + in(5) + " " + option);
    ctl(0, "record lock a.test www A");
    pass(6);
    assertEquals("3600 " + address, www());
  }

  @Test
  void anUndeleteHoldsOnlyTheStepsThatAreOverdue() throws Exception {
    timed("record set a.test www A 192.0.2.9 --for 10m");
    timed("record add a.test @ TXT one --for 1h");
    ctl(0, "zone delete a.test --yes");
    pass(11);
    ctl(0, "zone undelete a.test");
    pass(60);
    assertStopped("overdue");
    assertEquals("3600 192.0.2.9", www());
    assertEquals("3600 spf", answer("a.test.", Type.TXT));
  }

  @Test
  void aPoolIsInUseWhileATimedChangeNeedsIt() throws Exception {
    ctl(0, "pool create old --target 203.0.113.1");
    ctl(0, "pool create next --target 203.0.113.2");
    ctl(0, "record set a.test shop POOL old --ttl 60");
    timed("record set a.test shop A 192.0.2.9 --replace --for 10m");
    var id = timed("record set a.test new POOL next --at " + in(60));
    assertMentions(ctl(3, "pool delete old --yes"), "shop.a.test.");
    assertMentions(ctl(3, "pool delete next --yes"), "new.a.test.");
    ctl(0, "change cancel a.test " + id);
    ctl(0, "pool delete next --yes");
  }

  @Test
  void aDeletedRecordDoesNotReturnToAReplacedRRset() throws Exception {
    ctl(0, "record add a.test www A 192.0.2.2");
    timed("record delete a.test www A 192.0.2.2 --for 10m");
    assertMentions(ctl(0, "record set a.test www A 198.51.100.7"), "will stop");
    pass(11);
    assertEquals("3600 198.51.100.7", www());
    assertStopped("changed in the meantime");
  }

  @Test
  void changesThatDependOnATemporaryStateAreRefused() throws Exception {
    timed("record set a.test www A 192.0.2.9 --for 10m");
    timed("record add a.test @ TXT one --ttl 300 --for 10m");
    for (var line : List.of("set www A 192.0.2.9", "add @ TXT one", "add @ TXT b --ttl 60")) {
      Files.writeString(home.resolve("batch"), line + "\nset api A 192.0.2.9");
      assertMentions(ctl(3, "record batch a.test ~/batch --at " + in(20)), "already has");
    }
    assertMentions(ctl(3, "record rename a.test www web"), "would not follow the rename");
    assertEquals(2, changes().size());
  }

  @Test
  void temporaryRecordsOfABaseZoneDoNotSilentlyBecomePermanent() throws Exception {
    ctl(0, "view create office --from 10.0.0.0/8");
    ctl(0, "zone create a.test --view office --overlay");
    timed("record add a.test @ TXT secret --for 10m");
    timed("record set a.test www A 192.0.2.9 --for 10m");
    var node = cluster.holder().node;
    node.importText(node.header("b.test.").setCopyOf("a.test..office").setMustBeNew(true), "");
    assertEquals("3600 192.0.2.1", answer("www.b.test.", Type.A));
    assertEquals("3600 spf", answer("b.test.", Type.TXT));
    assertMentions(ctl(0, "record add a.test @ TXT own --view office"), "the override keeps");
  }

  private List<NotedRRset> annotatedRecords() {
    var request = ReadZoneRequest.newBuilder().setOrigin("a.test.").build();
    return cluster.holder().node.admin().readZone(request).next().getRrsetsList().stream()
        .filter(rrset -> !rrset.getType().equals("SOA"))
        .toList();
  }

  @Test
  void anOverlayInheritsAgainAfterARevert() throws Exception {
    ctl(0, "view create office --from 10.0.0.0/8");
    ctl(0, "zone create a.test --view office --overlay");
    timed("record set a.test www CNAME other.example. --view office --replace --for 10m");
    timed("record add a.test @ TXT one --view office --for 10m");
    timed("record set a.test base A 192.0.2.5 --for 1h");
    ctl(0, "export ~/out");
    ctl(0, "diff ~/out");
    assertEquals(3, changes().size());
    pass(11);
    ctl(0, "record set a.test www A 192.0.2.2");
    ctl(0, "record set a.test @ TXT new");
    assertEquals("3600 192.0.2.2", answer("www.a.test.", Type.A, Model.Client.GUEST));
    assertEquals("3600 new", answer("a.test.", Type.TXT, Model.Client.GUEST));
    ctl(0, "diff ~/out/a.test..office.zone");
  }

  @Test
  void anOverlayKeepsItsOwnRecordAfterARevert() throws Exception {
    ctl(0, "view create office --from 10.0.0.0/8");
    ctl(0, "zone create a.test --view office --overlay");
    ctl(0, "record set a.test www A 192.0.2.5 --view office");
    timed("record set a.test www A 192.0.2.9 --view office --for 10m");
    pass(11);
    ctl(0, "record set a.test www A 192.0.2.2");
    assertEquals("3600 192.0.2.5", answer("www.a.test.", Type.A, Model.Client.GUEST));
  }

  @Test
  void operationsThatWouldLoseTimedChangesAreRefused() throws Exception {
    timed("record set a.test www A 192.0.2.9 --for 10m");
    assertMentions(
        ctl(3, "zone follow a.test --yes --from " + cluster.primary.address()),
        "has timed changes");
    var request = EditRequest.newBuilder();
    request
        .getChangesetBuilder()
        .setRequestId(cluster.holder().node.requestId())
        .addZonesBuilder()
        .setOrigin("a.test.")
        .getReplaceBuilder()
        .setText(ZoneOperations.apex(100));
    assertMentions(
        cluster.holder().node.admin().edit(request.build()).next().toString(), "has timed changes");
  }
}
