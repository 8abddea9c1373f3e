package io.swarmdns.admin.node;

import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.backup.ForkWarning;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.proto.BackupDrill;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.StatusWarning;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Builds the warnings about missing, failed and overdue backups.
final class BackupWarnings {
  /// Allows time for a running backup to finish before it is reported as overdue.
  private static final Duration BACKUP_OVERDUE_MIN = Duration.ofMinutes(10);

  private BackupWarnings() {}

  static List<StatusWarning> of(Settings settings, boolean isStandalone, Instant now) {
    var warnings = new ArrayList<StatusWarning>();
    if (!isStandalone && settings.all(Kind.BACKUP_RECIPIENT).isEmpty()) {
      warnings.add(
          ProblemKind.NO_BACKUPS.warning("backups are not set up; run swarmctl backup setup NAME"));
    }
    settings
        .backups()
        .savedGroups()
        .forEach((group, saved) ->
            ForkWarning.of(group, saved.getFork(), now)
                .ifPresent(
                    text -> warnings.add(ProblemKind.BACKUP_FORK.warning("group " + group, text))));
    for (var unsaved : settings.backups().unsaved()) {
      warnings.add(
          StatusWarnings.ofNode(
              ProblemKind.BACKUP_FAILED,
              unsaved.getNode(),
              unsaved.getSinceMillis(),
              unsaved.getWhat()
                  + " is not backed up ("
                  + unsaved.getWhy()
                  + "). Fix the cause, then run swarmctl backup now"));
    }
    settings
        .backups()
        .backupOverdue(now)
        .filter(late -> late.compareTo(BACKUP_OVERDUE_MIN) > 0)
        .ifPresent(late ->
            warnings.add(
                ProblemKind.BACKUP_OVERDUE.warning(
                    "a backup is "
                        + late.toMinutes()
                        + " minutes overdue; swarmctl backup list shows the placement group and the reason")));
    settings
        .get(Kind.BACKUP_DRILL, Settings.SINGLETON)
        .flatMap(last -> ofDrill(last.getBackupDrill()))
        .ifPresent(warnings::add);
    if (isSignerUntested(settings)) {
      warnings.add(
          ProblemKind.BACKUP_SIGNER_UNTESTED.warning(
              "the nodes have signed backups with different keys, so a backup key may reject new backups; run swarmctl backup drill with each backup key, and see swarmctl issuer repair --help if one fails"));
    }
    return warnings;
  }

  private static boolean isSignerUntested(Settings settings) {
    var signers = BackupSigners.published(settings);
    return signers.size() > 1
        && settings
            .get(Kind.BACKUP_DRILL, Settings.SINGLETON)
            .filter(last -> last.getBackupDrill().getSigner().equals(signers.getFirst()))
            .isEmpty();
  }

  /// Warns if the drill failed, or restored data that differs from the live zones.
  static Optional<StatusWarning> ofDrill(BackupDrill drill) {
    if (drill.getFailure().isEmpty() && drill.getDifferingCount() == 0) {
      return Optional.empty();
    }
    var difference = "the restored data differs for placement groups " + drill.getDifferingList();
    return Optional.of(
        StatusWarnings.ofNode(
            ProblemKind.DRILL_FAILED,
            drill.getNode(),
            drill.getTimeMillis(),
            "the last restore drill failed ("
                + drill.getFailure().lines().findFirst().orElse(difference)
                + "). Fix the cause, then run swarmctl backup drill again"));
  }
}
