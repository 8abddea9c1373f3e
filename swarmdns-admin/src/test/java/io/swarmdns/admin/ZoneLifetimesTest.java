package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.ZONE;
import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.assertFails;
import static io.swarmdns.admin.AdminRequests.assertRefused;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static io.swarmdns.admin.AdminRequests.remove;
import static io.swarmdns.admin.AdminRequests.setAddress;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.settings.DeletedZoneKeys;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.AuditRequest;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.HistoryEntry;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.ListDeletedZonesRequest;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.zone.name.ZoneId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests which settings and history a zone gets from a deleted zone of the same name. No signer
/// runs. Both nodes hold placement group 0, and `n2` also holds group 2.
class ZoneLifetimesTest {
  private static final String NAME = "example.";
  private static final ZoneId ID = ZoneId.ofOrigin(NAME);
  private static final String ENROLMENT = "00112233445566778899aabbccddeeff";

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

  private static Setting.Builder setting(Kind kind, String name) {
    return Setting.newBuilder().setKey(Settings.key(kind, name));
  }

  private static SignZoneRequest.Builder signing() {
    return SignZoneRequest.newBuilder().setOrigin(NAME);
  }

  private static ZoneEdit.Builder undelete(int group) {
    return ZoneEdit.newBuilder().setOrigin(NAME).setUndelete(true).setGroup(group);
  }

  private List<ByteString> keys() {
    return n1.state.settings().signedZone(ID).stream()
        .flatMap(zone -> zone.getKeysList().stream())
        .map(SigningKey::getPublicKey)
        .toList();
  }

  /// Returns the public keys of the deleted zone.
  private List<ByteString> createSignAndDelete(int group) {
    assertCommitted(edit(n1, createZone(NAME, group)));
    var _ = n1.admin().signZone(signing().build());
    var keys = keys();
    assertFalse(keys.isEmpty());
    assertCommitted(edit(n1, remove(NAME)));
    return keys;
  }

  /// Leaves the settings as an interrupted deletion, or a deletion by an older version, does.
  private List<ByteString> deleteAndLeaveSettings() throws Exception {
    var keys = createSignAndDelete(0);
    var retained = n1.state.settings().get(Kind.DELETED_ZONE_KEYS, ID).orElseThrow();
    var change =
        SettingsChange.newBuilder()
            .addRemove(retained.getKey())
            .addSet(DeletedZoneKeys.as(Kind.SIGNED_ZONE, retained));
    n1.context.settings().change("test", _ -> Optional.of(change));
    assertEquals(keys, keys());
    n1.set(MetadataEntries.setting(ID, Map.of(MetadataEntries.ACCOUNT, List.of("kim"))));
    return keys;
  }

  private void assertNoSettings() {
    assertEquals(List.of(), keys());
    assertEquals(Map.of(), MetadataEntries.of(n1.state.settings(), NAME).all());
  }

  private EditRequest request(ZoneEdit.Builder zone) {
    return EditRequest.newBuilder()
        .setChangeset(Changeset.newBuilder().setRequestId(n1.requestId()).addZones(zone))
        .build();
  }

