package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.swarmdns.proto.TimetableEntry.Event;
import io.swarmdns.proto.ZoneFields;
import io.swarmdns.system.FileTrees;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Type;

/// How timed changes combine with later changes, files, searches and caches.
@Tag("slow")
class TimedRulesTest extends TimedChangesFixture {
  @Test
  void anExpiryKeepsTheLastRecordOfAnOlderRRset() throws Exception {
    ctl(0, "zone set a.test --protect");
    var id = timed("record add a.test www A 192.0.2.9 --for 10m");
    assertMentions(ctl(0, "record set a.test www A 192.0.2.9"), "which will stop");
    pass(11);
    assertEquals("3600 192.0.2.9", www());
    assertStopped("would delete www.a.test. A");
    assertMentions(ctl(3, "change cancel a.test " + id), "guard in-use");
    ctl(0, "change confirm a.test " + id);
  }

  @Test
  void challengesAndOtherTemporaryRecordsDoNotKeepAnRRsetAlive() throws Exception {
    timed("record add a.test trial TXT one --for 10m");
    timed("record add a.test trial TXT two --for 20m --ttl 60");
    ctl(0, "record add a.test _acme-challenge TXT first");
    timed("record add a.test _acme-challenge TXT second --for 10m");
    ctl(0, "record delete a.test _acme-challenge TXT first");
    pass(21);
    assertEquals(List.of(), changes());
    assertEquals(
        "", answer("trial.a.test.", Type.TXT) + answer("_acme-challenge.a.test.", Type.TXT));
  }

  @Test
  void theRecordsAtTheSwitchCountAsOlderOnes() throws Exception {
    timed("record add a.test new A 192.0.2.9 --for 10m --at " + in(5));
    ctl(0, "record add a.test new A 192.0.2.8");
    pass(6);
    ctl(0, "record delete a.test new A 192.0.2.8");
    pass(10);
    assertStopped("would delete new.a.test. A");
  }

  @ParameterizedTest
  @CsvSource({
    "a.test app CNAME canary, app.a.test. CNAME now needs",
    "a.test @ MX 10 canary, a.test. MX now needs",
    "b.test app CNAME canary.a.test., a record in another zone"
  })
  void anExpiryKeepsANameThatALaterRecordNeeds(String record, String reason) throws Exception {
    ctl(0, "zone create b.test --ns ns.example. --group 2");
    timed("record add a.test canary A 192.0.2.50 --for 10m");
    ctl(0, "record set " + record);
    assertMentions(changes().getFirst().getProblem(), reason);
    pass(11);
    assertMentions(answer("canary.a.test.", Type.A), "192.0.2.50");
    assertStopped(reason);
  }

  @Test
  void anExpiryIgnoresEarlierReferencesAndThoseThatEndBeforeIt() throws Exception {
    ctl(0, "record set a.test old CNAME canary");
    pass(1);
    timed("record add a.test canary A 192.0.2.50 --ttl 60 --for 20m");
    timed("record set a.test app CNAME canary --ttl 60 --for 10m --strict");
    pass(21);
    assertEquals(List.of(), changes());
  }

  @Test
  void anUndoDoesNotPublishExpiredRecords() throws Exception {
    timed("record add a.test www A 192.0.2.9 --for 10m");
    ctl(0, "record delete a.test www A 192.0.2.9");
    pass(11);
    assertMentions(ctl(3, "zone undo a.test 3 --yes"), "would restore the temporary records");
  }

