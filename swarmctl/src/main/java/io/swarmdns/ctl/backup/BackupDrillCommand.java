package io.swarmdns.ctl.backup;

import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.BackupDrill;
import io.swarmdns.proto.DrillRequest;
import io.swarmdns.proto.SavedZoneRequest;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl backup drill`.
@Command(
    name = "drill",
    description = "Tries whether the backups can be restored, and compares what comes out.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "The asked node restores all groups in a process beside itself, which writes nothing: from its",
      "disk, from those of other nodes and from further vaults. It compares every record with the",
      "zones that it answers for. Ends with 1 when something is missing or different. swarmctl",
      "backup list shows the last one.",
      "",
      "Example:",
      "  swarmctl backup drill --key alice.key"
    })
final class BackupDrillCommand extends SwarmCommand {
  /// It reads everything, at the lowest priority.
  private static final long TIMEOUT_HOURS = 24;

  static final Columns<BackupDrill> COLUMNS =
      Columns.<BackupDrill>none()
          .with("TIME", "time", drill -> Cells.time(drill.getTimeMillis()))
          .with("NODE", "node", BackupDrill::getNode)
          .with("GROUPS", "groups", BackupDrill::getGroups)
          .with("ZONES", "zones", BackupDrill::getZones)
          .with("EDITS UNTIL", "editsUntil", drill -> Cells.time(drill.getUntilMillis()))
          .with("OUTCOME", "outcome", BackupDrillCommand::outcome);

  @Mixin private final BackupKeyOption key = new BackupKeyOption();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    var vault = new AdminApiVault(session.cluster());
    var keys = EpochKeys.of(vault, vault.identity(key, session.context()));
    var newest = SavedZoneRequest.getDefaultInstance();
    var request = DrillRequest.newBuilder();
    for (var epoch :
        session.cluster().call(admin -> admin.getSavedZoneEpochs(newest)).getEpochsList()) {
      request.addKeys(BackupRestoreCommand.openEpochKey(keys, epoch));
    }
    var drill =
        session
            .cluster()
            .call(admin ->
                admin
                    .withDeadlineAfter(TIMEOUT_HOURS, TimeUnit.HOURS)
                    .drillBackups(request.build()));
    session.show(COLUMNS, drill);
    return succeeded(drill) ? ExitCode.DONE : ExitCode.FAILED;
  }

  private static boolean succeeded(BackupDrill drill) {
    return drill.getFailure().isEmpty() && drill.getDifferingCount() == 0;
  }

  /// In a sentence.
  static String outcome(BackupDrill drill) {
    if (!drill.getFailure().isEmpty()) {
      return "failed: " + drill.getFailure();
    }
    return succeeded(drill)
        ? "good"
        : "another state came back of the groups " + drill.getDifferingList();
  }
}
