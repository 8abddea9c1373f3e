package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Type;

/// Managed delegations in combination with overlays, nested zones, reused keys and limited authors.
class DelegationCombinationsTest extends TimedChangesFixture {
  private static final String PARENT = "a.test.";
  private static final String OVERLAY = "a.test..office";
  private static final String CHILD = "team.a.test.";
  private static final String GRANDCHILD = "lab.team.a.test.";

  /// Longer than each wait of the default signing policy.
  private static final int STAGE_MINUTES = 26 * 60;

  private List<String> records(String zone, String owner, String type) throws Exception {
    cluster.settle("");
    return new DelegationModel(cluster).records(zone, owner, type);
  }

  private void passStages(int stages) throws Exception {
    cluster.settle("");
    for (int stage = 0; stage < stages; stage++) {
      for (var node : cluster.nodes()) {
        var other = node == cluster.holder() ? "n1" : "n2";
        node.node.groups.values().forEach(group -> group.assumeCurrent(other));
      }
      pass(STAGE_MINUTES);
    }
  }

  private String output(String line) throws Exception {
    return command.run((Object[]) line.split(" ")).output();
  }

  private void createSigned(String zone) throws Exception {
    ctl(0, "zone create " + zone + " --ns ns.example. --group 0 --delegate --sign");
    passStages(2);
    assertEquals(1, records(PARENT, zone, "DS").size());
  }

  private void createOverlay() throws Exception {
    ctl(0, "view create office --from 10.0.0.0/8");
    ctl(0, "zone create a.test --view office --overlay");
  }

  private void createTwin() throws Exception {
    ctl(0, "zone create team.a.test --view office --ns ns.office.example. --delegate");
  }

  @Test
  void deletingAZoneOfAViewRestoresTheInheritedDelegation() throws Exception {
    ctl(0, "zone sign a.test");
    createSigned(CHILD);
    createOverlay();
    createTwin();

    ctl(0, "zone delete team.a.test --view office --yes");
    pass(60);

    assertEquals(List.of("ns.example."), records(OVERLAY, CHILD, "NS"), output("status"));
    assertEquals(records(PARENT, CHILD, "DS"), records(OVERLAY, CHILD, "DS"));
  }

  @Test
  void anOverlayNeverInheritsADsRecordForItsUnsignedChild() throws Exception {
    ctl(0, "zone sign a.test");
    ctl(0, "zone create team.a.test --ns ns.example.");
    createOverlay();
    createTwin();
    pass(1);

    ctl(0, "record set a.test team NS ns.example.");
    ctl(0, "record set a.test team DS 1 13 2 " + "ab".repeat(32) + " --override outage");

    assertEquals(List.of(), records(OVERLAY, CHILD, "DS"));
  }

  @Test
  void aTwinWithItsOwnDelegationDoesNotWithholdTheFirstDsRecord() throws Exception {
    ctl(0, "zone sign a.test");
    ctl(0, "zone create team.a.test --ns ns.example. --delegate");
    createOverlay();
    createTwin();

    ctl(0, "zone sign team.a.test");
    passStages(3);

    assertEquals(1, records(PARENT, CHILD, "DS").size(), output("dnssec status team.a.test"));
  }

  @Test
  void reusedKeysGetNoDsRecordWhileUnsignedAnswersAreCached() throws Exception {
    ctl(0, "zone sign a.test");
    createSigned(CHILD);
    ctl(0, "zone delete team.a.test --yes");
    pass(60);
    ctl(0, "zone create team.a.test --ns ns.example. --delegate");
    ctl(0, "record set team.a.test www A 192.0.2.1 --ttl 1d");
    pass(60);

    ctl(0, "zone sign team.a.test --reuse-keys");

    assertEquals(List.of(), records(PARENT, CHILD, "DS"));
    passStages(2);
    assertEquals(1, records(PARENT, CHILD, "DS").size());
  }

  @Test
  void aChildMovesToANewParentOnlyAfterItsOldDelegationHasEnded() throws Exception {
    ctl(0, "zone create lab.team.a.test --ns ns=192.0.2.53 --delegate");
    ctl(0, "zone create team.a.test --ns ns.example.");

    assertMentions(ctl(3, "zone set lab.team.a.test --delegate"), "from the former parent zone");
    assertMentions(ctl(3, "zone set lab.team.a.test --private"), "would reveal");

    ctl(0, "zone set lab.team.a.test --no-delegate");
    ctl(0, "zone set lab.team.a.test --delegate");
    assertEquals(List.of("192.0.2.53"), records(CHILD, "ns." + GRANDCHILD, "A"));
  }

