package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.ZONE;
import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.assertFails;
import static io.swarmdns.admin.AdminRequests.assertRefused;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static io.swarmdns.admin.AdminRequests.exportText;
import static io.swarmdns.admin.AdminRequests.placed;
import static io.swarmdns.admin.AdminRequests.remove;
import static io.swarmdns.admin.AdminRequests.setAddress;
import static io.swarmdns.admin.AdminRequests.zone;
import static io.swarmdns.testkit.time.AlwaysTrustedClock.trustedAt;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.DeletedZoneExpiry;
import io.swarmdns.authority.submit.TransferSubmitter;
import io.swarmdns.authority.submit.ZoneNameRegistry;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.DeletedZone;
import io.swarmdns.proto.FollowedZone;
import io.swarmdns.proto.HistoryEntry;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.ListDeletedZonesRequest;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.TextSource;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests deleted zones: their history, undeletion, and new zones that reuse their names. Both nodes
/// hold placement group 0, and `n2` also holds group 2.
class DeletedZonesTest {
  private static final String NAME = "example.";
  private static final String SIGNATURE =
      "@ 300 RRSIG SOA 13 1 300 20380101000000 20200101000000 1 example. AAAA\n";

  @TempDir Path directory;
  private TestNode n1;
  private TestNode n2;

  @BeforeEach
  void start() throws Exception {
    n1 = new TestNode(directory.resolve("n1"));
    n2 = new TestNode("n2", directory.resolve("n2"), n1);
    n2.hold(2);
  }

  @AfterEach
  void stop() {
    n1.close();
    n2.close();
  }

  private static ZoneEdit.Builder undelete(int group) {
    return ZoneEdit.newBuilder().setOrigin(NAME).setUndelete(true).setGroup(group);
  }

  private List<DeletedZone> deleted() {
    return n1.admin()
        .listDeletedZones(ListDeletedZonesRequest.newBuilder().setContains("EXAM").build())
        .getZonesList();
  }

  private List<String> history(int group) {
    var request = HistoryRequest.newBuilder().setOrigin(NAME).setGroup(group).build();
    return n1.admin().getHistory(request).getEntriesList().stream()
        .map(DeletedZonesTest::describe)
        .toList();
  }

  private static String describe(HistoryEntry entry) {
    return (entry.getDeleted() ? "deleted " : entry.getCreated() ? "created " : "edited ")
        + entry.getSerial();
  }

  private void createEditAndDelete(int group) {
    assertCommitted(edit(n1, createZone(NAME, group)));
    assertCommitted(edit(n1, setAddress(NAME, "192.0.2.9")));
    assertCommitted(edit(n1, remove(NAME)));
  }

  @Test
  void undeleteRestoresTheContentAndHistory() {
    assertCommitted(edit(n1, createZone(NAME, 0)));
    assertCommitted(edit(n1, setAddress(NAME, "192.0.2.9")));
    var before = exportText(n1, NAME);
    var removed = edit(n1, remove(NAME));
    assertTrue(removed.getCommitted().getZones(0).getRecoverable(), removed.toString());
    assertEquals(List.of("deleted 2", "edited 2", "created 1"), history(0));
    assertEquals(4, deleted().getFirst().getRecords());

    var request = Changeset.newBuilder().setRequestId(n1.requestId()).addZones(undelete(0));
    var done = edit(n1, request);
    assertCommitted(done);
    assertEquals(3, zone(n1, NAME).getSerial());
    assertEquals(before.replace(" 2 7200 ", " 3 7200 "), exportText(n1, NAME));
    assertEquals(List.of("created 3", "deleted 2", "edited 2", "created 1"), history(0));
    assertTrue(deleted().isEmpty());
    assertTrue(edit(n1, request).getCommitted().getRepeated());

    assertCommitted(edit(n1, ZoneEdit.newBuilder().setOrigin(NAME).setRollBackTo(1)));
    assertEquals(4, zone(n1, NAME).getSerial());
    assertFalse(
        exportText(n1, NAME).contains("192.0.2.9"),
        "a change from before the deletion is rolled back");
  }

