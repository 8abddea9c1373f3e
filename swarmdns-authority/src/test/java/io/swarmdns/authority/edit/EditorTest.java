package io.swarmdns.authority.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.authority.state.RequestLedger;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.UploadPart;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.log.OutcomeUnknownException;
import io.swarmdns.raft.log.StubLog;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the leader's [Editor] with a log that commits entries only when the test requests it.
final class EditorTest {
  private static final String ZONE = "example.org.";
  private static final ZoneId BROKEN = ZoneId.parse("broken.example.");
  private static final ByteString MOVE = ByteString.copyFromUtf8("a move");

  private final NameHash hasher = new NameHash(5);
  private final ZoneStore store = new ZoneStore(hasher, ZoneValidator.NONE);
  private final ProposedVersions proposedVersions = new ProposedVersions(store);
  private final GroupState state = new GroupState(store, proposedVersions);
  private final ManualLog log = new ManualLog();
  private final ChangesetParser parser =
      new ChangesetParser(
          new ZoneTextLoader(hasher, InstantSource.system()),
          state::deletedSerial,
          store::serialAfter);
  private Instant now = Instant.parse("2026-03-01T12:00:00Z");
  private int level = FeatureLevel.CURRENT;
  private final Editor editor =
      new Editor(state, proposedVersions, log, Runnable::run, () -> now, () -> 7, () -> level);
  private long requests;
  private long nanos;
  private final StallDetector detector = new StallDetector(editor, () -> nanos);

  /// A log that holds proposed entries until `commit` applies them in order.
  private final class ManualLog extends StubLog {
    private final Deque<Runnable> inFlight = new ArrayDeque<>();
    private long index;
    private boolean broken;
    private boolean losesEntries;
    private final List<LogListener> listeners = new ArrayList<>();
    private LogRole role = LogRole.LEADER;

    @Override
    public LogStatus status() {
      return new LogStatus(
          role,
          Optional.empty(),
          OptionalLong.empty(),
          1,
          index,
          index,
          -1,
          Set.of(),
          Map.of(),
          new LogHealth.Ok());
    }

    @Override
    public CompletableFuture<Long> propose(byte[] entry) {
      if (broken) {
        throw new IllegalStateException("injected");
      }
      var committed = new CompletableFuture<Long>();
      inFlight.add(() -> {
        if (losesEntries) {
          committed.completeExceptionally(new OutcomeUnknownException("deposed", null));
          return;
        }
        state.apply(1, ++index, entry);
        committed.complete(index);
      });
      return committed;
    }

    void commit() {
      while (!inFlight.isEmpty()) {
        inFlight.remove().run();
      }
    }

    @Override
    public int entryBytesMax() {
      return 1 << 20;
    }

    @Override
    public void subscribe(LogListener listener) {
      listeners.add(listener);
      listener.leadershipGained(1);
    }

    @Override
    public CompletableFuture<Void> broadcastCommit() {
      return CompletableFuture.completedFuture(null);
    }
  }

  private ByteString requestId() {
    return ByteString.copyFrom(
        ByteBuffer.allocate(EditRequest.REQUEST_ID_BYTES).putLong(++requests).rewind());
  }

  private CompletableFuture<EditOutcome> edit(ZoneEdit.Builder edit, ByteString move)
      throws ChangesetRefused {
    var changeset =
        Changeset.newBuilder().setRequestId(requestId()).addZones(edit.setOrigin(ZONE)).build();
    var request =
        SubmitRequest.newBuilder().setAuthor("alice").setAllZonesAllowed(true).setMove(move);
    return editor.submit(parser.parse(request.setChangeset(changeset).build()));
  }

  private static ZoneEdit.Builder creation() {
    return ZoneEdit.newBuilder()
        .setCreate(
            ZoneText.newBuilder().setText("@ 60 SOA a b 1 1 1 1 1\n@ 60 NS a\na 60 A 192.0.2.1"));
  }

  private static ZoneEdit.Builder anotherAddress() {
    var set = RRsetText.newBuilder().setOwner("www").setType("A").addRecords("192.0.2.7");
    return ZoneEdit.newBuilder()
        .setOperations(Operations.newBuilder().addOperations(Operation.newBuilder().setSet(set)));
  }

  private CompletableFuture<EditOutcome> place(PlacedZone.Builder placed) {
    return editor.submit(
        SettingsChange.newBuilder()
            .setRequestId(requestId())
            .addSet(
                Setting.newBuilder()
                    .setKey(Settings.key(Kind.PLACED_ZONE, ZONE))
                    .setPlacedZone(placed))
            .build());
  }