  @Test
  void theOverrideMarksOfADelegationAreNoHiddenRecords() throws Exception {
    createOverlay();

    var reply = ctl(0, "zone create team.a.test --view office --ns ns=192.0.2.53 --delegate");

    assertFalse(reply.contains("hides the records"), reply);
  }

  @Test
  void aDelegatedZoneDoesNotBecomeAnOverlay() throws Exception {
    ctl(0, "zone create team.a.test --ns ns.example.");
    createOverlay();
    createTwin();
    var node = cluster.holder().node;

    var outcome =
        node.importText(node.header(CHILD + ".office").setOverlay(true), ZoneOperations.apex(9));

    assertMentions(outcome.toString(), "--no-delegate");
  }

  @Test
  void aFormerNameServerLeavesNoOverrideAndTheOverlayHasNoDrift() throws Exception {
    createOverlay();
    ctl(0, "zone create team.a.test --view office --ns ns=192.0.2.53 --delegate");
    ctl(0, "record set team.a.test --view office @ NS ns.example.");
    cluster.settle("");
    ctl(0, "export ~/exported");
    ctl(0, "diff ~/exported");

    ctl(0, "record set a.test ns.team A 192.0.2.9");
    assertEquals(List.of("192.0.2.9"), records(OVERLAY, "ns." + CHILD, "A"));
  }

  @Test
  void theGlueOfASteeredNameServerIsCurrentOrReported() throws Exception {
    ctl(0, "zone create team.a.test --ns ns=192.0.2.53 --delegate");
    ctl(0, "pool create main --target 192.0.2.99");

    ctl(0, "record set team.a.test ns POOL main --replace");
    pass(60);

    var status = output("status -o json");
    assertTrue(
        !records(PARENT, "ns." + CHILD, "A").contains("192.0.2.53")
            || status.contains("delegation-blocked"),
        "the parent zone silently keeps the former address");
  }

  @Test
  void theGlueOfAnAliasNameServerIsCurrentOrReported() throws Exception {
    ctl(0, "zone create team.a.test --ns ns=192.0.2.53 --delegate");

    ctl(0, "record set team.a.test ns ALIAS www.a.test. --replace");
    pass(60);

    assertEquals("192.0.2.1", answer("ns." + CHILD, Type.A).replaceFirst(".* ", ""));
    assertTrue(
        !records(PARENT, "ns." + CHILD, "A").contains("192.0.2.53")
            || output("status -o json").contains("delegation-blocked"),
        "the parent zone silently keeps the former address");
  }

  @Test
  void aLimitedAuthorDoesNotLearnTheNameOfAPrivateParent() throws Exception {
    ctl(0, "zone create team.a.test --ns ns.example. --private");
    ctl(0, "zone create x.lab.team.a.test --ns ns.example. --private");
    var author = LimitedAuthor.administrator(cluster.node("n1").node, List.of("x." + GRANDCHILD));
    command.caller = author.caller();

    var refusal = output("zone set x.lab.team.a.test --delegate");

    assertFalse(refusal.contains(" " + CHILD), refusal);
  }

  @Test
  void aLimitedAuthorDoesNotLearnAPrivateParentFromAnObstacle() throws Exception {
    ctl(0, "zone set a.test --private");
    ctl(0, "zone create x.lab.team.a.test --ns ns.example. --private --delegate");
    ctl(0, "zone create team.a.test --ns ns.example. --private");
    ctl(0, "zone sign x.lab.team.a.test");
    passStages(2);
    var author = LimitedAuthor.administrator(cluster.node("n1").node, List.of("x." + GRANDCHILD));
    command.caller = author.caller();

    var status = output("dnssec status x.lab.team.a.test") + output("status");

    assertFalse(status.contains(" team.a.test"), status);
  }