  @Test
  void zoneWideEditsLeaveTimedDataAlone() throws Exception {
    ctl(0, "record set a.test vpn A 192.0.2.4 --ttl 60");
    timed("record set a.test vpn A 192.0.2.99 --ttl 30 --for 10m");
    timed("record add a.test www A 192.0.2.99 --for 10m");
    var node = cluster.holder().node;
    var header = node.header("a.test.").setFields(ZoneFields.newBuilder().setTtlSeconds(7_200));
    assertMentions(node.importWithProgress(header, "").toString(), "with a timed change");
    assertMentions(ctl(0, "record replace 192.0.2.99 192.0.2.44 --yes"), "(timed change ");
    assertMentions(ctl(0, "record replace 192.0.2.4 192.0.2.44 --yes"), "by timed change");
    ctl(0, "record replace 192.0.2.1 192.0.2.2 --yes");
    pass(11);
    assertEquals("60 192.0.2.4", answer("vpn.a.test.", Type.A));
    assertEquals("3600 192.0.2.2", www());
    assertEquals(List.of(), changes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"www", "home"})
  void aDroppedEditHasItsOwnExitCode(String name) throws Exception {
    timed("record set a.test www A 192.0.2.9 --for 1h");
    writers.dynDns("a.test.", "home", "192.0.2.9");
    Files.delete(home.resolve("dns/settings.yaml"));
    zone("a.test", name + " 60 A 192.0.2.44\nother 60 A 192.0.2.5");
    var importFile = "zone import a.test ~/dns/a.test.zone";
    ctl(6, importFile + " --dry-run");
    assertMentions(ctl(6, importFile), "1 RRset was not applied");
    assertMentions(ctl(6, importFile + " -o json"), "unapplied_rrsets");
    ctl(6, "apply ~/dns --yes");
    assertMentions(answer(name + ".a.test.", Type.A), "192.0.2.9");
    assertEquals("60 192.0.2.5", answer("other.a.test.", Type.A));

    zone("a.test", "");
    ctl(0, importFile);
    ctl(0, "apply ~/dns --yes");
  }

  @ParameterizedTest
  @CsvSource({"s/192.0.2.9/192.0.2.1/, 6", "s/192.0.2.9/192.0.2.44/, 6", "s/spf/new/, 0"})
  void anEditorsDroppedEditHasThatExitCodeToo(String script, int code) throws Exception {
    timed("record set a.test www A 192.0.2.9 --for 1h");
    command.environment.put("EDITOR", "sed -i " + script);
    var kept = Pattern.compile("is kept in (\\S+)").matcher(ctl(code, "zone edit a.test --yes"));
    assertEquals(code != 0, kept.find());
    if (code != 0) {
      FileTrees.delete(Path.of(kept.group(1)).getParent());
    }
    assertEquals("3600 192.0.2.9", www());
  }

  @Test
  void aFileForTheTimeAfterTheSwitchBreaksNothingBeforeIt() throws Exception {
    zone("a.test", RECORDS + "app 60 CNAME old\nold 60 A 192.0.2.30\nnew 60 A 192.0.2.31");
    apply(0);
    timed("record add a.test www A 192.0.2.9 --at " + in(60));
    timed("record set a.test app CNAME new --at " + in(60));
    zone("a.test", "www 3600 A 192.0.2.9\napp 60 CNAME new\nnew 60 A 192.0.2.31");
    assertMentions(apply(6), "old.a.test. A stays");
    assertEquals("3600 192.0.2.1", www());
    assertMentions(answer("app.a.test.", Type.A), "192.0.2.30");
    pass(61);
    apply(0);
    assertEquals("3600 192.0.2.9", www());
    assertEquals("", answer("old.a.test.", Type.A));
  }

  @Test
  void theTtlOfASharedRRsetBelongsToTheChangeThatSetsIt() throws Exception {
    timed("record add a.test www A 192.0.2.9 --ttl 1d --at " + in(60));
    timed("record add a.test @ TXT one --at " + in(60));
    zone("a.test", "www 1d A 192.0.2.1\nwww 1d A 192.0.2.9\n@ 60 TXT spf\n@ 60 TXT one");
    apply(0);
    assertEquals("3600 192.0.2.1", www());
    assertEquals("60 spf", answer("a.test.", Type.TXT));
    zone("a.test", "www 60 A 192.0.2.1\nwww 60 A 192.0.2.9");
    apply(6);
    assertEquals("3600 192.0.2.1", www());
  }

  private void createOverlay() throws Exception {
    ctl(0, "view create office --from 10.0.0.0/8");
    ctl(0, "zone create a.test --view office --overlay");
  }

  @Test
  void anOverlaysFileLeavesTheTimedDataOfItsBaseZoneAlone() throws Exception {
    createOverlay();
    timed("record set a.test www A 192.0.2.9 --at " + in(60));
    timed("record add a.test @ TXT trial --for 10m");
    zone("view", "www 3600 A 192.0.2.9\n@ 3600 TXT spf");
    var importFile = "zone import a.test ~/dns/view.zone --view office --strict";
    assertMentions(ctl(0, importFile), "stays inherited");
    assertEquals("3600 192.0.2.1", answer("www.a.test.", Type.A, Model.Client.GUEST));
    zone("view", "www 60 A 192.0.2.9\n@ 3600 TXT trial");
    var output = ctl(3, importFile);
    assertMentions(output, "serves its records at once");
    assertMentions(output, "keeps its records after the revert");
    pass(61);
    assertEquals("3600 192.0.2.9", answer("www.a.test.", Type.A, Model.Client.GUEST));
  }