  private Refused.Kind refusal(CompletableFuture<EditOutcome> outcome) {
    log.commit();
    return assertInstanceOf(EditOutcome.Rejected.class, outcome.join()).refused().getKind();
  }

  private void assertCommitted(CompletableFuture<EditOutcome> outcome) {
    log.commit();
    assertInstanceOf(EditOutcome.Committed.class, outcome.join());
  }

  @BeforeEach
  void createZone() throws ChangesetRefused {
    assertCommitted(edit(creation(), ByteString.EMPTY));
  }

  private CompletableFuture<EditOutcome> set(Kind kind, Setting.Builder setting) {
    setting.setKey(Settings.key(kind, kind == Kind.NODE ? "n2" : Settings.SINGLETON));
    return editor.submit(
        SettingsChange.newBuilder().setRequestId(requestId()).addSet(setting).build());
  }

  @Test
  void belowTheFloorOnlyTheNodesAndTheLevelChange() throws ChangesetRefused {
    level = FeatureLevel.FLOOR - 1;
    var retryable = Refused.Kind.NO_LEADER;
    assertEquals(retryable, refusal(edit(anotherAddress(), ByteString.EMPTY)));
    assertEquals(retryable, refusal(editor.submit(UploadPart.getDefaultInstance())));
    assertEquals(retryable, refusal(place(PlacedZone.newBuilder().setGroup(2))));
    var expiry = SettingsChange.newBuilder().setRequestId(requestId()).setTimesOnly(true);
    assertEquals(retryable, refusal(editor.submit(expiry.build())));

    var node = EnrolledNode.newBuilder().setRole(Role.PRIMARY);
    assertCommitted(set(Kind.NODE, Setting.newBuilder().setNode(node)));
    assertCommitted(
        set(Kind.FEATURE_LEVEL, Setting.newBuilder().setFeatureLevel(FeatureLevel.FLOOR)));
    level = FeatureLevel.FLOOR;
    assertCommitted(edit(anotherAddress(), ByteString.EMPTY));
  }

  /// Otherwise the log could contain an edit after a settings change that forbids the edit.
  @Test
  void anEditWaitsForEarlierSettingsChanges() throws ChangesetRefused {
    var moving = place(PlacedZone.newBuilder().setMovesTo(2).setMove(MOVE));
    var edit = edit(anotherAddress(), ByteString.EMPTY);
    assertEquals(1, log.inFlight.size(), "entries in flight");
    assertFalse(edit.isDone());
    assertCommitted(moving);
    assertEquals(Refused.Kind.MOVING, refusal(edit));
  }

  @Test
  void aMovingZoneAcceptsOnlyEditsOfItsMove() throws ChangesetRefused {
    assertCommitted(place(PlacedZone.newBuilder().setMovesTo(2).setMove(MOVE)));
    assertEquals(Refused.Kind.MOVING, refusal(edit(anotherAddress(), ByteString.EMPTY)));
    assertEquals(
        Refused.Kind.STALE, refusal(edit(anotherAddress(), ByteString.copyFromUtf8("another"))));
    assertCommitted(edit(anotherAddress(), MOVE));
  }

  @Test
  void aRejectionDoesNotRevealAChangeThatIsNeverCommitted() throws ChangesetRefused {
    var _ = edit(ZoneEdit.newBuilder().setRemove(true), ByteString.EMPTY);
    var dependent = edit(anotherAddress(), ByteString.EMPTY);
    assertFalse(dependent.isDone());

    log.losesEntries = true;
    log.commit();
    assertInstanceOf(EditOutcome.Unknown.class, dependent.join());
  }

  @Test
  void aFinishedMoveCannotEdit() throws ChangesetRefused {
    assertEquals(Refused.Kind.STALE, refusal(edit(ZoneEdit.newBuilder().setRemove(true), MOVE)));
  }

  @Test
  void aZoneOfAnotherGroupIsNotEditedHere() throws ChangesetRefused {
    assertCommitted(place(PlacedZone.newBuilder().setGroup(3)));
    assertEquals(Refused.Kind.MOVING, refusal(edit(anotherAddress(), ByteString.EMPTY)));
    assertEquals(Refused.Kind.ZONE_EXISTS, refusal(edit(creation(), ByteString.EMPTY)));
  }

  private CompletableFuture<EditOutcome> setAddress(
      ByteString request, String address, Instant made) throws ChangesetRefused {
    var set = RRsetText.newBuilder().setOwner("www").setType("A").addRecords(address);
    var operations = Operations.newBuilder().addOperations(Operation.newBuilder().setSet(set));
    var changeset =
        Changeset.newBuilder()
            .setRequestId(request)
            .setMadeMillis(made.toEpochMilli())
            .addZones(ZoneEdit.newBuilder().setOrigin(ZONE).setOperations(operations));
    return editor.submit(parser.parse(byAlice(changeset)));
  }

