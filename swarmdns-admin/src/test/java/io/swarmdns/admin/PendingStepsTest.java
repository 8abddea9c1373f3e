package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static io.swarmdns.admin.AdminRequests.remove;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.ChildSide;
import io.swarmdns.proto.ClusterProblem;
import io.swarmdns.proto.DoctorRequest;
import io.swarmdns.proto.EndSigningRequest;
import io.swarmdns.proto.ListSigningRequest;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.ManagedDelegation;
import io.swarmdns.proto.ParentLag;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.proto.ZoneSigning;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the steps that wait for a person, and the wording of the DS step. No signing job runs, so
/// each test sets the state of the keys.
@Tag("slow")
class PendingStepsTest {
  private static final String PARENT = "example.org.";
  private static final String CHILD = "team.example.org.";
  private static final String OTHER = "example.net.";
  private static final String SUGGESTION = "swarmctl zone set team.example.org. --delegate";

  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = new TestNode(directory);
    node.set(
        SettingsChanges.setting(Kind.FEATURE_LEVEL, Settings.SINGLETON)
            .setFeatureLevel(FeatureLevel.CURRENT)
            .build());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private ZoneSigning createSigned(String zone) {
    assertCommitted(edit(node, createZone(zone)));
    return node.admin().signZone(SignZoneRequest.newBuilder().setOrigin(zone).build());
  }

  private void createAwaitingDs(String zone) throws Exception {
    createSigned(zone);
    change(zone, keys -> keys.getKeysBuilder(0).getEntryBuilder().setStage(Stage.WANTED));
  }

  private SignedZone keys(String zone) {
    return node.state.settings().zoneKeys(ZoneId.parse(zone)).orElseThrow();
  }

  private void change(String zone, Consumer<SignedZone.Builder> change) throws Exception {
    var keys = keys(zone).toBuilder();
    change.accept(keys);
    node.set(SettingsChanges.setting(Kind.SIGNED_ZONE, zone).setSignedZone(keys).build());
  }

  private void delegate(UnaryOperator<ManagedDelegation.Builder> content) throws Exception {
    var delegation = content.apply(ManagedDelegation.newBuilder().setParent(PARENT));
    node.set(SettingsChanges.setting(Kind.DELEGATION, CHILD).setDelegation(delegation).build());
  }

  private static ChildSide.Builder withDs() {
    return ChildSide.newBuilder()
        .addRrsets(io.swarmdns.proto.RRsetChange.newBuilder().setType(RrType.DS));
  }

  private SwarmStatus status() {
    return node.admin().getStatus(StatusRequest.getDefaultInstance());
  }

  private ZoneSigning signing(String zone) {
    return node.admin().getSigning(ZoneRequest.newBuilder().setOrigin(zone).build());
  }

  private static List<String> pending(SwarmStatus status) {
    return status.getPending().getStepsList().stream()
        .map(step -> step.getCode() + " " + step.getZoneCount() + " " + step.getFirstZonesList())
        .toList();
  }

  private List<String> listed() {
    var request = ListZonesRequest.newBuilder().setPending(true).build();
    return node.admin().listZones(request).getZonesList().stream()
        .map(ZoneInfo::getOrigin)
        .toList();
  }

  private List<String> problems() {
    return status().getProblemsList().stream().map(ClusterProblem::getMessage).toList();
  }

  private boolean hasProblem(String part) {
    return problems().stream().anyMatch(text -> text.contains(part));
  }

  private void assertNext(String part) {
    var next = signing(CHILD).getNext();
    assertTrue(next.contains(part), next);
  }

  @Test
  void aDsRecordForTheRegistrarIsPendingUntilItIsConfirmed() throws Exception {
    createSigned(OTHER);
    createAwaitingDs(CHILD);
    assertNext("at your registrar");
    assertEquals(List.of("add-ds 1 [team.example.org.]"), pending(status()));
    assertEquals(List.of(CHILD), listed());
    assertEquals("add-ds", AdminRequests.zone(node, CHILD).getPending(0).getCode());

    var _ = node.admin().confirmDelegation(ZoneRequest.newBuilder().setOrigin(CHILD).build());
    assertEquals(List.of(), pending(status()));
    assertEquals(List.of(), listed());
  }

  @Test
  void olderKeysAreMentionedOnlyIfTheParentMayHaveTheirDsRecords() throws Exception {
    createAwaitingDs(CHILD);
    assertTrue(signing(CHILD).getNext().endsWith("at your registrar"), signing(CHILD).getNext());

    change(CHILD, keys -> keys.addParentKeys(ZoneKeys.tag(keys.getKeys(0)) ^ 1));
    assertNext("and remove those of older keys");
  }

