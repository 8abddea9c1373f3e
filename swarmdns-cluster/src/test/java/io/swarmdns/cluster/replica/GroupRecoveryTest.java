package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.cluster.storage.ClusterOptions;
import io.swarmdns.cluster.storage.LogLocation;
import io.swarmdns.cluster.storage.OfflineGroupState;
import io.swarmdns.peer.channel.PortBinder;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.testkit.fault.CrashingDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupRecoveryTest {
  @Test
  void theFencedLogAndTheRecoveredLogAreSynced(@TempDir Path directory) throws IOException {
    try (var disk = new CrashingDisk(directory);
        var offline = new OfflineGroupState()) {
      var files = new ClusterFiles(disk.root());
      DurableFiles.createDirectories(files.group(1, 1));
      GroupRecovery.setAside(files, GroupRecovery.copies(files).getFirst(), "has a new log");
      assertEquals(List.of(), disk.unsynced());

      var options =
          new ClusterOptions(
              "127.0.0.1",
              new PortBinder("127.0.0.1"),
              7000,
              "eu",
              "",
              false,
              List.of(),
              files.adminSocket(),
              List.of(),
              false,
              1 << 20,
              Optional.empty(),
              Optional.empty(),
              "test");
      var placed = PlacedGroup.newBuilder().setFounding(2).addNodes("n1").build();
      var place = LogLocation.ofGroup(files, options, "ab".repeat(16), 1, placed, "n1");
      GroupRecovery.seed(
          place,
          0,
          incarnation ->
              new LogMember("n1." + incarnation, "127.0.0.1", place.port(), LogMember.Vote.VOTER),
          offline.state().snapshotWithoutUploads());

      assertEquals(List.of(), disk.unsynced());
      assertEquals(files.group(1, 2), GroupRecovery.copies(files).getFirst().directory());
    }
  }

  @Test
  void anOperatorsCopyOfAGroupIsNoLeftover() {
    assertTrue(GroupRecovery.isOwn(Path.of("groups/1.2")));
    assertTrue(GroupRecovery.isOwn(Path.of("groups/partial8371")));
    assertFalse(GroupRecovery.isOwn(Path.of("groups/1.2.bak")));
    assertFalse(GroupRecovery.isOwn(Path.of("groups/partial-copy")));
  }
}
