package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.LogSnapshot;
import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.raft.log.MemberChange;
import io.swarmdns.raft.log.RecordingMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a node that has lost its log and rejoins with the state that its state machine still
/// holds.
@Tag("slow")
final class RatisRejoinTest {
  @TempDir Path directory;
  private RatisCluster cluster;

  @BeforeEach
  void make() throws Exception {
    cluster = new RatisCluster(directory, options -> options);
    cluster.start(1);
    propose("one");
    propose("two");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void propose(String entry) throws Exception {
    cluster.log("n0").propose(entry.getBytes(StandardCharsets.UTF_8)).get(90, TimeUnit.SECONDS);
  }

  private static final long OTHER_TERM = 1_000_000;

  /// A state machine that keeps its state when the log is lost.
  private static final class PersistentMachine implements LogStateMachine {
    private final RecordingMachine given = new RecordingMachine();
    private final AtomicInteger clears = new AtomicInteger();
    private volatile long index = -1;
    private volatile long term = -1;

    @Override
    public long heldIndex() {
      return index;
    }

    @Override
    public long heldTerm() {
      return term;
    }

    @Override
    public void apply(long ofTerm, long at, byte[] entry) {
      given.apply(ofTerm, at, entry);
      index = at;
      term = ofTerm;
    }

    @Override
    public Optional<LogSnapshot> snapshot() {
      return given.snapshot();
    }

    @Override
    public void restore(InputStream snapshot, long at, long ofTerm) throws IOException {
      given.restore(snapshot, at, ofTerm);
      index = at;
      term = ofTerm;
    }

    @Override
    public void clear() {
      clears.incrementAndGet();
      given.clear();
      index = -1;
      term = -1;
    }
  }

  private static MemberChange added(RatisLogOptions options) {
    return new MemberChange.Add(
        new LogMember(options.peerId(), options.host(), options.port(), Vote.LISTENER));
  }

  private void add(RatisLogOptions options) throws Exception {
    cluster.change(added(options));
  }

  @Test
  void heldStateIsNeitherClearedNorAppliedAgain() throws Exception {
    var machine = new PersistentMachine();
    var first = cluster.options("a.1");
    try (var _ = RatisLog.join(first, machine)) {
      add(first);
      cluster.await("the node has applied both entries", () -> machine.given.size() == 2);
    }
    assertEquals(1, machine.clears.get());
    propose("three");
    cluster.change(new MemberChange.Remove("a.1"));
    var second = cluster.options("a.2");
    try (var log = RatisLog.rejoin(second, machine)) {
      add(second);
      cluster.await("the node has applied the third entry", () -> machine.given.size() == 3);
      assertEquals(List.of("one", "two", "three"), machine.given.texts());
      assertEquals(1, machine.clears.get(), "rejoining must not clear the state");
      assertTrue(log.status().health().isRunning());
    }
  }

  @Test
  void divergedStateIsDiscarded() throws Exception {
    var machine = new PersistentMachine();
    var first = cluster.options("a.1");
    try (var _ = RatisLog.join(first, machine)) {
      add(first);
      cluster.await("the node has applied both entries", () -> machine.given.size() == 2);
    }
    machine.term = OTHER_TERM;
    cluster.change(new MemberChange.Remove("a.1"));
    var second = cluster.options("a.2");
    try (var log = RatisLog.rejoin(second, machine)) {
      var _ = cluster.log("n0").changeMembers(added(second)); // fails, because the log stops
      cluster.await("the log stops", () -> log.status().health() instanceof LogHealth.Stopped);
      cluster.await("the diverged state is discarded", () -> machine.heldIndex() < 0);
      log.reopen();
      cluster.await("the node is added", () -> isAdded(second));
      cluster.await("the node has applied all entries", () -> machine.given.size() == 2);
      assertTrue(log.status().health().isRunning());
    }
  }

  /// Tries to add the node unless it is already a member, and returns whether it is a member now.
  /// The caller retries after a failure, as a real leader does.
  private boolean isAdded(RatisLogOptions options) throws Exception {
    if (cluster.log("n0").members().stream()
        .anyMatch(member -> member.peerId().equals(options.peerId()))) {
      return true;
    }
    try {
      add(options);
      return true;
    } catch (ExecutionException e) {
      return false;
    }
  }

  @Test
  void theNewestSnapshotOfALogAsideIsRestored() throws Exception {
    cluster.log("n0").requestSnapshot();
    cluster.await("the snapshot is written", () -> cluster.log("n0").status().snapshotIndex() >= 0);
    cluster.stop("n0");
    var aside = RatisLog.moveAside(cluster.node("n0").options);
    var machine = new RecordingMachine();
    var index = RatisLog.restoreAside(aside, machine);
    assertTrue(index.isPresent());
    assertEquals(List.of("one", "two"), machine.texts());
  }
}