  @Test
  void unsigningWaitsForTheRemovalOfTheDsRecordsUntilTheZoneIsDeleted() throws Exception {
    createAwaitingDs(CHILD);
    var _ = node.admin().endSigning(EndSigningRequest.newBuilder().setOrigin(CHILD).build());
    assertEquals(List.of("remove-ds 1 [team.example.org.]"), pending(status()));
    assertCommitted(edit(node, remove(CHILD)));
    assertEquals(List.of(), pending(status()));
  }

  /// Alerts are raised from the problems, and `doctor --strict` from the states of the checks.
  @Test
  void fiftyThousandPendingZonesMakeOneEntryAndNoProblem() throws Exception {
    node.hold(1);
    createSigned(OTHER);
    var keys = keys(OTHER).toBuilder();
    keys.getKeysBuilder(0).getEntryBuilder().setStage(Stage.WANTED);
    for (int batch = 0; batch < 50; batch++) {
      setAll(batch, Kind.PLACED_ZONE, it -> it.setPlacedZone(PlacedZone.newBuilder().setGroup(1)));
    }
    var problems = problems();
    var checks = doctor();

    for (int batch = 0; batch < 50; batch++) {
      setAll(batch, Kind.SIGNED_ZONE, it -> it.setSignedZone(keys));
    }
    assertEquals(
        List.of("add-ds 50000 [z00000.example., z00001.example., z00002.example.]"),
        pending(status()));
    assertEquals(problems, problems());
    assertEquals(checks, doctor());
  }

  private void setAll(int batch, Kind kind, UnaryOperator<Setting.Builder> content) {
    var change = SettingsChange.newBuilder().setRequestId(node.requestId()).setAuthor("test");
    for (int i = 0; i < 1_000; i++) {
      var zone = "z%05d.example.".formatted(1_000 * batch + i);
      change.addSet(content.apply(SettingsChanges.setting(kind, zone)));
    }
    var outcome = node.leader.change(change.build()).join();
    assertTrue(outcome instanceof EditOutcome.Committed, outcome.toString());
  }

  private List<String> doctor() {
    return node.admin().doctor(DoctorRequest.getDefaultInstance()).getChecksList().stream()
        .map(check -> check.getCode() + " " + check.getState() + " " + check.getFindingsCount())
        .toList();
  }

  @Test
  void aLimitedCredentialGetsOnlyItsOwnSteps() throws Exception {
    createAwaitingDs(CHILD);
    createAwaitingDs(OTHER);
    assertEquals(List.of("add-ds 2 [example.net., team.example.org.]"), pending(watched()));

    var enrolment = "%032x".formatted(1);
    var policy =
        AdminPolicy.newBuilder()
            .setLevel(Level.EDITOR)
            .addZones(CHILD)
            .setEnrolment(ByteString.fromHex(enrolment));
    node.set(SettingsChanges.setting(Kind.ADMIN, "team").setAdmin(policy).build());
    node.caller = node.admin("team", enrolment);
    var own = List.of("add-ds 1 [team.example.org.]");
    assertEquals(own, pending(status()));
    assertEquals(own, pending(watched()));
    assertEquals(List.of(CHILD), listed());
  }

  private SwarmStatus watched() throws Exception {
    try (var context = io.grpc.Context.current().withCancellation()) {
      return context.call(
          () -> node.admin().watchStatus(StatusRequest.getDefaultInstance()).next());
    }
  }

  @Test
  void aParentInAnotherGroupLeadsToTheSuggestion() throws Exception {
    node.hold(1);
    assertCommitted(edit(node, createZone(PARENT, 1)));
    createAwaitingDs(CHILD);
    Objects.requireNonNull(node.groups.remove(1)).close();
    assertNext("in the zone example.org. of this cluster");
    assertNext(SUGGESTION);
    assertEquals(List.of("add-ds 1 [team.example.org.]"), pending(status()));
  }

  @Test
  void aPrivateChildOfAPublicParentGetsNoSuggestion() throws Exception {
    assertCommitted(edit(node, createZone(PARENT)));
    assertCommitted(edit(node, createZone(CHILD).setPrivate(true)));
    var next =
        node.admin().signZone(SignZoneRequest.newBuilder().setOrigin(CHILD).build()).getNext();
    assertTrue(next.endsWith("DS record in the zone example.org. of this cluster"), next);
  }

