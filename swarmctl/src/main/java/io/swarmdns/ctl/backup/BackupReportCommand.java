package io.swarmdns.ctl.backup;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Listing;
import io.swarmdns.proto.BackupHistory;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.proto.DamagedBackup;
import io.swarmdns.proto.FormerRecipient;
import io.swarmdns.proto.KeptBackup;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;

/// `swarmctl backup report`.
@Command(
    name = "report",
    description = {
      "Shows all backups that there are: when they were made, who has them, who can open them.",
      "And all drills, with what came of them."
    },
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "For whoever has to account for it. Copies are looked for on all nodes and in all vaults that",
      "answer now; those that are named have it there.",
      "",
      "Examples:",
      "  swarmctl backup report",
      "  swarmctl backup report -o json > backups-2026-01.json"
    })
final class BackupReportCommand extends SwarmCommand {
  /// All vaults are asked for all that they have.
  private static final long TIMEOUT_MINUTES = 10;

  private static final Columns<KeptBackup> BACKUPS =
      Columns.<KeptBackup>none()
          .with("SAVED", "saved", backup -> Cells.time(backup.getTimeMillis()))
          .with("OF", "of", BackupReportCommand::subject)
          .with("BYTES", "bytes", KeptBackup::getBytes)
          .with("ON", "nodes", backup -> List.copyOf(backup.getHoldersList()))
          .with("OPENED BY", "recipients", backup -> List.copyOf(backup.getRecipientsList()));

  private static final Columns<FormerRecipient> FORMER =
      Columns.<FormerRecipient>none()
          .with("FORMER RECIPIENT", "name", FormerRecipient::getName)
          .with("OPENS BACKUPS UNTIL", "until", former -> Cells.time(former.getUntilMillis()));

  private static final Columns<DamagedBackup> DAMAGED =
      Columns.<DamagedBackup>none()
          .with("DAMAGED BACKUP", "name", DamagedBackup::getName)
          .with("ON", "nodes", backup -> List.copyOf(backup.getHoldersList()))
          .with("WHY", "why", DamagedBackup::getFailure);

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
      fields(json, "backups", BACKUPS, history.getBackupsList());
      fields(json, "damaged", DAMAGED, history.getDamagedList());
      fields(json, "drills", BackupDrillCommand.COLUMNS, history.getDrillsList());
      fields(json, "formerRecipients", FORMER, history.getFormerRecipientsList());
      json.endObject().end();
      return ExitCode.DONE;
    }
    list(session, BACKUPS, history.getBackupsList(), "no backups");
    if (history.getDamagedCount() > 0) {
      session.print("");
      list(session, DAMAGED, history.getDamagedList(), "");
    }
    session.print("");
    list(session, BackupDrillCommand.COLUMNS, history.getDrillsList(), "no drills");
    if (history.getFormerRecipientsCount() > 0) {
      session.print("");
      list(session, FORMER, history.getFormerRecipientsList(), "");
    }
    return ExitCode.DONE;
  }

  private static <T> void fields(JsonOutput json, String key, Columns<T> columns, List<T> rows) {
    json.array(key);
    for (var row : rows) {
      json.object();
      columns.fields(json, row);
      json.endObject();
    }
    json.endArray();
  }

  private static <T> void list(
      CommandSession session, Columns<T> columns, List<T> rows, String emptyText) {
    Listing<T> listing = session.listing(columns, "", emptyText);
    rows.forEach(listing::add);
    listing.end();
  }
}