  private void assertExpired(CompletableFuture<EditOutcome> outcome) {
    log.commit();
    var refused = assertInstanceOf(EditOutcome.Rejected.class, outcome.join()).refused();
    assertEquals(Refused.Kind.EXPIRED, refused.getKind());
    assertEquals(now.toEpochMilli(), refused.getNowMillis());
  }

  private void assertRepeated(CompletableFuture<EditOutcome> outcome) {
    assertTrue(assertInstanceOf(EditOutcome.Committed.class, outcome.join()).repeated());
  }

  /// Submits a copy of an UPDATE that adds an address, if the name `www` exists.
  private CompletableFuture<EditOutcome> forwardedCopy(ByteString request, long fenceIndex)
      throws ChangesetRefused {
    var update =
        ByteString.fromHex(
            "000028000001000100010000" // header
                + "076578616d706c65036f72670000060001" // zone
                + "03777777c00c00ff00ff000000000000" // prerequisite
                + "0162c00c000100010000003c0004c0000209"); // b A 192.0.2.9
    var changeset =
        Changeset.newBuilder()
            .setRequestId(request)
            .addZones(ZoneEdit.newBuilder().setOrigin(ZONE));
    return editor.submit(
        parser.parse(
            SubmitRequest.newBuilder()
                .setChangeset(changeset)
                .setAllZonesAllowed(true)
                .setUpdate(update)
                .setFenceIndex(fenceIndex)
                .build()));
  }

  @Test
  void aLateCopyIsRejectedAfterItsOutcomeWasForgotten() throws ChangesetRefused {
    var request = requestId();
    long fence = state.visibleIndex();
    assertEquals(Refused.Kind.PRECONDITION, refusal(forwardedCopy(request, fence)));
    assertCommitted(edit(anotherAddress(), ByteString.EMPTY));
    assertEquals(Refused.Kind.PRECONDITION, refusal(forwardedCopy(request, fence)));

    now = now.plusMillis(RequestLedger.RETENTION_MILLIS + 1);
    assertCommitted(setAddress(requestId(), "192.0.2.2", now));
    assertEquals(Refused.Kind.EXPIRED, refusal(forwardedCopy(request, fence)));
    assertCommitted(forwardedCopy(request, state.visibleIndex()));
  }

  /// A restarted node, and a follower that has received a snapshot, can become the leader.
  @Test
  void aLoggedRejectionSurvivesASnapshot() throws ChangesetRefused, IOException {
    var request = requestId();
    long fence = state.visibleIndex();
    assertEquals(Refused.Kind.PRECONDITION, refusal(forwardedCopy(request, fence)));
    assertCommitted(edit(anotherAddress(), ByteString.EMPTY));

    var bytes = new ByteArrayOutputStream();
    try (var snapshot = state.snapshot().orElseThrow()) {
      snapshot.writeTo(bytes);
    }
    long index = state.position().index();
    state.clear();
    state.restore(new ByteArrayInputStream(bytes.toByteArray()), index, 1);
    assertEquals(Refused.Kind.PRECONDITION, refusal(forwardedCopy(request, fence)));
  }

  @Test
  void aFenceIsValidIfOnlyEarlierOutcomesWereForgotten() throws ChangesetRefused {
    long fence = state.visibleIndex();
    now = now.plusMillis(RequestLedger.RETENTION_MILLIS + 1);
    assertCommitted(setAddress(requestId(), "192.0.2.2", now));
    assertCommitted(forwardedCopy(requestId(), fence));
  }

  /// The zone may have been in another placement group, which has applied the UPDATE.
  @Test
  void aLateCopyIsRejectedAfterTheZoneHasLeftAndReturned() throws ChangesetRefused {
    long fence = state.visibleIndex();
    assertCommitted(edit(ZoneEdit.newBuilder().setRemove(true), ByteString.EMPTY));
    assertCommitted(edit(creation(), ByteString.EMPTY));
    assertEquals(Refused.Kind.EXPIRED, refusal(forwardedCopy(requestId(), fence)));
  }