  @Test
  void theParentServersOfAPolicyDoNotStallAManagedDelegation() throws Exception {
    try (var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual().start(() -> closeConnections(server));
      ctl(0, "dnssec policy default --parent 127.0.0.1:" + server.getLocalPort());
      createSigned(CHILD);
      passStages(2);

      var status = output("dnssec status team.a.test");
      assertFalse(status.contains("the cluster is updating"), status);
    }
  }

  /// Acts as a server of a top-level domain, which has no answer for a zone further down.
  private static void closeConnections(ServerSocket server) {
    try {
      while (!server.isClosed()) {
        server.accept().close();
      }
    } catch (IOException _) {
      // The test has closed the server.
    }
  }

  @Test
  void theDsRecordOfAnotherOperatorStaysIfOnlyItsZskIsKnown() throws Exception {
    ctl(0, "zone create team.a.test --ns ns.example. --sign");
    passStages(2);
    var key =
        "oJMRESz5E4gYzS/q6XDrvU1qMPYIjCWzJaOau8XNEZeqCYKD5ar0IRd8KqXXFJkqmVfRvMGPmM1x8fGAa2XhSA==";
    write("other.txt", CHILD + " 3600 IN DNSKEY 256 3 13 " + key + "\n");
    ctl(0, "dnssec foreign add team.a.test ~/dns/other.txt");
    ctl(0, "record set a.test team NS ns.example.");
    ctl(0, "record set a.test team DS 1 13 2 " + "ab".repeat(32));

    var reply = output("zone set team.a.test --delegate");

    assertTrue(records(PARENT, CHILD, "DS").stream().anyMatch(ds -> ds.startsWith("1 ")), reply);
  }

  @Test
  void anEarlierTimedChangeLeavesAManagedDelegationUnchanged() throws Exception {
    ctl(0, "zone create team.a.test --ns ns.example.");
    ctl(0, "record set a.test team NS ns.example.");
    timed("record set a.test team NS other.example. --at " + in(120));
    var reply = output("zone set team.a.test --delegate");

    for (int minute = 0; minute < 130; minute += 5) {
      pass(5);
      assertEquals(List.of("ns.example."), records(PARENT, CHILD, "NS"), reply);
    }
  }

  @Test
  void aTemporaryChangeDoesNotRestoreAnOutdatedDelegation() throws Exception {
    ctl(0, "zone create team.a.test --ns ns.example.");
    ctl(0, "record set a.test team NS old.example.");
    timed("record set a.test team NS ns.example. --for 25m");
    var reply = output("zone set team.a.test --delegate");

    for (int minute = 0; minute < 40; minute++) {
      pass(1);
      assertEquals(List.of("ns.example."), records(PARENT, CHILD, "NS"), reply);
    }
  }

  @Test
  void anUndeletedChildGetsItsDsRecordBack() throws Exception {
    ctl(0, "zone sign a.test");
    createSigned(CHILD);
    var ds = records(PARENT, CHILD, "DS");
    ctl(0, "zone delete team.a.test --yes");
    cluster.settle("");

    ctl(0, "zone undelete team.a.test --strict");

    assertEquals(ds, records(PARENT, CHILD, "DS"));
  }

  @Test
  void anUndeletionWarnsIfTheDelegationCannotComeBack() throws Exception {
    ctl(0, "zone sign a.test");
    ctl(0, "zone create lab.team.a.test --ns ns.example. --group 0 --delegate");
    ctl(0, "zone delete lab.team.a.test --yes");
    createSigned(CHILD);

    String output = output("zone undelete lab.team.a.test");

    assertTrue(output.contains("team.a.test. does not delegate " + GRANDCHILD), output);
    assertEquals(List.of(), records(PARENT, GRANDCHILD, "NS"));
  }

  @Test
  void aBlockedRemovalDoesNotDeleteTheDelegationOfAnUndeletedChild() throws Exception {
    ctl(0, "zone create team.a.test --ns ns.example. --delegate");
    ctl(0, "record lock a.test team NS");
    ctl(0, "zone delete team.a.test --yes");
    ctl(0, "zone undelete team.a.test");
    pass(60);

    ctl(0, "record unlock a.test team NS");
    pass(1);

    assertEquals(List.of("ns.example."), records(PARENT, CHILD, "NS"));
  }