  @Test
  void aWriteWarnsAboutTheStepsOfOtherZones() throws Exception {
    createOverlay();
    ctl(0, "zone create b.test --ns ns.example. --group 2");
    var inView = timed("record set a.test www A 10.0.0.9 --view office --at " + in(60));
    assertMentions(ctl(3, "record set a.test www A 192.0.2.2 --strict"), inView);
    var id = timed("record add a.test canary A 192.0.2.50 --for 10m");
    assertMentions(ctl(3, "record set b.test app CNAME canary.a.test. --strict"), id);
    assertMentions(ctl(3, "record set a.test app CNAME canary --view office --strict"), id);
  }

  @Test
  void theTimetableOfAnOverrideCountsTheInheritedRecords() throws Exception {
    createOverlay();
    timed(
        "record set a.test www CNAME x.example. --ttl 60 --view office --lower-ttl 60 --at "
            + in(600));
    assertEquals(3_600_000L, time(Event.OLD_ANSWERS_EXPIRE) - time(Event.SWITCH));
  }

  @Test
  void confirmedRecordsCountAsOlderOnes() throws Exception {
    var id = timed("record add a.test api A 192.0.2.1 --for 30m");
    timed("record add a.test api A 192.0.2.9 --for 20m");
    ctl(0, "change confirm a.test " + id);
    ctl(0, "record set a.test api A 192.0.2.9");
    pass(21);
    assertStopped("would delete api.a.test. A");
    assertMentions(ctl(0, "export ~/out"), "but not their revert");
  }

  @Test
  void aStopReasonNamesNoRecordOfAnotherZone() throws Exception {
    ctl(0, "zone create b.test --ns ns.example.");
    ctl(0, "zone set a.test --protect");
    timed("record delete a.test www A --at " + in(5));
    timed("record set b.test merger CNAME www.a.test. --at " + in(60));
    pass(6);
    assertStopped("guard in-use");
    assertFalse(ctl(0, "change list a.test").contains("merger"));
  }

  @Test
  void undoingAnExtensionRestoresTheDeadline() throws Exception {
    var id = timed("record set a.test www A 192.0.2.9 --for 10m");
    ctl(0, "change extend a.test --by 7d " + id);
    ctl(0, "zone undo a.test --yes");
    pass(11);
    assertEquals("3600 192.0.2.1", www());
  }

  @Test
  void anUndoBetweenTheStepsOfAMoveGivesNoCircularAdvice() throws Exception {
    timed("record set a.test www A 192.0.2.9 --lower-ttl 60 --at " + in(5));
    pass(6);
    ctl(0, "record add a.test www A 192.0.2.10");
    pass(60);
    assertMentions(ctl(3, "zone undo a.test 4 --yes"), "swarmctl record set");
    assertMentions(ctl(3, "zone undo a.test 5 --yes"), "swarmctl record set");
  }

  @Test
  void overwritingDynamicRecordsPublishesNothingEarly() throws Exception {
    writers.dynDns("a.test.", "home", "192.0.2.7");
    timed("record set a.test home A 192.0.2.9 --ttl 60 --at " + in(60));
    zone("a.test", RECORDS + "home 60 A 192.0.2.9");
    apply(0, "--overwrite-dynamic");
    assertMentions(answer("home.a.test.", Type.A), "192.0.2.7");
  }

  @Test
  void futureRecordsAreVisible() throws Exception {
    ctl(0, "record set a.test new A 192.0.2.31");
    ctl(0, "zone create b.test --ns ns.example. --group 2");
    var id = timed("record set b.test app CNAME new.a.test. --at " + in(60));
    assertFalse(ctl(0, "record list a.test --unused 1h").contains("192.0.2.31"));
    assertMentions(ctl(0, "record search new.a.test"), "by timed change " + id);
    assertMentions(ctl(0, "record search new.a.test -o json"), "pending_records");
    assertMentions(
        ctl(3, "record delete a.test new A --strict"), "removes the target of app.b.test.");
    ctl(0, "zone set a.test --protect");
    assertMentions(ctl(3, "record delete a.test new A"), "by timed change " + id);
    ctl(0, "change cancel b.test " + id);
    ctl(0, "record delete a.test new A --strict");
  }

