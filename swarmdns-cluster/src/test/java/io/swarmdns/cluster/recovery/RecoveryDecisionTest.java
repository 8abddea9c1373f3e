package io.swarmdns.cluster.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.recovery.RecoveryDecision.Action;
import io.swarmdns.cluster.recovery.RecoveryDecision.Situation;
import io.swarmdns.cluster.storage.OfflineGroupState;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.RecoveryRecord;
import io.swarmdns.proto.RecoveryStanding;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecoveryDecisionTest {
  private static final String ENROLMENT = "0".repeat(32);
  private static final RecoveryRecord FIRST = recovery("first", "primary");

  private final SettingsChange.Builder settings =
      SettingsChange.newBuilder()
          .addSet(node("primary", Role.PRIMARY))
          .addSet(node("witness", Role.WITNESS));
  private List<RecoveryRecord> own = List.of();
  private String peerEnrolment = ENROLMENT;
  private boolean isEnrolled = true;

  private static Setting.Builder node(String name, Role role) {
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.NODE, name))
        .setNode(
            EnrolledNode.newBuilder()
                .setRole(role)
                .setEnrolment(ByteString.copyFrom(new byte[16])));
  }

  private static RecoveryRecord recovery(String id, String node) {
    return RecoveryRecord.newBuilder().setId(id).setNode(node).addLostVoters("lost").build();
  }

  private Action decide(String self, Situation situation, String peer, RecoveryRecord... theirs) {
    try (var offline = new OfflineGroupState()) {
      offline
          .state()
          .apply(1, 1, LogEntry.newBuilder().setSettings(settings).build().toByteArray());
      return new RecoveryDecision(self, own, offline.state().settings(), situation)
          .decide(
              new CertifiedSubject(ENROLMENT, CertifiedSubject.Kind.NODE, peer, peerEnrolment),
              RecoveryStanding.newBuilder()
                  .addAllRecoveries(List.of(theirs))
                  .setEnrolled(isEnrolled)
                  .build());
    }
  }

  @Test
  void survivorsRejoinAndLostVotersWaitForTheOperator() {
    assertEquals(Action.REJOIN, decide("survivor", Situation.NORMAL, "primary", FIRST));
    assertEquals(Action.FENCE, decide("lost", Situation.NORMAL, "primary", FIRST));
    assertEquals(Action.REJOIN, decide("lost", Situation.REJOIN_REQUESTED, "primary", FIRST));
    assertEquals(Action.REJOIN, decide("lost", Situation.EMPTY, "unknown", FIRST));
  }

  @Test
  void onlyAnEnrolledPrimaryNodeFences() {
    assertEquals(Action.REPORT, decide("lost", Situation.NORMAL, "witness", FIRST));
    assertEquals(Action.REPORT, decide("lost", Situation.NORMAL, "unknown", FIRST));
    assertEquals(
        Action.REPORT, decide("lost", Situation.NORMAL, "primary", recovery("other", "witness")));
    peerEnrolment = "1".repeat(32);
    assertEquals(Action.REPORT, decide("lost", Situation.NORMAL, "primary", FIRST));
  }

  @Test
  void aWitnessIsFollowedOnlyByAStrandedNodeOrOnRequest() {
    var recovery = recovery("other", "witness");
    assertEquals(Action.REPORT, decide("survivor", Situation.NORMAL, "witness", recovery));
    assertEquals(Action.REJOIN, decide("survivor", Situation.STRANDED, "witness", recovery));
    assertEquals(Action.REJOIN, decide("lost", Situation.REJOIN_REQUESTED, "witness", recovery));
  }

  @Test
  void aRecoveredNodeYieldsOnlyToALaterRecoveryOfItsOwnCluster() {
    own = List.of(FIRST);
    var other = recovery("other", "primary");
    for (var situation : Situation.values()) {
      assertEquals(Action.REPORT, decide("survivor", situation, "primary"));
      assertEquals(
          Action.REPORT,
          decide("survivor", situation, "primary", other, recovery("third", "primary")));
      assertEquals(Action.REJOIN, decide("survivor", situation, "primary", FIRST, other));
    }
  }

  @Test
  void aRemovedNodeStaysFenced() {
    isEnrolled = false;
    assertEquals(Action.FENCE, decide("survivor", Situation.REJOIN_REQUESTED, "primary", FIRST));
  }

  @Test
  void aNodeWhoseSideHasCreatedALogStaysFenced() {
    settings.addSet(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.PLACED_GROUP, "1"))
            .setPlacedGroup(PlacedGroup.newBuilder().addNodes("primary").setFounding(1)));
    assertEquals(Action.FENCE, decide("survivor", Situation.REJOIN_REQUESTED, "primary", FIRST));
  }
}
