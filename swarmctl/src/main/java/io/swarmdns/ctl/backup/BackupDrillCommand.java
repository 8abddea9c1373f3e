package io.swarmdns.ctl.backup;

import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.BackupDrill;
import io.swarmdns.proto.DrillRequest;
import io.swarmdns.proto.SavedZoneRequest;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl backup drill`: decrypts the epoch keys locally, and sends them to a node for a test
/// restore.
@Command(
    name = "drill",
    description = "Runs a test restore of the backups and compares the result with the live zones.",
    footer = {
      "",
      "The contacted node restores all placement groups in a separate process that"
          + " writes nothing, and compares every record with the zones that it serves. It"
          + " restores once from all nodes and vaults together, and once from each external"
          + " vault alone. The exit code is 1 if any of these restores fails or differs.",
      "",
      "swarmctl status reports a failed drill until a drill succeeds, even if the cause is"
          + " a key that cannot decrypt the backups. A wrong passphrase is not recorded.",
      "",
      "Example:",
      "  swarmctl backup drill --key alice.key"
    })
final class BackupDrillCommand extends SwarmCommand {
  /// The timeout is long because a drill reads all backup data at the lowest priority.
  private static final long TIMEOUT_HOURS = 24;

  @Mixin private final BackupKeyOption key = new BackupKeyOption();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    return drill(session, key.read(session.context()));
  }

  static ExitCode drill(CommandSession session, BackupIdentity identity)
      throws InterruptedException, IOException {
    DrillRequest request;
    try {
      request = decryptKeys(session, identity);
    } catch (IOException e) {
      recordFailure(session, ExceptionText.of(e));
      throw e;
    } catch (CommandFailure e) {
      e.rethrowIfUnreachable();
      recordFailure(session, String.join(" ", e.lines()));
      throw e;
    }
    var drill = send(session, request);
    drill.getWarningsList().forEach(session::warn);
    DrillOutput.show(session, drill);
    return DrillOutput.isGood(drill) ? ExitCode.DONE : ExitCode.FAILED;
  }

  private static DrillRequest decryptKeys(CommandSession session, BackupIdentity identity)
      throws InterruptedException, IOException {
    var query = SavedZoneRequest.newBuilder().setDrill(true).build();
    var vault = new AdminApiVault(session.cluster());
    var keys = EpochKeys.of(vault, vault.trusting(identity));
    var epochs =
        session
            .cluster()
            .call(admin ->
                admin.withDeadlineAfter(TIMEOUT_HOURS, TimeUnit.HOURS).getSavedZoneEpochs(query));
    var request = DrillRequest.newBuilder();
    for (var epoch : epochs.getEpochsList()) {
      request.addKeys(BackupRestoreCommands.Restore.openEpochKey(keys, epoch));
    }
    for (var epoch : epochs.getVaultEpochsList()) {
      try {
        request.addKeys(BackupRestoreCommands.Restore.openEpochKey(keys, epoch));
      } catch (IOException e) {
        // Only the drill of the vault that needs this key fails.
        session.warn(
            "cannot decrypt "
                + ObjectName.ofKey(epoch)
                + ", which an external vault needs: "
                + ExceptionText.of(e));
      }
    }
    return request.build();
  }

  private static void recordFailure(CommandSession session, String cause)
      throws InterruptedException {
    try {
      var _ =
          send(
              session,
              DrillRequest.newBuilder()
                  .setFailure("swarmctl cannot decrypt the backups: " + cause)
                  .build());
    } catch (CommandFailure e) {
      session.note("the failed drill was not recorded: " + String.join(" ", e.lines()));
    }
  }

  private static BackupDrill send(CommandSession session, DrillRequest request)
      throws InterruptedException {
    return session
        .cluster()
        .call(
            admin -> admin.withDeadlineAfter(TIMEOUT_HOURS, TimeUnit.HOURS).drillBackups(request));
  }
}