  @Test
  void aMaintainedDsRecordIsNotPending() throws Exception {
    assertCommitted(edit(node, createZone(PARENT)));
    createAwaitingDs(CHILD);
    delegate(it -> it.setChild(withDs()));
    assertNext("the cluster is updating the DS records in the zone example.org.");
    assertTrue(signing(CHILD).getDsMaintained());
    assertEquals(List.of(), pending(status()));

    delegate(it -> it.setChild(withDs()).setObstacle("the zone is frozen"));
    assertNext("cannot update the DS records in the zone example.org.: the zone is frozen");
    assertEquals(List.of(), pending(status()));
    assertTrue(hasProblem("the zone is frozen"));
  }

  @Test
  void aWithheldDsRecordIsPendingAndNamesTheEndangeredZones() throws Exception {
    assertCommitted(edit(node, createZone(PARENT)));
    createAwaitingDs(CHILD);
    delegate(it -> it.setChild(ChildSide.newBuilder().addEndangered("lab." + CHILD)));
    assertNext("validating resolvers would then reject lab.team.example.org.");
    assertEquals(List.of("withheld-ds 1 [team.example.org.]"), pending(status()));
  }

  @Test
  void aLaggingServerOfTheParentBecomesAProblemOnlyWhenItLasts() throws Exception {
    assertCommitted(edit(node, createZone(PARENT)));
    createAwaitingDs(CHILD);
    node.enrol("n2", Role.PRIMARY, true);
    var lag =
        ParentLag.newBuilder()
            .setParent(PARENT)
            .addServers("n2")
            .setSinceMillis(node.context.clock().millis());
    change(CHILD, keys -> keys.setParentLag(lag));
    assertNext("the DS change in the zone example.org. has not yet reached n2");
    assertEquals(List.of(), pending(status()));
    assertFalse(hasProblem("is waiting for node n2"));

    node.clockAheadMillis.addAndGet(Duration.ofMinutes(61).toMillis());
    assertTrue(hasProblem("is waiting for node n2"));
  }

  @Test
  void anOfflineKskIsPendingLongBeforeItIsAProblem() throws Exception {
    createSigned(CHILD);
    long untilMillis = node.context.clock().millis() + Duration.ofDays(31).toMillis();
    change(CHILD, keys -> keys.getOfflineBuilder().setUntilMillis(untilMillis));
    assertEquals(List.of(), pending(status()));

    node.clockAheadMillis.set(Duration.ofDays(2).toMillis());
    assertEquals(List.of("offline-ksk 1 [team.example.org.]"), pending(status()));
    assertFalse(hasProblem("offline KSK"));

    node.clockAheadMillis.set(Duration.ofDays(25).toMillis());
    assertTrue(hasProblem("offline KSK"));
  }

  @Test
  void signingAndTheListNameTheSameTimeForTheFirstDsRecord() {
    var zone = createZone(CHILD);
    zone.getCreateBuilder().setText(AdminRequests.ZONE + "slow 86400 TXT x\n");
    assertCommitted(edit(node, zone));
    var reply = node.admin().signZone(SignZoneRequest.newBuilder().setOrigin(CHILD).build());
    long sinceMillis = keys(CHILD).getKeys(0).getEntry().getSinceMillis();
    assertEquals(sinceMillis + Duration.ofHours(25).toMillis(), reply.getNextMillis());
    assertEquals(
        "the TTL of slow.team.example.org. TXT (86400 s) plus the propagation delay (3600 s)",
        reply.getNextWait().getText());

    var listed = node.admin().listSigning(ListSigningRequest.getDefaultInstance()).getZones(0);
    assertEquals(reply.getNextMillis(), listed.getNextMillis());
  }

  @Test
  void aNodeWithoutTheZoneNamesNoTimeUntilTheTtlIsRecorded() throws Exception {
    node.hold(1);
    assertCommitted(edit(node, createZone(CHILD, 1)));
    var _ = node.admin().signZone(SignZoneRequest.newBuilder().setOrigin(CHILD).build());
    Objects.requireNonNull(node.groups.remove(1)).close();
    var request = ListSigningRequest.getDefaultInstance();
    assertEquals(0, node.admin().listSigning(request).getZones(0).getNextMillis());

    change(CHILD, keys -> keys.getZoneTtlBuilder().setSeconds(86_400));
    assertEquals(
        keys(CHILD).getKeys(0).getEntry().getSinceMillis() + Duration.ofHours(25).toMillis(),
        node.admin().listSigning(request).getZones(0).getNextMillis());
  }
}
