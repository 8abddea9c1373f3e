package io.swarmdns.ctl.backup;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.BackupHistory;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.proto.DamagedBackup;
import io.swarmdns.proto.FormerRecipient;
import io.swarmdns.proto.KeptBackup;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;

@Command(
    name = "report",
    description = {
      "Lists all backups with their times, locations and recipients.",
      "Also lists damaged backups, the results of all" + " restore drills, and former recipients."
    },
    footer = {
      "",
      "The report is intended for audits. It searches all nodes and vaults that are"
          + " currently reachable; STORED ON lists those that have a copy.",
      "",
      "Examples:",
      "  swarmctl backup report",
      "  swarmctl backup report -o json > backups-2026-01.json"
    })
final class BackupReportCommand extends SwarmCommand {
  /// The timeout is long because the node lists the entire content of every vault.
  private static final long TIMEOUT_MINUTES = 10;

  private static final Columns<KeptBackup> BACKUPS =
      Columns.<KeptBackup>none()
          .with("SAVED", "saved", backup -> Cells.time(backup.getTimeMillis()))
          .with("CONTENT", "of", BackupReportCommand::subject)
          .with("BYTES", "bytes", KeptBackup::getBytes)
          .with("STORED ON", "nodes", backup -> List.copyOf(backup.getHoldersList()))
          .with("RECIPIENTS", "recipients", backup -> List.copyOf(backup.getRecipientsList()));

  private static final Columns<FormerRecipient> FORMER =
      Columns.<FormerRecipient>none()
          .with("FORMER RECIPIENT", "name", FormerRecipient::getName)
          .with("NEWEST READABLE BACKUP", "until", former -> Cells.time(former.getUntilMillis()));

  private static final Columns<DamagedBackup> DAMAGED =
      Columns.<DamagedBackup>none()
          .with("DAMAGED BACKUP", "name", DamagedBackup::getName)
          .with("STORED ON", "nodes", backup -> List.copyOf(backup.getHoldersList()))
          .with("ERROR", "why", DamagedBackup::getFailure);

  private static String subject(KeptBackup backup) {
    return backup.getNode().isEmpty()
        ? "group " + backup.getGroup()
        : "files of " + backup.getNode();
  }

  static BackupHistory fetchHistory(CommandSession session) throws InterruptedException {
    return session
        .cluster()
        .call(admin ->
            admin
                .withDeadlineAfter(TIMEOUT_MINUTES, TimeUnit.MINUTES)
                .getBackupHistory(BackupsRequest.getDefaultInstance()));
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var history = fetchHistory(session);
    if (session.isJson()) {
      var json = session.json().object();
      BACKUPS.array(json, "backups", history.getBackupsList());
      DAMAGED.array(json, "damaged", history.getDamagedList());
      json.array("drills");
      for (var drill : history.getDrillsList()) {
        DrillOutput.fields(json.object(), drill);
        json.endObject();
      }
      json.endArray();
      FORMER.array(json, "formerRecipients", history.getFormerRecipientsList());
      json.endObject().end();
      return ExitCode.DONE;
    }
    session.list(BACKUPS, "", "no backups", history.getBackupsList());
    if (history.getDamagedCount() > 0) {
      session.print("");
      session.list(DAMAGED, "", "", history.getDamagedList());
    }
    session.print("");
    session.list(DrillOutput.COLUMNS, "", "no drills", history.getDrillsList());
    if (history.getFormerRecipientsCount() > 0) {
      session.print("");
      session.list(FORMER, "", "", history.getFormerRecipientsList());
    }
    return ExitCode.DONE;
  }
}
