package io.swarmdns.ctl.backup;

import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.archive.PointInTime;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.steer.SteeringFiles;
import io.swarmdns.proto.ApplySteeringRequest;
import io.swarmdns.proto.SavedZoneRequest;
import io.swarmdns.proto.SteeringDefinitions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Downloads zones from the cluster's backups as zone files. The recipient's private key stays on
/// this machine. The node receives only the epoch keys, which encrypt backup objects, that it needs
/// for the download.
public final class BackupZoneDownloader {
  /// The timeout is long because the node reads a backup before sending the first line of the zone
  /// file.
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(10);

  private final CommandSession session;
  private final SavedZoneRequest request;
  private SteeringDefinitions deletedSteering = SteeringDefinitions.getDefaultInstance();

  /// @param until the point in time to restore; null for the latest state
  BackupZoneDownloader(
      CommandSession session, BackupKeyOption key, String zone, @Nullable Instant until)
      throws InterruptedException, IOException {
    this.session = session;
    var vault = new AdminApiVault(session.cluster());
    var keys = EpochKeys.of(vault, vault.identity(key, session.context()));
    var opened = SavedZoneRequest.newBuilder().setOrigin(zone);
    if (until != null) {
      opened.setUntilMillis(PointInTime.lastMillis(until));
    }
    var asked = opened.build();
    for (var epoch :
        session.cluster().call(admin -> admin.getSavedZoneEpochs(asked)).getEpochsList()) {
      opened.addKeys(BackupRestoreCommands.Restore.openEpochKey(keys, epoch));
    }
    request = opened.build();
  }

  /// Opens the newest backups.
  ///
  /// @param zone any of the zones that will be downloaded
  public static BackupZoneDownloader newest(CommandSession session, Path keyFile, String zone)
      throws InterruptedException, IOException {
    return new BackupZoneDownloader(session, BackupKeyOption.of(keyFile), zone, null);
  }

  /// @param as the zone name to use in the file
  public void download(String zone, String as, Path file) throws InterruptedException, IOException {
    download(request.toBuilder().setOrigin(zone).setAs(as).build(), file);
  }

  /// Downloads a zone that was lost with its placement group, with a serial above any lost change.
  public void downloadLost(String zone, Path file) throws InterruptedException, IOException {
    download(request.toBuilder().setOrigin(zone).setLost(true).build(), file);
  }

  /// Previews the creation of the deleted pools and policies that the downloaded zone names.
  SteeringFiles planDeletedSteering() throws InterruptedException {
    if (deletedSteering.equals(SteeringDefinitions.getDefaultInstance())) {
      return SteeringFiles.NONE;
    }
    session.print("the zone uses deleted pools or steering policies, which are restored too");
    return SteeringFiles.plan(
        session,
        ApplySteeringRequest.newBuilder()
            .addAllPools(deletedSteering.getPoolsList())
            .addAllPolicies(deletedSteering.getPoliciesList())
            .build());
  }

  private void download(SavedZoneRequest wanted, Path file)
      throws InterruptedException, IOException {
    try (var out = Files.newBufferedWriter(file);
        var pieces =
            session.cluster().stream(admin -> admin.exportSavedZone(wanted), IDLE_TIMEOUT)) {
      for (var piece = pieces.next(); piece != null; piece = pieces.next()) {
        out.write(piece.getText());
        if (piece.hasDeletedSteering()) {
          deletedSteering = piece.getDeletedSteering();
        }
      }
    }
  }
}