  @Test
  void aDeletedZoneExpiresAfterThirtyDays() throws Exception {
    long startMillis = n1.context.clock().millis();
    createEditAndDelete(0);

    expireZones(startMillis, Duration.ofDays(29));
    assertEquals(1, deleted().size());
    expireZones(startMillis, Duration.ofDays(31));
    assertEquals(List.of(), deleted());
  }

  private void expireZones(long startMillis, Duration later) throws InterruptedException {
    long nowMillis = startMillis + later.toMillis();
    var expiry =
        new DeletedZoneExpiry(RetentionTime.start(nowMillis, nowMillis), trustedAt(nowMillis));
    var removal = DeletedZoneExpiry.removal(expiry.zones(n1.state));
    n1.context.settings().change("test", _ -> Optional.of(removal));
  }

  @Test
  void historyPagingHandlesARepeatedSerial() {
    createEditAndDelete(0);
    var all = new ArrayList<String>();
    var request = HistoryRequest.newBuilder().setOrigin(NAME).setPageSize(1);
    for (boolean more = true; more; ) {
      var page = n1.admin().getHistory(request.build());
      page.getEntriesList().forEach(entry -> all.add(describe(entry)));
      more = page.getMore();
      request.setBeforeSerial(page.getEntries(page.getEntriesCount() - 1).getSerial());
    }
    assertEquals(List.of("deleted 2", "edited 2", "created 1"), all);
  }

  @Test
  void undeleteRestoresThePlacementGroup() {
    createEditAndDelete(2);
    var left = deleted();
    assertEquals(2, left.getFirst().getGroup());
    assertEquals(List.of("deleted 2", "edited 2", "created 1"), history(2));

    assertCommitted(edit(n1, undelete(2)));
    assertEquals(3, zone(n1, NAME).getSerial());
    assertEquals(2, placed(n1, NAME).getGroup());
  }

  @Test
  void aRecreatedZoneGetsAHigherSerial() throws Exception {
    createEditAndDelete(0);
    assertCommitted(edit(n1, createZone(NAME, 0)));
    assertEquals(3, zone(n1, NAME).getSerial());

    assertCommitted(edit(n1, remove(NAME)));
    assertEquals(4, n1.plan(n1.header(NAME), ZONE).getFirst().getSummary().getToSerial());
    assertCommitted(n1.importText(n1.header(NAME), ZONE).getLast());
    assertEquals(4, zone(n1, NAME).getSerial());
    assertEquals(6, history(0).size());

    assertCommitted(edit(n1, remove(NAME)));
    assertCommitted(n1.importText(n1.header(NAME), ZONE.replace(" 1 7200", " 99 7200")).getLast());
    assertEquals(99, zone(n1, NAME).getSerial());
  }

  @Test
  void aZoneThatIsRecreatedInAnotherGroupContinuesItsSerial() throws Exception {
    createEditAndDelete(0);
    assertCommitted(edit(n1, createZone(NAME, 2)));
    assertEquals(3, zone(n1, NAME).getSerial());

    assertCommitted(edit(n1, remove(NAME)));
    assertCommitted(n1.importText(n1.header(NAME), ZONE).getLast());
    assertEquals(0, placed(n1, NAME).getGroup());
    assertEquals(4, zone(n1, NAME).getSerial());

    assertCommitted(edit(n1, remove(NAME)));
    assertCommitted(edit(n1, undelete(2)));
    assertEquals(5, zone(n1, NAME).getSerial());
  }