  @Test
  void onlyANewLeaderDelaysRequestsUntilItAcceptsEdits() {
    log.listeners.forEach(listener -> listener.leadershipLost(1));
    log.role = LogRole.FOLLOWER;
    assertTrue(editor.awaitTakeover().isDone());

    log.role = LogRole.NEW_LEADER;
    assertFalse(
        editor.awaitTakeover().thenApply(_ -> editor.isLeader()).join(), "after the timeout");
    var delayed = editor.awaitTakeover();
    log.listeners.forEach(listener -> listener.leadershipGained(2));
    assertTrue(delayed.isDone());
  }

  @Test
  void aFenceFromAnotherLogIsRejected() throws ChangesetRefused {
    assertEquals(
        Refused.Kind.EXPIRED, refusal(forwardedCopy(requestId(), state.visibleIndex() + 1)));
  }

  @Test
  void aRejectionIsLoggedOnlyAfterTheEntriesInFlight() throws ChangesetRefused {
    var other =
        Changeset.newBuilder()
            .setRequestId(requestId())
            .addZones(creation().setOrigin("other.example."));
    var _ = editor.submit(parser.parse(byAlice(other)));
    var copy = forwardedCopy(requestId(), state.visibleIndex());
    assertEquals(1, log.inFlight.size(), "entries in flight");
    assertEquals(Refused.Kind.PRECONDITION, refusal(copy));
  }

  /// Applying the request again would undo newer edits.
  @Test
  void anExpiredRequestIsNotAppliedAgain() throws ChangesetRefused {
    var request = requestId();
    var made = now;
    assertCommitted(setAddress(request, "192.0.2.1", made));
    now = now.plus(Duration.ofMinutes(9));
    assertRepeated(setAddress(request, "192.0.2.1", made));
    now = now.plus(Duration.ofMinutes(2));
    assertCommitted(setAddress(requestId(), "192.0.2.2", now));
    assertExpired(setAddress(request, "192.0.2.1", made));
    assertCommitted(
        setAddress(request, "192.0.2.1", Instant.EPOCH)); // a client that sends no timestamp
  }

  /// If a client's clock is ahead, its request could still appear recent after the outcome has been
  /// evicted from the ledger.
  @Test
  void aFastClientClockCausesNoDuplicates() throws ChangesetRefused {
    assertExpired(setAddress(requestId(), "192.0.2.1", now.plusSeconds(3)));
    assertExpired(setAddress(requestId(), "192.0.2.1", Instant.ofEpochMilli(-1)));
    var request = requestId();
    var made = now.plusMillis(RequestAge.CLOCK_SKEW_MAX_MILLIS);
    assertCommitted(setAddress(request, "192.0.2.1", made));
    now = now.plusMillis(RequestLedger.RETENTION_MILLIS + 1);
    assertCommitted(setAddress(requestId(), "192.0.2.2", now));
    assertExpired(setAddress(request, "192.0.2.1", made));
  }

  @Test
  void aRejectionReportsTheTimeToASlowClock() throws ChangesetRefused {
    now = now.plus(Duration.ofMinutes(15));
    assertCommitted(setAddress(requestId(), "192.0.2.2", now)); // evicts the zone's creation
    var request = requestId();
    assertExpired(setAddress(request, "192.0.2.1", now.minus(Duration.ofMinutes(20))));
    assertCommitted(setAddress(request, "192.0.2.1", now));
  }

  /// After its clock is corrected, the leader also stops writing future timestamps to the log.
  @Test
  void aLeaderWhoseClockWasAheadDoesNotStopEdits() throws ChangesetRefused {
    var right = now.plusSeconds(10);
    now = now.plus(Duration.ofDays(27));
    assertCommitted(setAddress(requestId(), "192.0.2.1", now));
    now = right;
    assertCommitted(setAddress(requestId(), "192.0.2.2", now));
    assertEquals(right.toEpochMilli(), state.position().timeMillis());
    now = right.minusSeconds(1);
    assertCommitted(setAddress(requestId(), "192.0.2.3", now));
    assertEquals(right.toEpochMilli(), state.position().timeMillis());
    assertExpired(setAddress(requestId(), "192.0.2.4", right.minus(Duration.ofMinutes(1))));
  }

  /// Once a zone has moved to this group, the leftover copy in its old group does not block edits.
  @Test
  void aZoneThatHasMovedHereIsEdited() throws ChangesetRefused {
    assertCommitted(place(PlacedZone.newBuilder().setMovesFrom(3).setMove(MOVE)));
    assertCommitted(edit(anotherAddress(), ByteString.EMPTY));
  }

