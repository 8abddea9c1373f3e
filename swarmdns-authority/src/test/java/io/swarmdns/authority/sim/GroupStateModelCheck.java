package io.swarmdns.authority.sim;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.edit.EditSource;
import io.swarmdns.authority.edit.Editor;
import io.swarmdns.authority.edit.ZoneEditRequest;
import io.swarmdns.authority.edit.ZoneScope;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.state.ApplyResult;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.GuardedAuthor;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.proto.ChangesetBatch;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.log.StubLog;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/// Checks [Editor] and [GroupState] in cases for which the cluster simulation is too short and too
/// small: long histories, zones that span several snapshot parts, and more requests than the ledger
/// can hold.
final class GroupStateModelCheck {
  private static final DomainName ORIGIN = DomainName.parse("long.test.");
  private static final int TYPE_TXT = 16;
  private static final int STEPS = 1_001;
  private static final int LARGE_STEPS = 80;
  private static final int LARGE_BYTES = 60_000;
  private static final int LARGE_NAMES = 12;
  private static final int STRING_BYTES_MAX = 255;
  private static final int REQUESTS_MAX = 100_000;
  private static final long RETENTION_MILLIS = 600_000;

  private final RandomGenerator random;
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private final TaskLog log = new TaskLog();
  private final HistoryModel model = new HistoryModel();
  private final Replica leader = new Replica(1);
  private final Replica follower = new Replica(2);
  private long now = 1_800_000_000_000L;

  /// The zone store and replicated state of one node.
  private static final class Replica implements AutoCloseable {
    final ZoneStore store;
    final ProposedVersions proposedVersions;
    final GroupState state;

    Replica(int seed) {
      store = new ZoneStore(new NameHash(seed), ZoneValidator.NONE);
      proposedVersions = new ProposedVersions(store);
      state = new GroupState(store, proposedVersions);
      state.clear();
    }

    /// Releases the memory of the replica's zones.
    @Override
    public void close() {
      state.clear();
      store.epochs().collect();
    }
  }

  GroupStateModelCheck(long seed) {
    random = new SplittableRandom(seed);
  }

  /// @throws InvariantViolation at the first difference from the model
  void run() {
    try (leader;
        follower) {
      longHistory();
    }
    manyRequests();
  }

  private void longHistory() {
    var editor =
        new Editor(
            leader.state,
            leader.proposedVersions,
            log,
            tasks::add,
            () -> Instant.ofEpochMilli(now),
            random::nextLong,
            () -> FeatureLevel.CURRENT);
    runTasks();
    edit(
        editor,
        new ZoneEditRequest.FullZone(
            ModelZone.of(ORIGIN, 1).build(ORIGIN, leader.store.hasher()), true, ByteString.EMPTY));
    for (int i = 0; i < STEPS; i++) {
      edit(editor, set("n" + i % 20, i, 1 + random.nextInt(10)));
    }
    check();
    for (int i = 0; i < LARGE_STEPS; i++) {
      edit(editor, set("large" + i % LARGE_NAMES, i, LARGE_BYTES - random.nextInt(1_000)));
    }
    check();
    checkSnapshot();
    checkReplay();
    tasks.add(() -> log.listeners.forEach(listener -> listener.leadershipLost(1)));
    runTasks();
  }

  private static ZoneEditRequest set(String label, int ttl, int bytes) {
    var owner = DomainName.parse(label + "." + ORIGIN);
    return new ZoneEditRequest.Incremental(
        ZoneId.of(ORIGIN),
        List.of(new EditOperation.SetRRset(owner, TYPE_TXT, ttl, List.of(text(bytes, ttl)))));
  }

  /// Returns TXT RDATA with the given number of text bytes.
  private static byte[] text(int bytes, int content) {
    byte[] record = new byte[bytes + (bytes + STRING_BYTES_MAX - 1) / STRING_BYTES_MAX];
    Arrays.fill(record, (byte) content);
    for (int at = 0; at < record.length; at += STRING_BYTES_MAX + 1) {
      record[at] = (byte) Math.min(STRING_BYTES_MAX, record.length - at - 1);
    }
    return record;
  }

  private ByteString requestId() {
    return ByteString.copyFrom(
        ByteBuffer.allocate(EditRequest.REQUEST_ID_BYTES)
            .putLong(random.nextLong())
            .putLong(random.nextLong())
            .flip());
  }

  private void edit(Editor editor, ZoneEditRequest zone) {
    var outcome =
        editor.submit(
            new EditRequest(
                requestId(),
                0,
                "a",
                "",
                ZoneScope.ALL,
                "",
                new EditSource.User(HistoryRecord.Source.CLIENT),
                GuardedAuthor.CLUSTER,
                false,
                List.of(),
                List.of(zone)));
    now += random.nextInt(3);
    runTasks();
    if (!(outcome.getNow(new EditOutcome.Unknown("still pending"))
        instanceof EditOutcome.Committed)) {
      throw new InvariantViolation(
          "an edit of the long history was not committed: " + outcome.getNow(null));
    }
  }

