package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.raft.log.LogMember;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.testkit.fault.CrashingDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that the changes that this package makes to a log's files survive a power cut.
final class LogDurabilityTest {
  private static final UUID GROUP = new UUID(1, 2);
  private static final LogMember SELF =
      new LogMember("n1.1", "127.0.0.1", 7000, LogMember.Vote.VOTER);

  @TempDir Path temporary;
  private CrashingDisk disk;
  private LogDirectory directory;

  @BeforeEach
  void createLog() throws IOException {
    disk = new CrashingDisk(temporary);
    directory = new LogDirectory(disk.root().resolve("log"), GROUP);
    DurableFiles.createDirectories(directory.current());
    DurableFiles.write(directory.lock(), new byte[0]);
    MetaFile.write(directory.meta(), 1);
    try (var segment = new SegmentFileWriter(directory.current(), 0)) {
      segment.append(RatisRecovery.entry(1, 0, SELF));
      segment.sync();
    }
  }

  @AfterEach
  void close() throws IOException {
    disk.close();
  }

  private void recover() throws IOException {
    RatisRecovery.makeOnlyVoter(
        directory.root(),
        GROUP,
        SELF,
        RatisRecovery.Damage.REFUSED,
        () -> List.of(new byte[1], new byte[2]));
  }

  @Test
  void theNameOfAnOpenSegmentIsSynced() throws IOException {
    try (var segment = new SegmentFileWriter(directory.current(), 1)) {
      segment.append(RatisRecovery.entry(1, 1, SELF));
      segment.sync();
      assertEquals(List.of(), disk.unsynced());
    }
  }

  @Test
  void aRecoveryIsSynced() throws IOException {
    recover();
    assertEquals(List.of(), disk.unsynced());
  }

  @Test
  void aCutAndTheCopyOfTheOriginalAreSynced() throws IOException {
    recover();
    var copy = new LogCut(directory.root(), GROUP, 1).truncate();
    assertTrue(Files.exists(copy.resolve("current/log_2-2")));
    assertEquals(List.of(), disk.unsynced());
  }

  @Test
  void theNameOfANewHardStateFileIsSyncedBeforeAVoteIsSent() throws IOException {
    try (var file = new HardStateFile(directory, SELF.peerId(), LostLogTail.NONE, () -> null)) {
      file.persistVote();
      assertEquals(List.of(), disk.unsynced());
    }
  }

  @Test
  void aStrayFileIsSavedBeforeRatisReplacesTheSnapshotDirectory() throws IOException {
    DurableFiles.createDirectories(directory.snapshots());
    DurableFiles.write(directory.snapshots().resolve("notes.txt"), new byte[1]);
    new SnapshotStore(directory).syncReceived();
    assertTrue(Files.exists(directory.root().resolve("stray/notes.txt")));
    assertEquals(List.of(), disk.unsynced());
  }
}
