package io.swarmdns.authority.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.TestSettings;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.FollowedZone;
import io.swarmdns.proto.JoinToken;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.proto.ZoneEdit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests which changes the leader accepts from a node, depending on the node's role.
class NodePermissionsTest {
  private static final Setting BACKUP = node("b", Role.BACKUP);
  private static final Setting WITNESS = node("w", Role.WITNESS);
  private static final Setting FOLLOWED =
      Setting.newBuilder()
          .setKey(Settings.key(Kind.FOLLOWED_ZONE, "followed.example."))
          .setFollowedZone(FollowedZone.newBuilder().setNode("b"))
          .build();

  private static final Settings OPEN =
      TestSettings.of(List.of(node("p", Role.PRIMARY), BACKUP, WITNESS, FOLLOWED));
  private static final Settings GUARDED =
      TestSettings.of(List.of(node("p", Role.PRIMARY), BACKUP, WITNESS, FOLLOWED, policy()));

  private static Setting policy() {
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.SWARM, Settings.SINGLETON))
        .setSwarm(SwarmPolicy.newBuilder().setGuarded(true))
        .build();
  }

  private static Setting node(String name, Role role) {
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.NODE, name))
        .setNode(
            EnrolledNode.newBuilder().setRole(role).setEnrolment(ByteString.copyFromUtf8(name)))
        .build();
  }

  private static SubmitRequest edit(String zone, String fileAt) {
    return SubmitRequest.newBuilder()
        .setAuthor("alice")
        .setAllZonesAllowed(true)
        .setFileAt(fileAt)
        .setChangeset(Changeset.newBuilder().addZones(ZoneEdit.newBuilder().setOrigin(zone)))
        .build();
  }

  private static SettingsChange set(Setting setting, Setting... expected) {
    return SettingsChange.newBuilder().addSet(setting).addAllExpected(List.of(expected)).build();
  }

  private static boolean accepts(Settings cluster, String node, SubmitRequest edit) {
    return NodePermissions.rejection(cluster, node, edit).isEmpty();
  }

  private static boolean accepts(Settings cluster, String node, SettingsChange change) {
    return NodePermissions.rejection(cluster, node, change).isEmpty();
  }

  private static Setting withKey(Setting node, String key) {
    return node.toBuilder()
        .setNode(node.getNode().toBuilder().setKey(ByteString.copyFromUtf8(key)))
        .build();
  }

  private static Setting draining(Setting node) {
    return node.toBuilder().setNode(node.getNode().toBuilder().setDraining(true)).build();
  }

  @Test
  void onlyPrimaryNodesMayForwardChanges() {
    var token =
        Setting.newBuilder()
            .setKey(Settings.key(Kind.TOKEN, "t"))
            .setToken(JoinToken.getDefaultInstance())
            .build();
    for (var node : List.of("b", "w", "nobody")) {
      assertFalse(accepts(GUARDED, node, edit("example.org.", "")), node);
      assertFalse(accepts(GUARDED, node, set(token)), node);
      assertTrue(
          accepts(OPEN, node, edit("example.org.", "")),
          "clusters created by the first version are not restricted");
      assertTrue(accepts(OPEN, node, set(token)));
    }
    assertTrue(accepts(GUARDED, "p", edit("example.org.", "")));
    assertTrue(accepts(GUARDED, "p", set(token)));
    var refused = NodePermissions.rejection(GUARDED, "w", set(token)).orElseThrow();
    assertEquals(Refused.Kind.NOT_ALLOWED, refused.getKind());
    assertTrue(refused.toString().contains("w is a witness"), refused.toString());
  }

  @Test
  void aNodeEditsZonesThatFollowItsFiles() {
    assertTrue(accepts(GUARDED, "b", edit("followed.example.", "b")));
    assertFalse(accepts(GUARDED, "w", edit("followed.example.", "w")));
    assertFalse(accepts(GUARDED, "b", edit("example.org.", "b")));
    var move = edit("followed.example.", "b").toBuilder().setMove(ByteString.copyFromUtf8("m"));
    assertFalse(accepts(GUARDED, "b", move.build()));
    var publication = edit("followed.example.", "b").toBuilder().setPrivate(false);
    assertFalse(accepts(GUARDED, "b", publication.build()));

    var end = SettingsChange.newBuilder().addRemove(FOLLOWED.getKey());
    assertFalse(
        accepts(GUARDED, "b", end.build()), "the change does not state the expected setting");
    assertTrue(accepts(GUARDED, "b", end.addExpected(FOLLOWED).build()));
    assertFalse(accepts(GUARDED, "w", end.build()));
    assertFalse(
        accepts(GUARDED, "b", set(FOLLOWED)), "only administrators may make a zone follow a file");
  }

  @ParameterizedTest
  @ValueSource(strings = {"file_at: 'b' timed_step {}", "file_at: 'w'", ""})
  void anEditOfAFollowedZoneMustComeFromTheFile(String fields) throws Exception {
    var request = edit("followed.example.", "b").toBuilder().clearFileAt();
    TextFormat.merge(fields, request);
    assertFalse(accepts(GUARDED, "b", request.build()));
  }

  @Test
  void anEditWithoutZonesIsNotANodesOwn() {
    assertFalse(accepts(GUARDED, "b", SubmitRequest.newBuilder().setFileAt("b").build()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"starts_span: true", "times_only: true", "expired_zones {}"})
  void anAllowedChangeCannotCarryAnotherEffect(String fields) throws Exception {
    var change = set(draining(BACKUP), BACKUP).toBuilder();
    TextFormat.merge(fields, change);
    assertFalse(accepts(GUARDED, "b", change.build()));
  }

  @Test
  void aPreconditionJustifiesOnlyTheChangeOfItsOwnSetting() {
    var removal = SettingsChange.newBuilder().addExpected(FOLLOWED);
    removal.addRemove(Settings.key(Kind.FOLLOWED_ZONE, "other.example."));
    assertFalse(accepts(GUARDED, "b", removal.build()));

    var disguised = FOLLOWED.toBuilder().setKey(WITNESS.getKey());
    removal.clear().addExpected(disguised).addRemove(WITNESS.getKey());
    assertFalse(accepts(GUARDED, "b", removal.build()));
  }

  @Test
  void aNodeMayOnlyDrainItselfAndSetItsKeyOnce() {
    assertTrue(accepts(GUARDED, "b", set(draining(BACKUP), BACKUP)));
    assertTrue(accepts(GUARDED, "b", set(BACKUP, draining(BACKUP))));
    assertFalse(
        accepts(GUARDED, "b", set(draining(BACKUP))),
        "the change does not state the expected setting");
    assertFalse(accepts(GUARDED, "b", set(draining(WITNESS), WITNESS)));
    assertTrue(accepts(GUARDED, "b", set(withKey(BACKUP, "its"), BACKUP)));
    assertFalse(accepts(GUARDED, "b", set(withKey(BACKUP, "other"), withKey(BACKUP, "its"))));
    assertFalse(accepts(GUARDED, "b", set(node("b", Role.PRIMARY), BACKUP)));
  }

  @Test
  void aNodeMayReportOnlyItsOwnFileBackups() {
    var saved =
        Setting.newBuilder()
            .setKey(Settings.key(Kind.SAVED_FILES, "b"))
            .setSavedGroup(SavedGroup.getDefaultInstance())
            .build();
    assertTrue(accepts(GUARDED, "b", set(saved)));
    assertFalse(accepts(GUARDED, "w", set(saved)));
    var zones = saved.toBuilder().setKey(Settings.key(Kind.SAVED_GROUP, "b")).build();
    assertFalse(accepts(GUARDED, "b", set(zones)));
  }

  @Test
  void aNodeCannotImpersonateAnAdministrator() {
    assertEquals("node b", NodePermissions.author("b", "alice"));
    assertEquals("local", NodePermissions.author("b", "local"));
  }
}