  /// Runs tasks until the queue is empty.
  private void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.removeFirst().run();
    }
  }

  private void check() {
    model.check("leader", leader.state);
    checkSame("the follower", follower);
  }

  private void checkSame(String who, Replica side) {
    model.check(who, side.state);
    if (!side.state.position().equals(leader.state.position())
        || !content(side).equals(content(leader))) {
      throw new InvariantViolation(
          "the zones of " + who + " differ from the leader's: " + side.state.position());
    }
  }

  private static ModelZone content(Replica side) {
    try (var lease = side.store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      return ModelZone.read(lease.get());
    }
  }

  /// Checks that restoring a snapshot reproduces the leader's state.
  private void checkSnapshot() {
    var position = leader.state.position();
    var out = new ByteArrayOutputStream();
    try (var side = new Replica(3);
        var snapshot = leader.state.snapshot().orElseThrow()) {
      snapshot.writeTo(out);
      side.state.restore(
          new ByteArrayInputStream(out.toByteArray()), position.index(), position.term());
      checkSame("the restored replica", side);
      for (var request : log.requests) {
        if (!side.state.outcome(request).equals(leader.state.outcome(request))) {
          throw new InvariantViolation(
              "the restored replica has a different outcome for a request");
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Checks that replaying the whole log on a cleared node reproduces the leader's state.
  private void checkReplay() {
    follower.state.clear();
    FinalChecks.checkEmpty(
        "the follower", follower.state, follower.store, List.of(ZoneId.of(ORIGIN)), log.requests);
    for (int i = 0; i < log.entries.size(); i++) {
      follower.state.apply(1, i, log.entries.get(i));
    }
    checkSame("the follower after the replay", follower);
  }

  /// Checks the retention time and the size limit of the request ledger.
  private void manyRequests() {
    try (var side = new Replica(4)) {
      long begun = now;
      var first = requestId();
      var second = requestId();
      long index = 0;
      remember(side, index++, begun, List.of(first));
      remember(side, index++, begun + 1, List.of(second));
      remember(side, index++, begun + RETENTION_MILLIS, List.of(requestId()));
      requireKnown(side, first, true);
      remember(side, index++, begun + RETENTION_MILLIS + 1, List.of(requestId()));
      requireKnown(side, first, false);
      requireKnown(side, second, true);
      var batch = new ArrayList<ByteString>();
      for (int i = 0; i < REQUESTS_MAX - 3; i++) {
        batch.add(requestId());
      }
      remember(side, index++, begun + RETENTION_MILLIS + 1, batch);
      requireKnown(side, second, true);
      remember(side, index, begun + RETENTION_MILLIS + 1, List.of(requestId()));
      requireKnown(side, second, false);
      requireKnown(side, batch.getFirst(), true);
    }
  }

  private static void remember(Replica side, long index, long millis, List<ByteString> requests) {
    var batch = ChangesetBatch.newBuilder();
    requests.forEach(
        request -> batch.addChangesets(FinishedChangeset.newBuilder().setRequestId(request)));
    var entry = LogEntry.newBuilder().setTimeMillis(millis).setChangesets(batch).build();
    side.state.apply(1, index, entry.toByteArray());
  }

  private static void requireKnown(Replica side, ByteString request, boolean known) {
    if (side.state.outcome(request).isPresent() != known) {
      throw new InvariantViolation(
          "the ledger contains the request: " + !known + ", expected: " + known);
    }
  }

  /// A log that commits and applies proposed entries when the queued tasks run.
  private final class TaskLog extends StubLog {
    final List<byte[]> entries = new ArrayList<>();
    final List<ByteString> requests = new ArrayList<>();
    final List<LogListener> listeners = new ArrayList<>();

    @Override
    public CompletableFuture<Long> propose(byte[] entry) {
      var done = new CompletableFuture<Long>();
      tasks.add(() -> {
        long index = entries.size();
        entries.add(entry);
        leader.state.apply(1, index, entry);
        follower.state.apply(1, index, entry);
        write(entry);
        done.complete(index);
      });
      return done;
    }

    private void write(byte[] bytes) {
      try {
        var entry = LogEntry.parseFrom(bytes);
        for (var changeset : entry.getChangesets().getChangesetsList()) {
          requests.add(changeset.getRequestId());
          if (leader.state.outcome(changeset.getRequestId()).orElse(null)
              instanceof ApplyResult.Done) {
            model.onCommitted(entry, changeset);
          }
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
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
    public LogStatus status() {
      long last = entries.size() - 1L;
      return new LogStatus(
          LogRole.LEADER,
          Optional.of("leader.1"),
          OptionalLong.of(0),
          1,
          last,
          last,
          -1,
          Set.of(),
          Map.of(),
          new LogHealth.Ok());
    }
  }
}
