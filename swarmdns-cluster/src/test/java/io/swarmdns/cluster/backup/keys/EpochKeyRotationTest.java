package io.swarmdns.cluster.backup.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.cluster.backup.TestBackups;
import io.swarmdns.proto.BackupRecipient;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SwarmPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EpochKeyRotationTest {
  private static Settings settings(int backupsRequested) {
    return Settings.of(
        List.of(
            Setting.newBuilder()
                .setKey(Settings.key(Kind.BACKUP_RECIPIENT, "alice"))
                .setBackupRecipient(
                    BackupRecipient.newBuilder()
                        .setRecipient(TestBackups.ALICE.recipient().toString()))
                .build(),
            Setting.newBuilder()
                .setKey(Settings.key(Kind.SWARM, Settings.SINGLETON))
                .setSwarm(SwarmPolicy.newBuilder().setBackupsAsked(backupsRequested))
                .build()));
  }

  @Test
  void aRequestedBackupDoesNotDependOnAnEarlierKey(@TempDir Path directory) throws IOException {
    var vault = new DirectoryVault(directory);
    var epochs =
        new EpochKeyRotation(
            vault, InstantSource.fixed(Instant.EPOCH), new SecureRandom(), List::of);
    var first = epochs.currentEpoch(settings(0), TestBackups.SIGNER).id();
    assertEquals(first, epochs.currentEpoch(settings(0), TestBackups.SIGNER).id());
    vault.delete(ObjectName.ofKey(first));

    var next = epochs.currentEpoch(settings(1), TestBackups.SIGNER).id();

    assertTrue(vault.has(ObjectName.ofKey(next)));
  }
}
