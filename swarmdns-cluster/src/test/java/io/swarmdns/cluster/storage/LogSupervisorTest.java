package io.swarmdns.cluster.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogSnapshot;
import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.raft.log.ReplaceableLog;
import io.swarmdns.raft.ratis.RatisLog;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests the recovery of a replicated log that stops while its node keeps running.
@Timeout(300)
@Tag("slow")
class LogSupervisorTest {
  private static final String POISON = "poison";

  @TempDir Path directory;
  private final Machine machine = new Machine();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
  private final AtomicInteger newIncarnations = new AtomicInteger();
  private volatile @Nullable LogSupervisor supervisor;
  private ClusterFiles files = new ClusterFiles(Path.of("data"));
  private @Nullable LogOpener opener;

  /// A state machine that fails once to apply the `POISON` entry. The `before` action runs just
  /// before that failure, so that a test can corrupt the log.
  static final class Machine implements LogStateMachine {
    final List<String> applied = new CopyOnWriteArrayList<>();
    final AtomicInteger clears = new AtomicInteger();
    volatile boolean poisoned = true;
    volatile Runnable before = () -> {};
    private volatile long index = -1;
    private volatile long term = -1;

    @Override
    public void apply(long ofTerm, long at, byte[] entry) {
      var text = new String(entry, StandardCharsets.UTF_8);
      if (text.equals(POISON) && poisoned) {
        poisoned = false;
        before.run();
        throw new IllegalStateException("simulated failure to apply an entry");
      }
      applied.add(text);
      index = at;
      term = ofTerm;
    }

    @Override
    public long heldIndex() {
      return index;
    }

    @Override
    public long heldTerm() {
      return term;
    }

    @Override
    public Optional<LogSnapshot> snapshot() {
      return Optional.empty();
    }

    @Override
    public void restore(InputStream snapshot, long at, long ofTerm) throws IOException {
      throw new IOException("this state machine does not support snapshots");
    }

    @Override
    public void clear() {
      clears.incrementAndGet();
      applied.clear();
      index = -1;
    }
  }

  private ReplaceableLog open(List<HostPort> seeds) throws Exception {
    var founder = new FoundingNode(directory, seeds);
    files = founder.files;
    var way = founder.opener(machine);
    RatisLog log = way.open();
    opener = way;
    var currentLog = new ReplaceableLog(log);
    var looking =
        new LogSupervisor(
            way, log, currentLog, () -> true, newIncarnations::incrementAndGet, timer, workers);
    looking.start();
    supervisor = looking;
    Poll.until("the node is the leader", () -> currentLog.status().role() == LogRole.LEADER);
    return currentLog;
  }

  @AfterEach
  void close() {
    var looking = supervisor;
    if (looking != null) {
      looking.close();
    }
    timer.shutdownNow();
    workers.shutdown();
  }

  private static void propose(ReplaceableLog log, String entry) throws Exception {
    log.propose(entry.getBytes(StandardCharsets.UTF_8)).get(90, TimeUnit.SECONDS);
  }

  @Test
  void aStoppedLogIsReopenedAndKeepsItsState() throws Exception {
    var log = open(List.of());
    propose(log, "one");
    var _ = log.propose(POISON.getBytes(StandardCharsets.UTF_8));
    Poll.until(
        "the failed entry is applied after the log is reopened",
        () -> machine.applied.contains(POISON));
    Poll.until("the node is the leader again", () -> log.status().role() == LogRole.LEADER);
    propose(log, "two");
    assertEquals(List.of("one", POISON, "two"), machine.applied);
    assertEquals(1, machine.clears.get(), "the state is cleared only at the first start");
    assertEquals(0, newIncarnations.get());
    assertEquals("n1.1", opener().peerId());
  }

  private LogOpener opener() {
    return java.util.Objects.requireNonNull(opener);
  }

  @Test
  void aDamagedLogIsReplacedUnderTheNextPeerId() throws Exception {
    var log = open(List.of(new HostPort("127.0.0.1", 1)));
    propose(log, "one");
    awaitSyncMark(log);
    machine.before = this::damage;
    var _ = log.propose(POISON.getBytes(StandardCharsets.UTF_8));
    Poll.until("the log has been recreated", () -> newIncarnations.get() == 1);
    assertEquals("n1.2", opener().peerId());
    assertTrue(log.status().health().isRunning(), log.status().toString());
    assertTrue(log.members().isEmpty(), "the node must wait to be added to the log");
    assertTrue(Files.isDirectory(opener().directory().resolve("lost-1")));
    assertEquals(List.of("one"), machine.applied, "the node must keep its state to answer queries");
    assertEquals(1, machine.clears.get());
  }

  @Test
  void aNodeWithoutPeersKeepsItsStateAndReportsTheDamage() throws Exception {
    var log = open(List.of());
    propose(log, "one");
    awaitSyncMark(log);
    machine.before = this::damage;
    var _ = log.propose(POISON.getBytes(StandardCharsets.UTF_8));
    Poll.until("the log has stopped", () -> log.status().health() instanceof LogHealth.Stopped);
    Poll.throughout(
        LogSupervisor.REOPEN_DELAY_MIN.multipliedBy(3),
        "reopening does not restart the damaged log",
        () -> !log.status().health().isRunning());
    assertEquals(List.of("one"), machine.applied);
    assertEquals(0, newIncarnations.get());
    assertFalse(
        Files.exists(opener().directory().resolve("lost-1")), "the log must not be moved aside");
  }

  /// Waits until the node has recorded that its log is synced. Corrupt entries after that mark
  /// would be treated as unacknowledged and truncated.
  private void awaitSyncMark(ReplaceableLog log) throws IOException {
    long committed = log.status().committedIndex();
    Poll.until("entry " + committed + " is marked as synced", () -> syncedIndex() >= committed);
  }

  /// Reads the last synced index from `raft-meta.copy` (docs/formats/log-snapshot.md), or returns
  /// -1 if none is recorded.
  private long syncedIndex() throws IOException {
    try (var all = Files.walk(files.log())) {
      var copy = all.filter(file -> file.endsWith("raft-meta.copy")).findFirst();
      var text = copy.isPresent() ? Files.readString(copy.get()) : "";
      var synced = Pattern.compile("synced=\\d+ (\\d+)").matcher(text);
      return synced.find() ? Long.parseLong(synced.group(1)) : -1;
    }
  }

  /// Flips a bit in the middle of the open segment.
  private void damage() {
    try (var all = Files.walk(files.log())) {
      for (var segment :
          all.filter(file -> file.getFileName().toString().startsWith("log_inprogress")).toList()) {
        var bytes = Files.readAllBytes(segment);
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] == 0) {
          end--;
        }
        try (var file = new RandomAccessFile(segment.toFile(), "rw")) {
          file.seek(end / 2);
          file.write(bytes[end / 2] ^ 0x10);
        }
      }
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}