  /// Creates the zone and returns the warning.
  private String create(int group) {
    var replies = new ArrayList<EditProgress>();
    n1.admin().edit(request(createZone(NAME, group))).forEachRemaining(replies::add);
    assertCommitted(replies.getLast());
    return replies.getFirst().getImporting().getWarning();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aNewZoneGetsTheOldKeysOnlyOnRequest(int group) {
    var old = createSignAndDelete(group);
    assertNoSettings();
    assertTrue(create(2 - group).contains("zone sign example. --reuse-keys"));
    assertNoSettings();
    var reuse = signing().setReuseKeys(true).build();
    var _ = n1.admin().signZone(reuse);
    assertEquals(old, keys());
    assertFails(
        Status.Code.FAILED_PRECONDITION, "no unused keys", () -> n1.admin().signZone(reuse));
  }

  @Test
  void signingANewZoneGeneratesKeysAndWarnsOfTheOldDs() {
    var old = createSignAndDelete(0);
    var _ = create(0);
    assertTrue(
        n1.admin()
            .signZone(signing().build())
            .getWarningsList()
            .toString()
            .contains("signed with other keys"));
    assertFalse(keys().containsAll(old));
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        "already signs",
        () -> n1.admin().signZone(signing().setReuseKeys(true).build()));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void undeleteAndRestoreBringTheKeysBack(int group) throws Exception {
    var old = createSignAndDelete(group);
    assertCommitted(edit(n1, undelete(group)));
    assertEquals(old, keys());
    assertCommitted(edit(n1, remove(NAME)));
    var header = n1.header(NAME).setGroup(group).setRestoreKeys(true);
    assertEquals("", n1.plan(header, ZONE).getFirst().getSummary().getWarning());
    assertNoSettings();
    assertCommitted(n1.importText(header, ZONE).getFirst());
    assertEquals(old, keys());
  }

  @Test
  void undeletingAnUnsignedZoneDoesNotBringBackTheKeysOfItsPredecessor() {
    var _ = createSignAndDelete(0);
    var _ = create(0);
    assertCommitted(edit(n1, remove(NAME)));
    var warning = AdminRequests.commitWithWarning(n1, undelete(0));
    assertTrue(warning.contains("does not inherit its keys"), warning);
    assertNoSettings();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void anImportDetachesLeftoverSettings(int group) throws Exception {
    var old = deleteAndLeaveSettings();
    var header = n1.header(NAME).setGroup(group);
    assertTrue(n1.plan(header, ZONE).getFirst().getSummary().getWarning().contains("--reuse-keys"));
    assertCommitted(n1.importText(header, ZONE).getFirst());
    assertNoSettings();
    var _ = n1.admin().signZone(signing().setReuseKeys(true).build());
    assertEquals(old, keys());
  }

  @Test
  void aNewSecondaryZoneDetachesLeftoverSettings() throws Exception {
    var _ = deleteAndLeaveSettings();
    var request = FollowPrimariesRequest.newBuilder().setOrigin(NAME).setMustBeNew(true);
    var _ = n1.admin().followPrimaries(request.addAddresses("127.0.0.1").build());
    assertNoSettings();
  }

  @Test
  void maintenanceDetachesLeftoverSettings() throws Exception {
    var old = deleteAndLeaveSettings();
    n1.service.maintenance().runOnce();
    n1.clockAheadMillis.addAndGet(3_600_000);
    n1.service.maintenance().runOnce();
    assertNoSettings();
    assertCommitted(edit(n1, undelete(0)));
    assertEquals(old, keys());
  }

  @Test
  void theLeaderCreatesNoZoneWhileItSeesLeftoverKeys() throws Exception {
    var _ = deleteAndLeaveSettings();
    assertCreationIsPostponed(SubmitRequest.newBuilder());
  }

  private void assertCreationIsPostponed(SubmitRequest.Builder edit) throws Exception {
    var direct =
        edit.setAuthor("test")
            .setAllZonesAllowed(true)
            .setChangeset(request(createZone(NAME)).getChangeset());
    var outcome = n1.leader.submit(direct.build()).get();
    assertTrue(
        outcome instanceof EditOutcome.Rejected(var refused)
            && refused.getKind() == Refused.Kind.MOVING,
        outcome.toString());
  }

  @Test
  void aDelayedStepOfADeletionLeavesTheKeysOfTheRestoredZone() throws Exception {
    assertCommitted(edit(n1, createZone(NAME)));
    var _ = n1.admin().signZone(signing().build());
    var old = keys();
    var undeletions = new ArrayList<EditProgress>();
    n1.requestListener =
        () -> {
          if (!n1.state.has(ID)) {
            n1.requestListener = () -> {};
            undeletions.add(edit(n2, undelete(0)));
          }
        };
    assertCommitted(edit(n1, remove(NAME)));
    assertCommitted(undeletions.getFirst());
    assertEquals(old, keys());
  }

  @Test
  void theLeaderRestoresNoZoneWhileItsKeysAreDetached() throws Exception {
    var _ = createSignAndDelete(0);
    assertCreationIsPostponed(SubmitRequest.newBuilder().setRestoresZone(true));
  }

  private long deletedMillis() {
    return n1.state.deletedZone(ID).orElseThrow().deletion().getTimeMillis();
  }

  private Caller apiKey(String name, long createdMillis, String enrolment) throws Exception {
    var key = ApiKey.newBuilder().setName(name).setLevel(AdminPolicy.Level.EDITOR).addZones(NAME);
    n1.set(
        setting(Kind.API_KEY, name)
            .setApiKey(key.setCreatedMillis(createdMillis).setEnrolment(enrolment))
            .build());
    return new Caller.KeyHolder(name);
  }

  private Caller editor(long createdMillis) throws Exception {
    var policy =
        AdminPolicy.newBuilder()
            .setLevel(AdminPolicy.Level.EDITOR)
            .addZones(NAME)
            .setEnrolment(ByteString.fromHex(ENROLMENT))
            .setCreatedMillis(createdMillis);
    n1.set(setting(Kind.ADMIN, "bob").setAdmin(policy).build());
    return n1.admin("bob", ENROLMENT);
  }

  private List<Integer> serials() {
    return n1
        .admin()
        .getHistory(HistoryRequest.newBuilder().setOrigin(NAME).build())
        .getEntriesList()
        .stream()
        .map(HistoryEntry::getSerial)
        .toList();
  }

  private void createEditAndDelete() {
    assertCommitted(edit(n1, createZone(NAME)));
    assertCommitted(edit(n1, setAddress(NAME, "192.0.2.8")));
    assertCommitted(edit(n1, setAddress(NAME, "192.0.2.9")));
    assertCommitted(edit(n1, remove(NAME)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"API key", "administrator"})
  void aLaterScopedCredentialReadsNothingOfTheDeletedZone(String kind) throws Exception {
    createEditAndDelete();
    long created = deletedMillis() + 1;
    var later = kind.equals("API key") ? apiKey("later", created, "") : editor(created);
    n1.caller = later;
    assertFails(Status.Code.NOT_FOUND, "not found", this::serials);
    assertFails(Status.Code.PERMISSION_DENIED, "cannot undelete", () -> edit(n1, undelete(0)));
    assertEquals(
        0,
        n1.admin().listDeletedZones(ListDeletedZonesRequest.getDefaultInstance()).getZonesCount());
    assertEquals(
        0,
        n1.admin().getAudit(AuditRequest.newBuilder().setOrigin(NAME).build()).getEntriesCount());

    // An undeleted zone is the only one in which the earlier versions can be computed.
    n1.caller = TestNode.OWNER;
    assertCommitted(edit(n1, undelete(0)));
    n1.caller = later;
    assertCommitted(edit(n1, setAddress(NAME, "192.0.2.10")));
    assertEquals(List.of(5, 4), serials());
    var diff = DiffRequest.newBuilder().setOrigin(NAME).setToSerial(2).build();
    assertTrue(n1.admin().getDiff(diff).next().hasRefused());
    var export = ExportRequest.newBuilder().setOrigin(NAME).setSerial(2).build();
    assertFails(
        Status.Code.NOT_FOUND, "does not reach back", () -> n1.admin().exportZone(export).next());
    var zone = ZoneEdit.newBuilder().setOrigin(NAME);
    for (var step : List.of(zone.clone().setRollBackTo(2), zone.clone().setUndo(3))) {
      assertRefused(Refused.Kind.NO_SUCH_SERIAL, edit(n1, step));
      assertEquals(
          Refused.Kind.NO_SUCH_SERIAL,
          n1.admin().planEdit(request(step)).next().getRefused().getKind());
    }
    assertCommitted(edit(n1, zone.setRollBackTo(4)));
  }

  @Test
  void anEarlierScopedCredentialAndItsSessionsKeepTheHistory() throws Exception {
    createEditAndDelete();
    long deleted = deletedMillis();
    for (var caller :
        List.of(
            apiKey("earlier", deleted - 1, ""),
            editor(deleted - 1),
            apiKey("session", deleted + 1, ENROLMENT))) {
      n1.caller = caller;
      assertEquals(List.of(3, 3, 2, 1), serials());
      assertEquals(
          4,
          n1.admin().getAudit(AuditRequest.newBuilder().setOrigin(NAME).build()).getEntriesCount());
    }
  }
}
