package io.swarmdns.admin.node;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.backup.ForkWarning;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.proto.BackupDrill;
import io.swarmdns.proto.SettingKey.Kind;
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

  static List<Problem> of(Settings settings, boolean isStandalone, Instant now) {
    var warnings = new ArrayList<Problem>();
    if (!isStandalone && settings.all(Kind.BACKUP_RECIPIENT).isEmpty()) {
      warnings.add(
          new Problem(
              ProblemKind.NO_BACKUPS,
              "backups are not set up",
              Remedy.of("Run swarmctl backup setup NAME")));
    }
    settings
        .backups()
        .savedGroups()
        .forEach(
            (group, saved) -> ForkWarning.of(group, saved.getFork(), now).ifPresent(warnings::add));
    for (var unsaved : settings.backups().unsaved()) {
      warnings.add(
          new Problem(
                  ProblemKind.BACKUP_FAILED,
                  unsaved.getWhat() + " is not backed up (" + unsaved.getWhy() + ")",
                  Remedy.of("Fix the cause, then run swarmctl backup now"))
              .reportedBy(unsaved.getNode())
              .since(unsaved.getSinceMillis()));
    }
    settings
        .backups()
        .backupOverdue(now)
        .filter(late -> late.compareTo(BACKUP_OVERDUE_MIN) > 0)
        .ifPresent(late ->
            warnings.add(
                new Problem(
                    ProblemKind.BACKUP_OVERDUE,
                    "a backup is " + late.toMinutes() + " minutes overdue",
                    Remedy.of(
                        "Find the placement group and the reason with swarmctl backup list"))));
    settings
        .get(Kind.BACKUP_DRILL, Settings.SINGLETON)
        .flatMap(last -> ofDrill(last.getBackupDrill()))
        .ifPresent(warnings::add);
    if (isSignerUntested(settings)) {
      warnings.add(
          new Problem(
              ProblemKind.BACKUP_SIGNER_UNTESTED,
              "the nodes have signed backups with different keys, so a backup key may reject new backups",
              Remedy.of(
                  "Run swarmctl backup drill --key FILE with each backup key, and see swarmctl issuer repair --help if one fails")));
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
  static Optional<Problem> ofDrill(BackupDrill drill) {
    if (drill.getFailure().isEmpty() && drill.getDifferingCount() == 0) {
      return Optional.empty();
    }
    var difference = "the restored data differs for placement groups " + drill.getDifferingList();
    var cause = drill.getFailure().lines().findFirst().orElse(difference);
    return Optional.of(
        new Problem(
                ProblemKind.DRILL_FAILED,
                "the last restore drill failed (" + cause + ")",
                Remedy.of("Fix the cause, then run swarmctl backup drill --key FILE again"))
            .reportedBy(drill.getNode())
            .since(drill.getTimeMillis()));
  }
}
