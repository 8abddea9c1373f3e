package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.raft.log.LogSnapshot;
import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.raft.log.RecordingMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests restarts with a state machine that persists its own state.
@Tag("slow")
final class RatisHeldStateTest {
  @TempDir Path directory;
  private RatisCluster cluster;
  private final List<Long> indexes = new ArrayList<>();

  @BeforeEach
  void make() throws Exception {
    cluster = new RatisCluster(directory, options -> options);
    cluster.start(1);
    for (int i = 0; i < 10; i++) {
      if (i == 5) {
        cluster.log("n0").requestSnapshot();
        cluster.await(
            "the snapshot is written", () -> cluster.log("n0").status().snapshotIndex() >= 0);
      }
      byte[] entry = ("entry " + i).getBytes(StandardCharsets.UTF_8);
      indexes.add(cluster.log("n0").propose(entry).get(90, TimeUnit.SECONDS));
    }
    cluster.kill("n0");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  /// A state machine that claims to hold the state up to an index, and records all entries and
  /// snapshots that it receives.
  private static final class PersistentMachine implements LogStateMachine {
    private final RecordingMachine given = new RecordingMachine();
    private final long held;
    private volatile boolean cleared;
    private final AtomicInteger applied = new AtomicInteger();

    PersistentMachine(long held) {
      this.held = held;
    }

    @Override
    public long heldIndex() {
      return held;
    }

    @Override
    public void apply(long term, long index, byte[] entry) {
      applied.incrementAndGet();
      given.apply(term, index, entry);
    }

    @Override
    public Optional<LogSnapshot> snapshot() {
      return Optional.empty();
    }

    @Override
    public void restore(InputStream snapshot, long index, long term) throws IOException {
      given.restore(snapshot, index, term);
    }

    @Override
    public void clear() {
      cleared = true;
    }
  }

  private PersistentMachine restart(long held) throws Exception {
    var machine = new PersistentMachine(held);
    try (var log = RatisLog.restart(cluster.node("n0").options, machine)) {
      cluster.await(
          "the entries are applied", () -> log.status().appliedIndex() > indexes.getLast());
      cluster.await("the node is the leader", () -> log.status().role().name().equals("LEADER"));
      log.propose("last".getBytes(StandardCharsets.UTF_8)).get(90, TimeUnit.SECONDS);
    }
    return machine;
  }

  @Test
  void heldEntriesAreNotAppliedAgain() throws Exception {
    var machine = restart(indexes.get(7));
    assertEquals(0, machine.given.restores());
    assertEquals(List.of("entry 8", "entry 9", "last"), machine.given.texts());
    assertEquals(false, machine.cleared);
  }

  @Test
  void stateOlderThanTheSnapshotIsReplaced() throws Exception {
    var machine = restart(indexes.get(2));
    assertEquals(1, machine.given.restores());
    assertEquals(11, machine.given.size());
  }

  @Test
  void stateBeyondTheEndOfTheLogIsDiscarded() throws Exception {
    var machine = restart(indexes.getLast() + 1000);
    assertEquals(1, machine.given.restores());
    assertEquals(11, machine.given.size());
  }

  @Test
  void aCleanlyClosedLogReplaysNothing() throws Exception {
    cluster.restart("n0");
    cluster.await(
        "the entries are applied",
        () -> cluster.log("n0").status().appliedIndex() >= indexes.getLast());
    cluster.stop("n0");
    var machine = new PersistentMachine(-1);
    try (var log = RatisLog.restart(cluster.node("n0").options, machine)) {
      assertTrue(log.status().snapshotIndex() >= indexes.getLast());
      assertEquals(1, machine.given.restores());
      assertEquals(10, machine.given.size());
      cluster.await("the node is the leader", () -> log.status().role().name().equals("LEADER"));
    }
    assertEquals(0, machine.applied.get());
  }
}
