package io.swarmdns.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.proto.KeptBackup;
import io.swarmdns.proto.SignedPoint;
import io.swarmdns.proto.WrappedKey;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the backup history that `swarmctl backup report` displays.
class BackupHistoryTest {
  @TempDir Path directory;

  private static SignedPoint point(BackupPoint.Builder point) {
    point.getContentsBuilder().setHash(ByteString.copyFrom(new byte[32]));
    return SignedPoint.newBuilder().setPoint(point.build().toByteString()).build();
  }

  @Test
  void aDeletedBackupInterruptsTheRestorablePeriod() throws Exception {
    try (var node = new TestNode(directory)) {
      var previous = ByteString.EMPTY;
      for (int sequence = 1; sequence <= 4; sequence++) {
        var content =
            BackupPoint.newBuilder()
                .setPrevious(previous)
                .addKeys(WrappedKey.newBuilder().setName("alice"));
        byte[] signed = point(content).toByteArray();
        previous = ByteString.copyFrom(ObjectName.sha256().digest(signed));
        if (sequence != 2) {
          node.vault.put(ObjectName.ofPoint(0, sequence), signed);
        }
      }
      var history = node.admin().getBackupHistory(BackupsRequest.getDefaultInstance());
      assertEquals(
          List.of(false, true, false),
          history.getBackupsList().stream().map(KeptBackup::getHasSuccessor).toList());
    }
  }

  @Test
  void damagedBackupsAreListedSeparately() throws Exception {
    try (var node = new TestNode(directory)) {
      var alice = WrappedKey.newBuilder().setName("alice");
      node.vault.put(
          ObjectName.ofPoint(0, 1),
          point(BackupPoint.newBuilder().setTimeMillis(1_000).addKeys(alice)).toByteArray());
      node.vault.put(ObjectName.ofPoint(0, 2), new byte[] {1, 2, 3});
      var lost = ByteString.copyFrom(new byte[16]);
      node.vault.put(
          ObjectName.ofPoint(0, 3), point(BackupPoint.newBuilder().setEpoch(lost)).toByteArray());
      var history = node.admin().getBackupHistory(BackupsRequest.getDefaultInstance());
      assertEquals(1, history.getBackupsCount());
      assertEquals(List.of("alice"), history.getBackups(0).getRecipientsList());
      assertEquals(
          List.of(ObjectName.ofPoint(0, 3).text(), ObjectName.ofPoint(0, 2).text()),
          history.getDamagedList().stream().map(damaged -> damaged.getName()).toList());
      assertEquals(
          ObjectName.ofKey(lost) + ": no such file or directory",
          history.getDamaged(0).getFailure());
      assertEquals(List.of("n1"), history.getDamaged(1).getHoldersList());
    }
  }
}
