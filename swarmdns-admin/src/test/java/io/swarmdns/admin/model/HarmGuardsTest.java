package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.swarmdns.peer.channel.Caller;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Type;

/// The guards that are always on, at the entry points of `swarmctl`.
@Tag("slow")
class HarmGuardsTest extends TimedChangesFixture {

  private static final String NS = " --ns ns.example.";
  private static final String WRONG_DS = "1 13 2 " + "ab".repeat(32);

  private void assertRefused(String code, String line) throws Exception {
    cluster.settle("");
    var before = ClusterSnapshot.of(cluster);
    assertMentions(ctl(3, line + " --dry-run"), "add --override ");
    assertMentions(ctl(3, line + " -o json"), code);
    assertEquals(before, ClusterSnapshot.of(cluster), line);
  }

  private void assertOverridden(String guard, String zone, String line) throws Exception {
    ctl(0, line + " --override " + guard + " --dry-run");
    ctl(0, line + " --override " + guard);
    assertMentions(ctl(0, "zone history " + zone), "[overrides " + guard + "]");
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "2, 0", "0, 2", "2, 1"})
  void aNewZoneMustNotHideTheAnswersOfItsParent(int parentGroup, int childGroup) throws Exception {
    zone("p.test", "mail.team A 192.0.2.7");
    ctl(0, "zone import ~/dns/p.test.zone --group " + parentGroup);
    write("empty.txt", ZoneOperations.apex(1));
    var create = "zone create team.p.test --protect --sign --group " + childGroup;

    assertRefused("hides-parent", create + NS);
    assertRefused("hides-parent", create + " --file ~/dns/empty.txt");
    assertRefused("hides-parent", "zone copy a.test team.p.test --group " + childGroup);
    assertEquals("192.0.2.7", answer("mail.team.p.test.", Type.A).replaceFirst("\\d+ ", ""));
    assertOverridden("outage", "team.p.test", create + NS);
  }

  @Test
  void aZoneThatKeepsEveryAnswerNeedsNoOverride() throws Exception {
    zone(
        "p.test",
        "mail.team A 192.0.2.7\n* A 192.0.2.1\nours NS ns.example.\nold NS ns.other.example.");
    ctl(0, "zone import ~/dns/p.test.zone");
    write("full.txt", ZoneOperations.apex(1) + "mail A 192.0.2.8\n");

    ctl(0, "zone create team.p.test --file ~/dns/full.txt");
    ctl(0, "zone create matched.p.test" + NS);
    ctl(0, "zone create ours.p.test" + NS);
    ctl(0, "zone create old.p.test --file ~/dns/full.txt");
    ctl(0, "zone create www.a.test --private" + NS);
  }

  @Test
  void referralsCountAsAnswers() throws Exception {
    ctl(0, "record set a.test lab NS ns.other.example.");
    ctl(0, "record set a.test sub.team NS ns.other.example.");

    assertRefused("hides-parent", "zone create lab.a.test" + NS);
    assertRefused("hides-parent", "zone create team.a.test" + NS);
  }

  @Test
  void aPlanMayDropTheRecordsThatItDeletesFromTheParent() throws Exception {
    zone("www.a.test", "");
    assertApplyRefused("a guard would refuse");

    zone("a.test", "");
    apply(0);
  }

  @Test
  void aZoneBelowAPrivateZoneIsPublicOnlyOnRequest() throws Exception {
    ctl(0, "zone set a.test --private");
    write("empty.txt", ZoneOperations.apex(1));

    assertRefused("public-below-private", "zone create one.a.test" + NS);
    assertRefused("public-below-private", "zone import one.a.test ~/dns/empty.txt");
    assertMentions(ctl(3, "zone create one.a.test --from 192.0.2.1"), "--override exposure");
    ctl(0, "zone create one.a.test --public" + NS);
    ctl(0, "zone create deep.one.a.test" + NS);
    ctl(0, "zone import two.a.test ~/dns/empty.txt --private");
    assertOverridden("exposure", "three.a.test", "zone create three.a.test" + NS);
    assertMentions(ctl(0, "audit"), "[overrides exposure]");
  }

  @Test
  void aRefusalRevealsNothingAboutAHiddenParent() throws Exception {
    zone("p.test", "covert.team A 192.0.2.7");
    ctl(0, "zone import ~/dns/p.test.zone --private");
    ctl(0, "api-key create team --zone team.p.test");
    cluster.settle("");
    command.caller = new Caller.KeyHolder("team");

    for (var options : List.of(" --dry-run -o json", " -o json")) {
      var output = ctl(0, "zone create team.p.test" + NS + options);
      assertFalse(output.matches("(?s).*(covert|[^.]p\\.test).*"), output);
    }
  }

  @Test
  void filesMustDeclareThePrivacyBelowAPrivateZone() throws Exception {
    zone("lab.a.test", "");
    settings("zones: [{name: a.test, private: true}]");
    assertApplyRefused("declare private: true or false");

    settings("zones: [{name: a.test, private: true}, {name: lab.a.test, private: false}]");
    apply(0);
    ctl(0, "export ~/saved");
    try (var copy = cluster.emptyTwin();
        var atCopy = new ModelCommandLine(copy)) {
      atCopy.expect(0, "apply", home.resolve("saved"), "--yes");
    }
  }

  @Test
  void anUndoDoesNotPublishPrivateRecords() throws Exception {
    ctl(0, "zone set a.test --private");
    ctl(0, "record set a.test secret A 192.0.2.9");
    ctl(0, "record delete a.test secret A");
    ctl(0, "record set a.test other A 192.0.2.9");
    ctl(0, "zone set a.test --public");

    assertRefused("private-records-restored", "zone undo a.test 3 --yes");
    assertRefused("private-records-restored", "zone rollback a.test 2 --yes");
    assertOverridden("exposure", "a.test", "zone undo a.test 3 --yes");
  }

  @Test
  void aDsRecordMustMatchAChildZoneInTheCluster() throws Exception {
    ctl(0, "zone create team.a.test --ns ns.a.test. --group 2");
    ctl(0, "record set a.test ns A 192.0.2.53");
    ctl(0, "record set a.test team NS ns.a.test.");
    ctl(0, "record set a.test outside NS ns.other.example.");
    ctl(0, "record set a.test team DS " + WRONG_DS + " --dry-run");
    ctl(0, "zone sign a.test");

    assertRefused("bogus-child", "record set a.test team DS " + WRONG_DS);
    ctl(0, "record set a.test outside DS " + WRONG_DS);
    assertOverridden("outage", "a.test", "record set a.test team DS " + WRONG_DS);
  }

  @Test
  void aGuessableSecretIsRefusedOnlyWhileItIsNew() throws Exception {
    Files.writeString(home.resolve("secret"), "swk" + "ab".repeat(14));
    settings("api-keys: [{name: ci, level: editor, secret-file: secret}]");

    assertMentions(apply(3, "--secrets ~"), "add --override exposure");
    apply(0, "--secrets ~ --override exposure");
    assertMentions(ctl(0, "audit"), "[overrides exposure]");
    assertMentions(apply(0, "--secrets ~"), "is not random");
  }

  @Test
  void aGuardThatIsAlwaysOnCannotBeSuspended() throws Exception {
    assertMentions(ctl(3, "zone set a.test --suspend outage"), "can be suspended");
  }
}
