package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.raft.log.RecordingMachine;
import io.swarmdns.testkit.time.Poll;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.UUID;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class SnapshotSchedulerTest {
  private static final RatisLogOptions.Snapshots LOTS = new RatisLogOptions.Snapshots(100, 10_000);
  private static final byte[] ENTRY = "entry".getBytes(StandardCharsets.UTF_8);

  @TempDir private Path directory = Path.of("log");
  private final RecordingMachine machine = new RecordingMachine();
  private LogDirectory log = new LogDirectory(directory, new UUID(1, 2));
  private SnapshotStore store = new SnapshotStore(log);
  private SnapshotScheduler scheduler = new SnapshotScheduler(machine, store, LOTS);
  private long nanos = 42;
  private int index;

  @BeforeEach
  void make() throws Exception {
    log = new LogDirectory(directory, new UUID(1, 2));
    Files.createDirectories(log.current());
    store = new SnapshotStore(log);
    scheduler = new SnapshotScheduler(machine, store, LOTS, () -> nanos);
  }

  private TermIndex at() {
    return TermIndex.valueOf(1, index);
  }

  private void edit() {
    machine.apply(1, ++index, ENTRY);
    scheduler.applied(at(), ENTRY.length);
  }

  private void awaitSnapshot(int expected) {
    Poll.until(
        "snapshot " + expected + " is written",
        () ->
            !scheduler.isWriting()
                && store.newest().map(SnapshotFile::index).orElse(-1L) == expected);
  }

  @Test
  void oneEntryTriggersASnapshotAfterTheInterval() throws Exception {
    edit();
    nanos += SnapshotScheduler.INTERVAL_MIN.toNanos() - 1;
    edit();
    assertEquals(0, machine.snapshots());
    nanos++;
    scheduler.applied(TermIndex.valueOf(1, ++index), 0);
    awaitSnapshot(3);
    nanos += Duration.ofDays(1).toNanos();
    scheduler.applied(TermIndex.valueOf(1, ++index), 0); // a Raft entry that changes no state
    assertEquals(1, machine.snapshots());
    edit();
    awaitSnapshot(5);
  }

  @Test
  void closingTakesAFinalSnapshot() {
    edit();
    scheduler.finish(at());
    assertEquals(1, store.newest().orElseThrow().index());
    scheduler.finish(at());
    assertEquals(1, machine.snapshots());
  }

  @Test
  void closingRepeatsAFailedSnapshot() throws Exception {
    var obstacle = Files.createFile(log.temporary());
    scheduler.request();
    edit();
    Poll.until("the write has ended", () -> !scheduler.isWriting());
    assertTrue(store.newest().isEmpty());

    Files.delete(obstacle);
    scheduler.finish(at());
    assertEquals(1, store.newest().orElseThrow().index());
  }

  @Test
  void closingKeepsALargeSnapshotWhileTheReplayIsShort() {
    scheduler =
        new SnapshotScheduler(machine, store, RatisLogOptions.Snapshots.DEFAULT, () -> nanos);
    byte[] large = new byte[1 << 10];
    Arrays.fill(large, (byte) 'x');
    for (int bytes = 0; bytes < SnapshotScheduler.LARGE_SNAPSHOT_BYTES; bytes += large.length) {
      machine.apply(1, ++index, large);
    }
    edit();
    scheduler.finish(at());

    edit();
    scheduler.finish(at());
    assertEquals(1, machine.snapshots());

    for (int i = 0; i < 1_000; i++) {
      edit();
    }
    scheduler.finish(at());
    assertEquals(index, store.newest().orElseThrow().index());
  }

  @Test
  void theLogIsKeptForLaggingMembersUnlessItIsLarge() throws Exception {
    for (int snapshot = 0; snapshot < 2; snapshot++) {
      edit();
      scheduler.finish(at());
    }
    assertEquals(-1, scheduler.poll(at()));
    for (int i = 0; i < LOTS.afterEntries(); i++) {
      edit();
    }
    awaitSnapshot(102);
    assertEquals(2, scheduler.poll(at())); // the index that both snapshots cover
    edit();
    edit();
    Files.write(log.current().resolve("log_inprogress_0"), new byte[20_000]);
    scheduler.finish(at());
    assertEquals(102, scheduler.poll(at()));
  }

  @Test
  void theEndOfABulkChangeTriggersASnapshot() {
    scheduler =
        new SnapshotScheduler(machine, store, RatisLogOptions.Snapshots.DEFAULT, () -> nanos);
    edit();
    scheduler.applied(at(), SnapshotScheduler.BULK_BYTES_MIN);
    assertFalse(scheduler.isPending());
    nanos += SnapshotScheduler.BULK_PAUSE.toNanos();
    edit();
    assertTrue(scheduler.isPending());
    scheduler.poll(at());
    awaitSnapshot(2);
    assertFalse(scheduler.isPending());
  }

  @Test
  void damageIsDetectedWhereverTheFileIsSplit() throws Exception {
    edit();
    scheduler.finish(at());
    byte[] intact = Files.readAllBytes(store.newest().orElseThrow().path());
    for (int at = 0; at < intact.length; at++) {
      for (int flip = 0; flip <= 1; flip++) {
        byte[] bytes = intact.clone();
        bytes[at] ^= (byte) flip;
        var verifier = new SnapshotFile.Verifier(bytes.length);
        verifier.add(ByteBuffer.wrap(bytes, 0, at));
        verifier.add(ByteBuffer.wrap(bytes, at, bytes.length - at));
        assertEquals(flip == 0, verifier.isIntact());
      }
    }
  }
}
