package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.zone.name.ZoneId;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The settings with which `zone create` starts a zone.
@Tag("slow")
class ZoneSetupTest extends TimedChangesFixture {

  private static final ZoneId CHILD = ZoneId.parse("team.a.test.");
  private static final String CREATE = "zone create team.a.test --ns ns.example.";

  private boolean isManaged() throws InterruptedException {
    cluster.settle("");
    return new DelegationSettings(cluster.settings()).of(CHILD).isPresent();
  }

  private String parentRecords() throws Exception {
    cluster.settle("");
    return ctl(0, "zone export a.test")
        .lines()
        .filter(line -> line.matches("team\\S*\\s+\\d+\\s+IN\\s+NS.*"))
        .map(line -> line.replaceAll(".*\\s", ""))
        .collect(Collectors.joining(", "));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void theClusterCompletesAnInterruptedCreation(int group) throws Exception {
    command.gate = method -> method.equals("Edit");
    ctl(3, CREATE + " --delegate --protect --sign --group " + group);
    command.gate = _ -> true;

    assertEquals("ns.example.", parentRecords());
    assertTrue(Protection.of(cluster.settings(), CHILD).isEnabled());
    assertFalse(cluster.settings().signedZone(CHILD).orElseThrow().getByDefault());
  }

  @Test
  void aStrictCreationFailsBeforeItsCommit() throws Exception {
    ctl(0, "record set a.test mail.team A 192.0.2.9");
    write("child.txt", ZoneOperations.apex(1) + "mail A 192.0.2.9\n");
    long entries = cluster.entryCount();

    var output = ctl(3, "zone create team.a.test --file ~/dns/child.txt --delegate --strict");
    assertMentions(output, "the child zone hides the records");
    assertEquals(entries, cluster.entryCount());
  }

  @Test
  void aSettingThatIsNotPossibleStopsTheCreation() throws Exception {
    ctl(0, "record set a.test team NS ns.example. ns2.example.");
    ctl(0, "record lock a.test team NS");
    ctl(0, "api-key create team");
    long entries = cluster.entryCount();

    assertMentions(ctl(3, CREATE + " --delegate"), "is locked");
    command.caller = new Caller.KeyHolder("team");
    assertMentions(ctl(3, CREATE + " --protect"), "requires the level owner");
    assertMentions(ctl(3, CREATE + " --sign"), "requires the level owner");
    assertEquals(entries, cluster.entryCount());
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "2, 0", "0, 2"})
  void aSignedParentDelegatesANewZoneByDefault(int parentGroup, int childGroup) throws Exception {
    ctl(0, "zone sign a.test");
    if (parentGroup != 0) {
      ctl(0, "zone move a.test " + parentGroup);
    }
    cluster.settle("");

    var create = CREATE + " --strict --group " + childGroup;
    assertMentions(ctl(0, create + " --dry-run"), "delegates team.a.test. by default");
    assertMentions(ctl(0, create), "delegates team.a.test. by default");
    assertEquals("ns.example.", parentRecords());
    ctl(0, "record set team.a.test @ NS ns2.example.");
    assertEquals("ns2.example.", parentRecords());
    assertTrue(isManaged());
  }

  @ParameterizedTest
  @CsvSource({
    "record set a.test other A 192.0.2.1, --no-delegate",
    "record set a.test other A 192.0.2.1, --private",
    "record set a.test team NS ns.example., --group 1",
    "zone unsign a.test --now, --group 1"
  })
  void otherZonesAreNotDelegatedByDefault(String preparation, String options) throws Exception {
    ctl(0, "zone sign a.test");
    ctl(0, preparation);
    cluster.settle("");

    ctl(0, CREATE + " " + options);
    assertFalse(isManaged());
  }

  @Test
  void anAuthorWhoMayNotChangeTheParentGetsAWarningInstead() throws Exception {
    ctl(0, "zone sign a.test");
    ctl(0, "api-key create team --zone team.a.test");
    cluster.settle("");
    command.caller = new Caller.KeyHolder("team");

    assertMentions(ctl(0, CREATE), "does not delegate team.a.test.");
    assertFalse(isManaged());
  }

  @ParameterizedTest
  @CsvSource({
    "record set a.test team NS own.example., own.example.",
    "record delete a.test team NS, ''"
  })
  void anEditEndsOnlyADefaultDelegation(String edit, String remaining) throws Exception {
    ctl(0, "zone sign a.test");
    ctl(0, CREATE);
    assertTrue(isManaged());

    ctl(0, edit);
    ctl(0, "record set team.a.test @ NS ns2.example.");
    assertEquals(remaining, parentRecords());
    assertFalse(isManaged());

    ctl(0, "zone set team.a.test --delegate");
    assertMentions(ctl(3, edit), "is managed by the cluster");
  }

  @Test
  void aRequestConfirmsADefaultDelegation() throws Exception {
    ctl(0, "zone sign a.test");
    ctl(0, CREATE);
    assertTrue(isManaged());

    ctl(0, "zone set team.a.test --delegate");
    assertMentions(ctl(3, "record delete a.test team NS"), "is managed by the cluster");
  }
}
