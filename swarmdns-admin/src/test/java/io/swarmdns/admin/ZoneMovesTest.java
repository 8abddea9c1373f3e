package io.swarmdns.admin;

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
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.zone.ZoneMoveJob;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.RequestLedger;
import io.swarmdns.authority.state.ZoneHistory;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.FollowRequest;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.testkit.junit.RaisedProblems;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.name.ZoneId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests moving zones between placement groups. `n1` holds group 1, and `n2` holds group 2.
@Tag("slow")
class ZoneMovesTest {
  private static final ZoneId EXAMPLE = ZoneId.ofOrigin("example.");

  @TempDir Path directory;
  private TestNode n1;
  private TestNode n2;
  private List<TestGroup> groups = List.of();

  @BeforeEach
  void start() throws Exception {
    n1 = new TestNode(directory.resolve("n1"));
    n2 = new TestNode("n2", directory.resolve("n2"), n1);
    groups = List.of(n1.rootGroup, n1.hold(1), n2.hold(2));
  }

  private void setLevel(int level) throws Exception {
    n1.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.FEATURE_LEVEL, Settings.SINGLETON))
            .setFeatureLevel(level)
            .build());
  }

  @AfterEach
  void stop() {
    n1.close();
    n2.close();
  }

  private static void move(TestNode at, String origin, int group) {
    var _ =
        at.admin().moveZone(MoveZoneRequest.newBuilder().setOrigin(origin).setGroup(group).build());
  }

  /// Asserts that only the given placement group has the zone, and that no state of a move remains.
  private void assertOnlyIn(int group, ZoneId zone) {
    for (int i = 0; i < groups.size(); i++) {
      var there = groups.get(i).store.current().get(zone);
      if (i == group) {
        assertNotNull(there, "group " + i);
      } else {
        assertNull(there, "group " + i);
      }
      if (i > 0) {
        assertEquals(
            0, groups.get(i).state.settings().all().size(), "leftover move marks in group " + i);
      }
    }
    var placed = placed(n1, zone.toString());
    assertEquals(group, placed.getGroup());
    assertTrue(placed.getMove().isEmpty() && !placed.hasMovesFrom(), placed.toString());
    assertEquals(group != 0, n1.state.settings().placedZones().containsKey(zone));
  }

  @Test
  void aZoneMovesWithItsContentAndItsSerial() {
    assertCommitted(edit(n1, createZone("example.", 0)));
    assertCommitted(edit(n1, setAddress("example.", "192.0.2.7")));
    var before = zone(n1, "example");
    for (int group : new int[] {1, 2, 0, 2, 1, 0}) {
      move(group == 1 ? n2 : n1, "example", group);
      assertOnlyIn(group, EXAMPLE);
      var now = zone(n1, "example");
      assertEquals(group, now.getGroup());
      assertEquals(before.getDigest(), now.getDigest());
      assertEquals(before.getSerial(), now.getSerial());
      move(n2, "example", group);
    }
    move(n1, "example", 2);
    assertCommitted(edit(n1, setAddress("example.", "192.0.2.8")));
    assertEquals(before.getSerial() + 1, zone(n2, "example").getSerial());
    assertCommitted(edit(n1, remove("example.")));
    assertEquals(0, n1.state.settings().placedZones().size());
  }

  @Test
  void theOldCopyIsKeptForASecondAfterTheLocationChanges() {
    assertCommitted(edit(n1, createZone("example.", 1)));
    List<Duration> pauses = new CopyOnWriteArrayList<>();
    n2.sleeper =
        pause -> {
          if (placed(n1, "example.").getGroup() == 2 && groups.get(1).state.has(EXAMPLE)) {
            pauses.add(pause);
          }
        };
    move(n1, "example", 2);
    assertEquals(List.of(Duration.ofSeconds(1)), pauses);
  }

  /// The IXFR history must reach further back than the limited zone history that a move copies.
  @Test
  void aNodeThatHoldsBothGroupsKeepsTheIxfrHistory() throws Exception {
    assertCommitted(edit(n1, createZone("example.", 0)));
    int first = zone(n1, "example").getSerial();
    for (int i = 0; i <= ZoneHistory.COUNT_MAX; i++) {
      assertCommitted(edit(n1, setAddress("example.", "10.0." + i / 250 + "." + i % 250)));
    }
    n1.rootGroup.state.setHistoryReceiver(groups.get(1).state::inheritHistory);
    move(n1, "example", 1);
    assertCommitted(edit(n1, setAddress("example.", "192.0.2.8")));
    int last = zone(n1, "example").getSerial();
    var changes = groups.get(1).state.changesBetween(EXAMPLE, first, last);
    assertEquals(2, changes.orElseThrow().size(), "the address and the SOA");
  }

  /// During the moves, one thread edits the zone, and another checks that the zone is always
  /// present in its recorded placement group.
  @Test
  void aMoveLosesNoEditAndKeepsTheZoneAvailable() throws Exception {
    assertCommitted(edit(n1, createZone("example.", 0)));
    var moving = new AtomicBoolean(true);
    var committed = new AtomicInteger();
    var checked = new AtomicInteger();
    var edits =
        CompletableFuture.supplyAsync(() -> {
          int last = 0;
          for (int i = 1; moving.get(); i++) {
            var done =
                edit(
                    i % 2 == 0 ? n1 : n2,
                    setAddress("example.", "10.0." + i / 250 + "." + i % 250));
            if (done.hasCommitted()) {
              last = i;
              assertEquals(
                  done.getCommitted().getZones(0).getSerial(), zone(n1, "example").getSerial());
              committed.incrementAndGet();
            } else {
              assertRefused(Refused.Kind.MOVING, done);
            }
          }
          return last;
        });
    var looks =
        CompletableFuture.supplyAsync(() -> {
          while (moving.get()) {
            var cluster = n1.state.settings();
            int group = placed(n1, "example.").getGroup();
            if (groups.get(group).store.current().get(EXAMPLE) == null) {
              assertNotSame(
                  cluster,
                  n1.state.settings(),
                  "the zone is missing from its recorded group " + group);
            }
            checked.incrementAndGet();
          }
          return checked.get();
        });
    // The grace period lasts until the requests in flight have ended, however long they take.
    n1.sleeper =
        _ -> {
          awaitProgress(edits, committed);
          awaitProgress(looks, checked);
        };
    n2.sleeper = n1.sleeper;
    for (int i = 1; i <= 9; i++) {
      move(i % 2 == 0 ? n1 : n2, "example", i % 3);
    }
    moving.set(false);
    int last = edits.get();
    assertTrue(last > 0 && looks.get() > 0, "edits: " + last);
    var text = exportText(n1, "example");
    assertTrue(text.contains("IN A 10.0." + last / 250 + "." + last % 250 + "\n"), text);
  }

  private static void awaitProgress(CompletableFuture<?> task, AtomicInteger iterations) {
    int wanted = iterations.get() + 2;
    Poll.until(
        "the task completes a new iteration", () -> iterations.get() >= wanted || task.isDone());
  }

  @Test
  void aMoveContinuesAfterItsCallIsCancelled() throws Exception {
    assertCommitted(edit(n1, createZone("example.", 1)));
    var request = MoveZoneRequest.newBuilder().setOrigin("example").setGroup(2).build();
    var serverCall = new CompletableFuture<Context>();
    n1.callListener = serverCall::complete;
    try (var call = Context.current().withCancellation()) {
      n2.sleeper =
          _ -> {
            call.cancel(new TimeoutException());
            Poll.until("the server has noticed the cancellation", serverCall.join()::isCancelled);
          };
      call.run(
          () -> assertFails(Status.Code.DEADLINE_EXCEEDED, "", () -> n1.admin().moveZone(request)));
    }
    Poll.until(
        "the move is complete",
        () ->
            groups.get(1).store.current().get(EXAMPLE) == null
                && placed(n1, "example.").getMove().isEmpty());
    assertOnlyIn(2, EXAMPLE);
  }

  @Test
  void aMoveToAGroupWithoutALeaderChangesNothing() throws Exception {
    assertCommitted(edit(n1, createZone("example.", 1)));
    groups.get(2).log.leader(false);
    assertFails(Status.Code.UNAVAILABLE, "no edits can be made now", () -> move(n1, "example", 2));
    assertOnlyIn(1, EXAMPLE);
    assertCommitted(edit(n1, setAddress("example.", "192.0.2.9")));
    groups.get(2).log.leader(true);
    move(n1, "example", 2);
    assertOnlyIn(2, EXAMPLE);
  }

  /// Makes the target group lose its leader as soon as a move has begun.
  private CompletableFuture<Void> moveWhileTheTargetFails() {
    n1.state.subscribeSettings((now, _) -> {
      if (now.placedZone(EXAMPLE).hasMovesTo() && n1.clockAheadMillis.get() == 0) {
        groups.get(2).log.leader(false);
      }
    });
    return CompletableFuture.runAsync(() -> move(n1, "example", 2));
  }

  @Test
  void aFailedMoveIsCancelledAndIsAProblemUntilItHasEnded() throws Exception {
    assertCommitted(edit(n1, createZone("example.", 0)));
    var call = moveWhileTheTargetFails();
    Poll.until("the move is cancelled", () -> placed(n1, "example.").hasMovesFrom());
    Poll.until(() -> edit(n1, setAddress("example.", "192.0.2.9")).hasCommitted());
    assertRefused(Refused.Kind.MOVING, edit(n1, remove("example.")));
    var follow = FollowRequest.newBuilder().setOrigin("example").build();
    assertFails(Status.Code.ABORTED, "is being moved", () -> n1.admin().followZone(follow));

    n1.clockAheadMillis.addAndGet(ZoneMoveJob.PHASE_TIMEOUT.toMillis());
    var failure = assertThrows(ExecutionException.class, call::get);
    assertTrue(failure.toString().contains("no edits can be made now"), failure.toString());
    var status = n1.admin().getStatus(StatusRequest.getDefaultInstance());
    RaisedProblems.assertRaised("zone-move", status);
    assertFalse(status.getVerdict().getChanges().startsWith("All zones"), status.toString());

    groups.get(2).log.leader(true);
    Poll.until("the move has ended", () -> placed(n1, "example.").getMove().isEmpty());
    assertOnlyIn(0, EXAMPLE);
    Poll.until(() -> !RaisedProblems.isRaised("zone-move", n1.service.problems()));
  }

  @Test
  void duringAnUpgradeTheRequestPerformsTheMove() throws Exception {
    setLevel(FeatureLevel.FLOOR);
    assertCommitted(edit(n1, createZone("example.", 1)));
    var details = new CopyOnWriteArrayList<Boolean>();
    n1.sleeper = _ -> details.add(placed(n1, "example.").hasDetails());
    move(n1, "example", 2);
    assertOnlyIn(2, EXAMPLE);
    assertEquals(List.of(false), details);
  }

  private Changeset.Builder changeset(ZoneEdit.Builder... zones) {
    var changeset = Changeset.newBuilder().setRequestId(n1.requestId());
    List.of(zones).forEach(changeset::addZones);
    return changeset.setMadeMillis(n1.context.clock().millis());
  }

  /// A node that has missed the move sends its requests to the old group.
  @Test
  void theOldGroupNeitherDeniesNorDeletesAMovedZone() throws Exception {
    assertCommitted(edit(n1, createZone("example.", 1)));
    move(n1, "example", 2);
    for (var edit : List.of(setAddress("example.", "192.0.2.7"), remove("example."))) {
      var request = SubmitRequest.newBuilder().setAuthor("test").setAllZonesAllowed(true);
      var outcome = groups.get(1).leader.submit(request.setChangeset(changeset(edit)).build());
      var rejected = assertInstanceOf(EditOutcome.Rejected.class, outcome.get());
      assertEquals(Refused.Kind.MOVING, rejected.refused().getKind());
    }
  }

  @Test
  void aRetryIsRecognizedAfterAMoveHasSeparatedItsZones() {
    assertCommitted(edit(n1, createZone("example.", 1)));
    assertCommitted(edit(n1, createZone("other.", 1)));
    var both = changeset(setAddress("example.", "192.0.2.7"), setAddress("other.", "192.0.2.7"));
    assertCommitted(edit(n1, both));
    move(n1, "example", 2);
    assertTrue(edit(n1, both).getCommitted().getRepeated());
  }

  @Test
  void theOutcomesOfManyRequestsMoveInSeveralEntries() {
    assertCommitted(edit(n1, createZone("example.", 1)));
    var requests = new ArrayList<Changeset.Builder>();
    var outcomes = new ArrayList<CompletableFuture<EditOutcome>>();
    for (int i = 0; i < 2_000; i++) {
      requests.add(changeset(setAddress("example.", "10.0." + i / 250 + "." + i % 250)));
      var submission = SubmitRequest.newBuilder().setAuthor("test").setAllZonesAllowed(true);
      outcomes.add(
          groups.get(1).leader.submit(submission.setChangeset(requests.getLast()).build()));
    }
    outcomes.forEach(outcome -> assertInstanceOf(EditOutcome.Committed.class, outcome.join()));
    move(n1, "example", 2);
    var indexes = new HashSet<Long>();
    for (var request : requests) {
      indexes.add(groups.get(2).state.outcome(request.getRequestId()).orElseThrow().index());
    }
    assertTrue(indexes.size() > 1, indexes.toString());
  }

  @Test
  void aRetryWhoseOutcomeTheOldGroupHasDiscardedIsRefusedByTheNewGroup() {
    assertCommitted(edit(n1, createZone("example.", 1)));
    var old = changeset(setAddress("example.", "192.0.2.7"));
    assertCommitted(edit(n1, old));
    n1.clockAheadMillis.addAndGet(RequestLedger.RETENTION_MILLIS + 10_000);
    assertCommitted(edit(n1, setAddress("example.", "192.0.2.8")));
    move(n1, "example", 2);
    assertRefused(Refused.Kind.EXPIRED, edit(n1, old));
    assertCommitted(edit(n1, changeset(setAddress("example.", "192.0.2.9"))));
  }

  @Test
  void aRetriedCreationDoesNotReserveTheNameOfADeletedZone() {
    var creation = changeset(createZone("example.", 1));
    assertCommitted(edit(n1, creation));
    move(n1, "example", 2);
    assertTrue(edit(n1, creation).getCommitted().getRepeated());
    assertCommitted(edit(n1, remove("example.")));
    assertTrue(edit(n1, creation).getCommitted().getRepeated());
    assertEquals(Map.of(), n1.state.settings().placedZones());
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "1, 0", "1, 2"})
  void aRetryDoesNotChangeTheSuccessorOfItsZoneInAnotherGroup(int first, int second) {
    assertCommitted(edit(n1, createZone("example.", first)));
    var addition = changeset(setAddress("example.", "192.0.2.7"));
    assertCommitted(edit(n1, addition));
    var deletion = changeset(remove("example."));
    assertCommitted(edit(n1, deletion));
    assertTrue(edit(n2, deletion).getCommitted().getRepeated());

    assertCommitted(edit(n2, createZone("example.", second)));
    var successor = zone(n1, "example");
    assertTrue(edit(n1, addition).getCommitted().getRepeated());
    assertTrue(edit(n1, deletion).getCommitted().getRepeated());
    assertEquals(successor.getDigest(), zone(n1, "example").getDigest());
    assertOnlyIn(second, EXAMPLE);
  }

  /// A recovery from an outdated copy can revert the zone's group, or the placement in group 0.
  @Test
  void theOnlyCopyOfAZoneIsNeverRemoved() throws Exception {
    assertCommitted(edit(n1, createZone("example.", 1)));
    var elsewhere = PlacedZone.newBuilder().setGroup(2);
    for (var move : List.of(elsewhere.clone().setMovesFrom(1), elsewhere.clone().setMovesTo(1))) {
      n1.set(
          Setting.newBuilder()
              .setKey(Settings.key(Kind.PLACED_ZONE, "example."))
              .setPlacedZone(move.setMove(n1.requestId()))
              .build());
      Poll.until(
          "the move has ended",
          () ->
              placed(n1, "example.").getMove().isEmpty()
                  && groups.get(2).state.settings().placedZones().isEmpty());
      assertOnlyIn(1, EXAMPLE);
    }
  }

  @Test
  void anInvalidMoveReportsTheReason() {
    assertCommitted(edit(n1, createZone("example.", 0)));
    assertFails(Status.Code.NOT_FOUND, "zone other. not found", () -> move(n1, "other", 1));
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        "placement group 7 does not exist",
        () -> move(n1, "example", 7));
    n1.admin().followZone(FollowRequest.newBuilder().setOrigin("example").build());
    assertFails(
        Status.Code.FAILED_PRECONDITION, "swarmctl zone release", () -> move(n1, "example", 1));
    n1.admin().releaseZone(ZoneRequest.newBuilder().setOrigin("example").build());
    move(n1, "example", 1);
    assertThrows(StatusRuntimeException.class, () -> move(n1, "example", -1));
  }

  private void runMaintenanceAnHourLater() {
    n1.service.maintenance().runOnce();
    n2.service.maintenance().runOnce();
    n1.clockAheadMillis.addAndGet(3_600_000);
    n2.clockAheadMillis.addAndGet(3_600_000);
    n1.service.maintenance().runOnce();
    n2.service.maintenance().runOnce();
  }

  /// An orphaned copy can remain when a delayed step of an abandoned move is still committed.
  @Test
  void maintenanceRemovesAnOrphanedCopy() throws Exception {
    for (int group = 0; group < 3; group++) {
      var name = "z" + group + ".";
      assertCommitted(edit(n1, createZone(name, group)));
      n1.set(
          Setting.newBuilder()
              .setKey(Settings.key(Kind.PLACED_ZONE, name))
              .setPlacedZone(PlacedZone.newBuilder().setGroup(group == 1 ? 2 : 1))
              .build());
      copyTo(groups.get(group == 1 ? 2 : 1), name);
    }
    runMaintenanceAnHourLater();
    Poll.until(
        () -> Stream.of("z0.", "z1.", "z2.").allMatch(it -> placed(n1, it).getMove().isEmpty()));
    assertOnlyIn(1, ZoneId.ofOrigin("z0."));
    assertOnlyIn(2, ZoneId.ofOrigin("z1."));
    assertOnlyIn(1, ZoneId.ofOrigin("z2."));
  }

  private void copyTo(TestGroup group, String name) throws Exception {
    var creation = Changeset.newBuilder().setRequestId(n1.requestId());
    var outcome =
        group
            .leader
            .submit(
                SubmitRequest.newBuilder()
                    .setAuthor("test")
                    .setAllZonesAllowed(true)
                    .setChangeset(creation.addZones(createZone(name)))
                    .build())
            .get(TestNode.TIMEOUT_SECONDS, TimeUnit.SECONDS);
    assertInstanceOf(EditOutcome.Committed.class, outcome);
  }

  @Test
  void maintenanceReleasesAStaleNameReservation() throws Exception {
    n1.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.PLACED_ZONE, "example."))
            .setPlacedZone(PlacedZone.newBuilder().setGroup(2).setMaker(n1.requestId()))
            .build());
    assertRefused(Refused.Kind.ZONE_EXISTS, edit(n1, createZone("example.", 1)));
    runMaintenanceAnHourLater();
    assertCommitted(edit(n1, createZone("example.", 1)));
  }
}
