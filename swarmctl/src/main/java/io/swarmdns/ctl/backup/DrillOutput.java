package io.swarmdns.ctl.backup;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.proto.BackupDrill;
import io.swarmdns.proto.VaultDrill;

/// Formats the results of restore drills.
final class DrillOutput {
  static final Columns<BackupDrill> COLUMNS =
      Columns.<BackupDrill>none()
          .with("TIME", "time", drill -> Cells.time(drill.getTimeMillis()))
          .with("NODE", "node", BackupDrill::getNode)
          .with("GROUPS", "groups", BackupDrill::getGroups)
          .with("ZONES", "zones", BackupDrill::getZones)
          .with("RESTORED UP TO", "editsUntil", drill -> Cells.time(drill.getUntilMillis()))
          .withTableOnly(
              "RESTORED ALONE FROM",
              drill ->
                  drill.getVaultsList().stream()
                      .filter(vault -> vault.getFailure().isEmpty())
                      .map(VaultDrill::getVault)
                      .toList())
          .with("OUTCOME", "outcome", DrillOutput::outcome);

  private static final Columns<VaultDrill> VAULTS =
      Columns.<VaultDrill>none()
          .with("VAULT", "vault", VaultDrill::getVault)
          .with("ZONES", "zones", VaultDrill::getZones)
          .with("RESTORED UP TO", "editsUntil", vault -> Cells.time(vault.getUntilMillis()))
          .with(
              "OUTCOME",
              "outcome",
              vault -> vault.getFailure().isEmpty() ? "good" : "failed: " + vault.getFailure());

  private DrillOutput() {}

  static void show(CommandSession session, BackupDrill drill) {
    if (session.isJson()) {
      session.printJson(json -> fields(json, drill));
      return;
    }
    session.show(COLUMNS, drill);
    if (drill.getVaultsCount() > 0) {
      session.print("");
      VAULTS.printTable(session.terminal(), drill.getVaultsList());
    }
  }

  /// Writes a drill into a JSON object that the caller has opened.
  static void fields(JsonOutput json, BackupDrill drill) {
    COLUMNS.fields(json, drill);
    VAULTS.array(json, "vaults", drill.getVaultsList());
  }

  static boolean isGood(BackupDrill drill) {
    return drill.getFailure().isEmpty() && drill.getDifferingCount() == 0;
  }

  /// Summarizes the result of a drill.
  static String outcome(BackupDrill drill) {
    if (!drill.getFailure().isEmpty()) {
      // Version 0.1.0 stored a stack trace after the first line.
      return "failed: " + drill.getFailure().lines().findFirst().orElseThrow();
    }
    return isGood(drill)
        ? "good"
        : "the restored data differs for placement groups " + drill.getDifferingList();
  }
}