  @Test
  void aSerialThatAnotherGroupHasUsedGetsNoIxfr() throws Exception {
    createEditAndDelete(2);
    n1.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.PRIMARY_SOURCE, NAME))
            .setPrimarySource(PrimarySource.getDefaultInstance())
            .build());
    for (int serial = 2; serial <= 4; serial++) {
      transfer(ZONE.replace(" 1 7200", " " + serial + " 7200"));
    }
    var zone = ZoneId.ofOrigin(NAME);
    assertTrue(n1.state.changesBetween(zone, 2, 4).isEmpty());
    assertTrue(n1.state.changesBetween(zone, 3, 4).isPresent());
  }

  private void transfer(String text) throws Exception {
    var zone = ZoneId.ofOrigin(NAME);
    var group = n1.rootGroup.context;
    var next = n1.loader.load(TextSource.of("text", text), zone, _ -> {}).version().orElseThrow();
    var names = new ZoneNameRegistry(group, group, n1.context.settings());
    try (var base = n1.store.lease(zone).orElse(null)) {
      var outcome =
          new TransferSubmitter(group, names, new SecureRandom(), List.of())
              .replace("primary", "AXFR", Optional.ofNullable(base).map(Lease::get), next);
      assertInstanceOf(EditOutcome.Committed.class, outcome);
    } finally {
      next.release();
    }
  }

  @Test
  void aPresignedZoneKeepsItsSerial() throws Exception {
    createEditAndDelete(0);
    var summary = n1.plan(n1.header(NAME), ZONE + SIGNATURE).getFirst().getSummary();
    assertTrue(summary.getWarning().contains("deleted at serial 2"), summary.toString());
    assertCommitted(n1.importText(n1.header(NAME), ZONE + SIGNATURE).getLast());
    assertEquals(1, zone(n1, NAME).getSerial());

    assertCommitted(edit(n1, remove(NAME)));
    var warning = AdminRequests.commitWithWarning(n1, undelete(0));
    assertTrue(warning.contains("secondary servers will keep their old copy"), warning);
    assertEquals(1, zone(n1, NAME).getSerial());
    assertTrue(zone(n1, NAME).getIsSigned());
  }

  @Test
  void undeleteFailsIfTheNameIsInUse() throws Exception {
    assertFails(Status.Code.NOT_FOUND, "zone list --deleted", () -> edit(n1, undelete(0)));
    createEditAndDelete(0);
    assertCommitted(edit(n1, createZone(NAME, 2)));
    assertTrue(deleted().isEmpty());
    assertRefused(Refused.Kind.ZONE_EXISTS, edit(n1, undelete(0)));
    assertCommitted(edit(n1, remove(NAME)));

    n1.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.FOLLOWED_ZONE, NAME))
            .setFollowedZone(FollowedZone.newBuilder().setNode("n1"))
            .build());
    assertRefused(Refused.Kind.FOLLOWS_FILE, edit(n1, undelete(0)));
    assertRefused(Refused.Kind.FOLLOWS_FILE, edit(n1, undelete(2)));
  }

  @Test
  void undeleteRequiresEditPermission() throws Exception {
    createEditAndDelete(0);
    var enrolment = "00112233445566778899aabbccddeeff";
    n1.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.ADMIN, "bob"))
            .setAdmin(
                AdminPolicy.newBuilder()
                    .setLevel(AdminPolicy.Level.EDITOR)
                    .addZones("other.")
                    .setEnrolment(ByteString.fromHex(enrolment)))
            .build());
    n1.caller = n1.admin("bob", enrolment);
    assertFails(
        Status.Code.PERMISSION_DENIED,
        "bob is not allowed to change zone",
        () -> edit(n1, undelete(0)));
  }

  /// A move removes the zone from its old placement group, but users must not see that as a
  /// deletion.
  @Test
  void aMoveKeepsTheHistoryAndLeavesNoDeletedZone() {
    assertCommitted(edit(n1, createZone(NAME, 0)));
    assertCommitted(edit(n1, setAddress(NAME, "192.0.2.9")));
    var _ = n2.admin().moveZone(MoveZoneRequest.newBuilder().setOrigin(NAME).setGroup(2).build());
    assertEquals(2, placed(n1, NAME).getGroup());
    assertEquals(List.of("edited 2", "edited 2", "created 1"), history(2));
    assertCommitted(edit(n1, ZoneEdit.newBuilder().setOrigin(NAME).setRollBackTo(1)));
    assertFalse(
        exportText(n1, NAME).contains("192.0.2.9"), "a change from before the move is rolled back");
    assertCommitted(edit(n1, remove(NAME)));
    List<DeletedZone> left = deleted();
    assertEquals(1, left.size());
    assertEquals(2, left.getFirst().getGroup());
  }
}
