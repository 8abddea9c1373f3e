package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.swarmdns.peer.channel.Caller;
import org.junit.jupiter.api.Test;

/// The records that `swarmctl audit` shows for a change.
class AuditOutputTest extends TimedChangesFixture {
  private void assertAudited(String command, String change) throws Exception {
    ctl(0, command);
    assertMentions(ctl(0, "audit --limit 1"), "changed a.test.: " + change);
  }

  @Test
  void aSmallChangeIsShownWithItsRecords() throws Exception {
    assertAudited("record set a.test www A 192.0.2.2", "www A 192.0.2.1 -> 192.0.2.2");
    assertAudited("record set a.test www A 192.0.2.2 --ttl 60", "www A TTL 3600 -> 60");
    assertAudited("record add a.test @ AAAA 2001:db8::1", "added @ AAAA 2001:db8::1");
    assertAudited("record delete a.test www A", "deleted www A 192.0.2.2");
  }

  @Test
  void longDataIsOmitted() throws Exception {
    assertAudited(
        "record add a.test _acme-challenge TXT " + "x".repeat(43), "added _acme-challenge TXT");
    assertFalse(ctl(0, "audit").contains("xxx"));
  }

  @Test
  void theSignersWorkIsLeftOut() throws Exception {
    ctl(0, "zone sign a.test");
    cluster.settle("");

    ctl(0, "record add a.test new A 192.0.2.7");

    assertMentions(ctl(0, "audit"), "changed a.test.: added new A 192.0.2.7");
  }

  @Test
  void aRepeatedSerialDoesNotShowTheRecordsOfAnotherChange() throws Exception {
    ctl(0, "record set a.test www A 192.0.2.2");
    ctl(0, "zone delete a.test --yes");
    apply(0);
    ctl(0, "record set a.test www A 192.0.2.3");

    String output = ctl(0, "audit");

    assertEquals(1, output.lines().filter(line -> line.contains("192.0.2.3")).count(), output);
  }

  @Test
  void theRecordsOfAZoneThatWasPrivateNeedAccessToItsHistory() throws Exception {
    ctl(0, "zone set a.test --private --yes");
    ctl(0, "record add a.test secret A 10.0.0.1");
    ctl(0, "record delete a.test secret A");
    ctl(0, "zone set a.test --public --yes");
    ctl(0, "record add a.test open A 192.0.2.7");
    ctl(0, "api-key create team --level reader --zone .");
    assertMentions(ctl(0, "audit"), "added secret A 10.0.0.1");

    command.caller = new Caller.KeyHolder("team");
    String output = ctl(0, "audit");

    assertMentions(output, "added open A 192.0.2.7");
    assertMentions(output, "a.test. edited, serial ");
    assertFalse(output.contains("secret A"), output);
  }

  @Test
  void jsonHasTheSerialInsteadOfTheRecords() throws Exception {
    ctl(0, "record set a.test www A 192.0.2.2");

    assertMentions(ctl(0, "audit --limit 1 -o json"), "a.test. edited, serial ");
  }
}
