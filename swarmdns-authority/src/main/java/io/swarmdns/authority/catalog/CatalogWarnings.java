package io.swarmdns.authority.catalog;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.proto.CatalogStanding;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;

/// Warnings about followed catalogs, shared by the log and the status output.
public final class CatalogWarnings {
  private CatalogWarnings() {}

  /// Returns a warning for each followed catalog that cannot be applied or has unconfirmed
  /// deletions.
  public static List<Problem> problems(Settings cluster) {
    return cluster.all(Kind.CATALOG_STANDING).stream()
        .flatMap(setting ->
            problem(setting.getKey().getName(), setting.getCatalogStanding()).stream()
                .map(problem -> problem.inZone(ZoneId.parse(setting.getKey().getName()))))
        .toList();
  }

  private static Optional<Problem> problem(String catalog, CatalogStanding status) {
    if (!status.getProblem().isEmpty()) {
      return Optional.of(
          new Problem(
              ProblemKind.CATALOG,
              "catalog %s cannot be applied, so its member zones are left unchanged: %s"
                  .formatted(catalog, status.getProblem())));
    }
    if (status.getRemovalsWaiting() > 0) {
      return Optional.of(removalsWaiting(catalog, status));
    }
    return status.getWarningsList().stream()
        .findFirst()
        .map(first ->
            new Problem(
                ProblemKind.CATALOG,
                "catalog %s is not fully applied: %s".formatted(catalog, first),
                Remedy.of("See ", ShellCommand.of("swarmctl catalog show", catalog))));
  }

  /// Returns the warning that deletions of member zones await confirmation, including the command
  /// that confirms them.
  public static Problem removalsWaiting(String catalog, CatalogStanding status) {
    var remedy =
        Remedy.of(
            "These zones are kept until you confirm their deletion with: ",
            ShellCommand.of("swarmctl catalog confirm", catalog));
    if (status.getRemovalsWaiting() > GroupState.UNDELETABLE_ZONES_MAX) {
      remedy =
          remedy.append(
              ". Afterwards, swarmctl zone undelete can restore only the last ",
              GroupState.UNDELETABLE_ZONES_MAX,
              " zones");
    }
    return new Problem(
        ProblemKind.CATALOG,
        "catalog %s has removed or relabelled %s of its %s member zones"
            .formatted(catalog, status.getRemovalsWaiting(), status.getMembers()),
        remedy);
  }
}
