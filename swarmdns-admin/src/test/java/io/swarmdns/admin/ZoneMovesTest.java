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
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.ZoneHistory;
import io.swarmdns.authority.submit.ZoneMove;
import io.swarmdns.authority.submit.ZoneMove.Coverage;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.FollowRequest;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.name.ZoneId;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
    n1.sleeper =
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

  /// Returns a mover that simulates a node crash by throwing an exception at the given step.
  private ZoneMove crashingAt(int step) {
    var steps = new AtomicInteger(step);
    return new ZoneMove(
        new ZoneMove.MoveContext(
            n1.context.rootGroup(),
            n1.context.groups(),
            group -> {
              if (steps.getAndDecrement() == 0) {
                throw new IllegalStateException("dies");
              }
              return n1.components.leaders().apply(group);
            },
            (_, _, _) -> Coverage.ALL,
            n1.context.sleeper(),
            new SecureRandom()),
        n1.context.settings());
  }

  @Test
  void anInterruptedMoveIsCompletedByARetry() throws Exception {
    int finished = 0;
    for (int step = 0; finished < 2; step++) {
      for (int from = 0; from < 2; from++) {
        var name = "z" + step + "-" + from + ".";
        var zone = ZoneId.ofOrigin(name);
        assertCommitted(edit(n1, createZone(name, from)));
        try {
          assertTrue(crashingAt(step).move("node n1", zone, 2).isEmpty());
          finished++;
        } catch (IllegalStateException e) {
          // The simulated crash interrupted the move.
        }
        move(n2, name, 2);
        assertOnlyIn(2, zone);
        assertCommitted(edit(n1, setAddress(name, "192.0.2.9")));
      }
    }
  }

  @Test
  void aMoveContinuesAfterItsCallIsCancelled() throws Exception {
    assertCommitted(edit(n1, createZone("example.", 1)));
    var request = MoveZoneRequest.newBuilder().setOrigin("example").setGroup(2).build();
    var serverCall = new CompletableFuture<Context>();
    var moveContext = new CompletableFuture<Context>();
    n1.callListener = serverCall::complete;
    try (var call = Context.current().withCancellation()) {
      n1.sleeper =
          _ -> {
            moveContext.complete(Context.current());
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
    assertFalse(moveContext.join().isCancelled(), "the move could not call other nodes");
  }

  @Test
  void aFailedMoveIsRolledBack() throws Exception {
    assertCommitted(edit(n1, createZone("example.", 1)));
    groups.get(2).log.leader(false);
    assertFails(Status.Code.UNAVAILABLE, "no edits can be made now", () -> move(n1, "example", 2));
    assertEquals(1, zone(n1, "example").getGroup());
    assertCommitted(edit(n1, setAddress("example.", "192.0.2.9")));
    groups.get(2).log.leader(true);
    move(n1, "example", 2);
    assertOnlyIn(2, EXAMPLE);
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

  /// No client retries the moves, so the nodes must complete them on their own.
  @Test
  void maintenanceCompletesAnInterruptedMove() throws Exception {
    for (int step = 0; step < 6; step++) {
      assertCommitted(edit(n1, createZone("z" + step + ".", 1)));
      var move = crashingAt(step);
      var zone = ZoneId.ofOrigin("z" + step + ".");
      assertThrows(IllegalStateException.class, () -> move.move("node n1", zone, 2));
    }
    runMaintenanceAnHourLater();
    for (int step = 0; step < 6; step++) {
      assertOnlyIn(2, ZoneId.ofOrigin("z" + step + "."));
    }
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