  @Test
  void aDoomedStepIsAProblemUntilItsObstacleIsGone() throws Exception {
    timed("record set a.test www CNAME cdn.example. --replace --at " + in(60));
    timed("record add a.test www TXT brief --ttl 60 --for 10m --strict");
    assertMentions(
        ctl(3, "record add a.test www MX 10 mail.example. --strict --at " + in(30)), "will stop");
    pass(11);
    assertMentions(ctl(0, "record add a.test www TXT verify"), "cannot coexist");
    assertMentions(problems(), "will stop: the step would be refused");
    ctl(0, "record set a.test app CNAME www --strict");
    ctl(0, "record delete a.test www TXT");
    assertEquals("[]", problems());
    zone("a.test", "www 3600 CNAME cdn.example.");
    apply(0);
    pass(60);
    assertEquals(List.of(), changes());
  }

  private String problems() throws InterruptedException {
    cluster.settle("");
    return cluster.nodes().stream()
        .flatMap(node -> node.timedChanges.problems().stream())
        .toList()
        .toString();
  }

  @ParameterizedTest
  @CsvSource({
    "set a.test blog A 192.0.2.9, 86400",
    "set a.test blog TXT new, 86400",
    "set a.test shop NS ns.example., 7200",
    "set a.test shop A 192.0.2.9, 60"
  })
  void theTimetableCountsTheRecordsThatTheSwitchDisplaces(String change, int seconds)
      throws Exception {
    zone("a.test", "* 86400 A 192.0.2.80\nshop 3600 A 192.0.2.5\nin.shop 7200 A 192.0.2.6");
    apply(0);
    var output = ctl(0, "record " + change + " --lower-ttl 60 --at " + in(3 * 24 * 60));
    assertEquals(seconds > 60, output.contains("this change cannot lower"), output);
    assertEquals(seconds * 1_000L, time(Event.OLD_ANSWERS_EXPIRE) - time(Event.SWITCH));
  }

  private long time(Event event) {
    return changes().getFirst().getTimetableList().stream()
        .filter(it -> it.getEvent() == event)
        .findFirst()
        .orElseThrow()
        .getTimeMillis();
  }

  @Test
  void theTimetableFollowsALaterWildcardAndDoesNotKnowTheParent() throws Exception {
    timed("record set a.test blog A 192.0.2.9 --at " + in(60));
    ctl(0, "record set a.test * A 192.0.2.80 --ttl 1d");
    assertEquals(86_400_000L, time(Event.OLD_ANSWERS_EXPIRE) - time(Event.SWITCH));
    assertMentions(
        ctl(0, "record set a.test @ NS ns2.example. --at " + in(60)), "parent zone is unknown");
  }

  @Test
  void aPeriodCanBeExtendedAndEveryEndHasAPreview() throws Exception {
    var id = timed("record set a.test www A 192.0.2.9 --for 10m");
    long entries = cluster.entryCount();
    assertMentions(ctl(0, "change cancel a.test --dry-run " + id), "+www.a.test.");
    assertMentions(ctl(0, "change confirm a.test --dry-run " + id), "timed change " + id);
    assertMentions(ctl(0, "change extend a.test --by 1h --dry-run " + id), "timetable");
    assertEquals(entries, cluster.entryCount());
    ctl(0, "change extend a.test --by 1h " + id);
    pass(65);
    assertEquals("3600 192.0.2.9", www());
    pass(6);
    assertEquals("3600 192.0.2.1", www());
    var scheduled = timed("record set a.test www A 192.0.2.9 --at " + in(5));
    assertMentions(ctl(3, "change extend a.test --by 1h " + scheduled), "no period to extend");
  }

  @Test
  void anExportNamesTheChangesThatItOmits() throws Exception {
    var id = timed("record set a.test www A 192.0.2.9 --at " + in(60));
    for (var line : List.of("export ~/out", "zone export a.test", "zone export a.test -o json")) {
      assertMentions(ctl(0, line), "the export omits timed change " + id);
    }
  }
}