  @Test
  void anEmergencyRolloverAndAnImmediateUnsigningFinishWithoutAPerson() throws Exception {
    ctl(0, "zone sign a.test");
    createSigned(CHILD);
    var former = records(PARENT, CHILD, "DS");
    ctl(0, "dnssec roll team.a.test --now");
    cluster.settle("");
    ctl(0, "dnssec roll team.a.test --now");
    assertNotEquals(former, records(PARENT, CHILD, "DS"));
    ctl(0, "dnssec check team.a.test");

    ctl(0, "zone unsign team.a.test --now");
    assertEquals(List.of(), records(PARENT, CHILD, "DS"));
    ctl(0, "zone sign team.a.test");
    assertEquals(List.of(), records(PARENT, CHILD, "DS"));
    passStages(3);
    assertEquals(1, records(PARENT, CHILD, "DS").size());
    ctl(0, "dnssec check team.a.test");
  }

  @Test
  void unsigningWaitsForTheTtlOfTheDsRecordThatTheDelegationReplaced() throws Exception {
    ctl(0, "zone sign a.test");
    createSigned(CHILD);
    ctl(0, "zone set team.a.test --no-delegate");
    ctl(0, "record set a.test team DS " + records(PARENT, CHILD, "DS").getFirst() + " --ttl 7d");
    ctl(0, "zone set team.a.test --delegate");

    ctl(0, "zone unsign team.a.test");
    passStages(3);

    assertTrue(new DelegationModel(cluster).info(CHILD).getIsSigned());
  }

  @Test
  void thePreviewOfADeletionNamesTheChildThatLosesItsDelegation() throws Exception {
    ctl(0, "zone create team.a.test --ns ns.example. --delegate");
    ctl(0, "zone create lab.team.a.test --ns ns.example. --delegate");
    ctl(0, "zone sign a.test");
    cluster.settle("");

    assertMentions(ctl(0, "zone delete team.a.test --dry-run"), GRANDCHILD);
  }

  @Test
  void aSecondaryChildThatTheClusterSignsRollsItsKeyWithoutAPerson() throws Exception {
    cluster.primary.serve(CHILD, ZoneOperations.apex(1));
    ctl(
        0,
        "zone create team.a.test --delegate --sign --group 0 --from " + cluster.primary.address());
    passStages(2);
    var former = records(PARENT, CHILD, "DS");
    assertEquals(1, former.size());

    ctl(0, "dnssec roll team.a.test");
    cluster.restart("n2");
    passStages(4);

    assertNotEquals(former, records(PARENT, CHILD, "DS"));
    assertFalse(ctl(0, "dnssec keys team.a.test").contains("replaced"));
  }

  @Test
  void theZonemdDigestOfAParentFollowsADelegation() throws Exception {
    ctl(0, "record add a.test @ ZONEMD 0 1 1 " + "0".repeat(96));
    ctl(0, "zone create team.a.test --ns ns=192.0.2.53 --delegate");

    long serial = new DelegationModel(cluster).info(PARENT).getSerial();
    assertTrue(records(PARENT, PARENT, "ZONEMD").getFirst().startsWith(serial + " "));
  }

  @Test
  void aDeletedTwinLeavesNoOverrideInTheOverlay() throws Exception {
    createOverlay();
    createTwin();
    ctl(0, "zone delete team.a.test --view office --yes");

    ctl(0, "zone create team.a.test --ns ns.example. --delegate");

    assertEquals(List.of("ns.example."), records(OVERLAY, CHILD, "NS"));
  }

  @Test
  void anOverlayWithAPrivateChildStaysPrivateWhenItsBaseIsPublished() throws Exception {
    ctl(0, "zone set a.test --private");
    createOverlay();
    ctl(0, "zone create team.a.test --view office --ns ns.example. --private --delegate");

    var reply = output("zone set a.test --public");

    assertTrue(new DelegationModel(cluster).info(OVERLAY).getPrivate(), reply);
  }

  @Test
  void aFileCannotPublishTheParentOfAPrivateChild() throws Exception {
    ctl(0, "zone set a.test --private");
    ctl(0, "zone create team.a.test --ns ns=192.0.2.53 --private --delegate");
    zone("team.a.test", "");
    settings("zones: [{name: a.test, private: false}, {name: team.a.test, private: true}]");

    var reply = output("apply " + home.resolve("dns") + " --yes");

    assertTrue(new DelegationModel(cluster).info(PARENT).getPrivate(), reply);
  }
}