  /// Queues three edits behind a settings change, so that they are prepared for the same log entry.
  private void onlyTheMiddleEditIsRejected(Runnable breakTheMiddleEdit) throws ChangesetRefused {
    var settings = place(PlacedZone.newBuilder());
    var first = setAddress(requestId(), "192.0.2.1", now);
    var failing =
        editor.submit(
            parser.parse(
                byAlice(
                    Changeset.newBuilder()
                        .setRequestId(requestId())
                        .addZones(anotherAddress().setOrigin(ZONE))
                        .addZones(creation().setOrigin(BROKEN.toString())))));
    var last = setAddress(requestId(), "192.0.2.3", now);
    breakTheMiddleEdit.run();
    assertCommitted(settings);
    assertTrue(first.isDone() && failing.isDone() && last.isDone());
    assertEquals(Refused.Kind.INTERNAL, refusal(failing));
    var before = assertInstanceOf(EditOutcome.Committed.class, first.join());
    var after = assertInstanceOf(EditOutcome.Committed.class, last.join());
    assertEquals(before.index(), after.index());
    assertEquals(before.zones().getFirst().getSerial() + 1, after.zones().getFirst().getSerial());
    assertEquals(0, store.proposalCount());
    assertFalse(state.has(BROKEN));
    assertEquals(OptionalLong.empty(), editor.progress());
  }

  /// The editor consults the zone files both before and after the store has made the proposal.
  private void failZoneFilesWithProposals(int proposals) {
    state.setZoneFiles(
        new GroupContents.ZoneFiles(
            "",
            zone -> {
              if (zone.equals(BROKEN) && store.proposalCount() == proposals) {
                throw new IllegalArgumentException("injected");
              }
              return false;
            }));
  }

  @Test
  void aFailureBeforeTheProposalRejectsOnlyThatEdit() throws ChangesetRefused {
    onlyTheMiddleEditIsRejected(() -> failZoneFilesWithProposals(1));
  }

  @Test
  void aFailureAfterTheProposalRejectsOnlyThatEdit() throws ChangesetRefused {
    onlyTheMiddleEditIsRejected(() -> failZoneFilesWithProposals(2));
  }

  @Test
  void aFailedRetryOfACommittedRequestIsNotRejected() throws ChangesetRefused {
    var request = requestId();
    assertCommitted(setAddress(request, "192.0.2.1", now));
    assertRepeated(editor.reject(request, new IllegalStateException("injected")));
  }

  private void checkAfter(Duration time) {
    detector.check();
    nanos += time.toNanos();
    detector.check();
  }

  @Test
  void anEditorThatIsIdleOrAdvancesIsNotStalled() throws ChangesetRefused {
    checkAfter(StallDetector.STALL_AFTER.multipliedBy(2));
    assertFalse(detector.isStalled());
    for (int i = 0; i < 3; i++) {
      var edit = setAddress(requestId(), "192.0.2." + i, now);
      checkAfter(StallDetector.STALL_AFTER.minusSeconds(1));
      assertFalse(detector.isStalled());
      assertCommitted(edit);
    }
  }

  @Test
  void aStallReleasesClientsAndNothingIsAppliedTwice() throws ChangesetRefused {
    var request = requestId();
    var proposed = setAddress(request, "192.0.2.1", now);
    var _ = setAddress(requestId(), "192.0.2.2", now);
    var queued = setAddress(requestId(), "192.0.2.3", now);
    checkAfter(StallDetector.STALL_AFTER);
    assertTrue(detector.isStalled());
    for (var edit : List.of(proposed, queued, setAddress(request, "192.0.2.1", now))) {
      assertTrue(edit.isDone());
      assertInstanceOf(EditOutcome.Unknown.class, edit.join());
    }
    log.commit();
    assertEquals(3, log.index, "the zone's creation and the two proposed edits");
    assertRepeated(setAddress(request, "192.0.2.1", now));
    detector.check();
    assertFalse(detector.isStalled());
  }

  @Test
  void anEditorThatKeepsFailingIsStalledUntilItCommits() throws ChangesetRefused {
    log.broken = true;
    for (int i = 0; i < 3; i++) {
      checkAfter(StallDetector.STALL_AFTER);
      assertFalse(detector.isStalled());
      assertInstanceOf(EditOutcome.Unknown.class, setAddress(requestId(), "192.0.2.1", now).join());
    }
    checkAfter(StallDetector.STALL_AFTER);
    assertTrue(detector.isStalled());
    log.broken = false;
    assertCommitted(setAddress(requestId(), "192.0.2.1", now));
    detector.check();
    assertFalse(detector.isStalled());
  }

  private static SubmitRequest byAlice(Changeset.Builder changeset) {
    return SubmitRequest.newBuilder()
        .setChangeset(changeset)
        .setAuthor("alice")
        .setAllZonesAllowed(true)
        .build();
  }
}
