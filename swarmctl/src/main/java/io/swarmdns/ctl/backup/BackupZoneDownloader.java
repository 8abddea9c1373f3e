package io.swarmdns.ctl.backup;

import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.steer.SteeringFiles;
import io.swarmdns.proto.ApplySteeringRequest;
import io.swarmdns.proto.SavedZoneRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Downloads zones from the cluster's backups into files. The recipient's private key stays on this
/// machine. The node receives only the epoch keys, which encrypt backup objects, that it needs for
/// the download.
public final class BackupZoneDownloader {
  /// The timeout is long because the node reads a backup before it responds.
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(10);

  private final CommandSession session;
  private final SavedZoneRequest request;

  /// The zones of one placement group have the same warnings about its backups.
  private final Set<String> shownWarnings = new HashSet<>();

  /// @param until the last millisecond to restore; null for the latest state
  BackupZoneDownloader(
      CommandSession session,
      BackupKeyOption key,
      String zone,
      @Nullable Instant until,
      BranchOption branches)
      throws InterruptedException, IOException {
    this.session = session;
    var vault = new AdminApiVault(session.cluster());
    var keys = EpochKeys.of(vault, vault.identity(key, session.context()));
    var opened = SavedZoneRequest.newBuilder().setOrigin(zone);
    if (until != null) {
      opened.setUntilMillis(until.toEpochMilli());
    }
    var asked = opened.addAllBranches(branches.ids()).build();
    var epochs = session.cluster().call(admin -> admin.getSavedZoneEpochs(asked));
    for (var epoch : epochs.getEpochsList()) {
      opened.addKeys(BackupRestoreCommands.Restore.openEpochKey(keys, epoch));
    }
    request = opened.build();
  }

  /// Opens the newest backups.
  ///
  /// @param zone any of the zones that will be downloaded
  public static BackupZoneDownloader newest(
      CommandSession session, BackupKeyOption key, String zone, BranchOption branches)
      throws InterruptedException, IOException {
    return new BackupZoneDownloader(session, key, zone, null, branches);
  }

  /// Downloads a zone, and previews the creation of the deleted pools and policies that it names.
  ///
  /// @param as the zone name to use in the file
  SteeringFiles download(String as, Path file) throws InterruptedException, IOException {
    return fetch(request.toBuilder().setAs(as).build(), file);
  }

  /// Downloads a zone that was lost with its placement group, with a serial above any lost change.
  public SteeringFiles downloadLost(String zone, Path file)
      throws InterruptedException, IOException {
    return fetch(request.toBuilder().setOrigin(zone).setLost(true).build(), file);
  }

  private SteeringFiles fetch(SavedZoneRequest wanted, Path file)
      throws InterruptedException, IOException {
    ApplySteeringRequest deleted;
    try (var out = Files.newOutputStream(file)) {
      deleted = fetchStream(wanted, out);
    }
    if (deleted.getSerializedSize() == 0) {
      return SteeringFiles.NONE;
    }
    session.print("the zone uses deleted pools or steering policies, which are restored too");
    return SteeringFiles.plan(session, deleted);
  }

  private ApplySteeringRequest fetchStream(SavedZoneRequest wanted, OutputStream out)
      throws InterruptedException, IOException {
    var deleted = ApplySteeringRequest.newBuilder();
    try (var pieces =
        session.cluster().stream(admin -> admin.readSavedZone(wanted), IDLE_TIMEOUT)) {
      for (var piece = pieces.next(); piece != null; piece = pieces.next()) {
        piece.getStream().writeTo(out);
        deleted.mergeFrom(piece.getDeletedSteering());
        piece.getWarningsList().stream().filter(shownWarnings::add).forEach(session::warn);
      }
    }
    return deleted.build();
  }
}
