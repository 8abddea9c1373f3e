package io.swarmdns.authority.catalog;

import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.proto.CatalogStanding;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.StatusWarning;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;

/// Warnings about followed catalogs, shared by the log and the status output.
public final class CatalogWarnings {
  private CatalogWarnings() {}

  /// Returns a warning for each followed catalog that cannot be applied or has unconfirmed
  /// deletions.
  public static List<StatusWarning> problems(Settings cluster) {
    return cluster.all(Kind.CATALOG_STANDING).stream()
        .flatMap(setting ->
            problem(setting.getKey().getName(), setting.getCatalogStanding()).stream()
                .map(text ->
                    ProblemKind.CATALOG.warning(ZoneId.parse(setting.getKey().getName()), text)))
        .toList();
  }

  private static Optional<String> problem(String catalog, CatalogStanding status) {
    if (!status.getProblem().isEmpty()) {
      return Optional.of(
          "catalog "
              + catalog
              + " cannot be applied, so its member zones are left unchanged: "
              + status.getProblem());
    }
    if (status.getRemovalsWaiting() > 0) {
      return Optional.of(removalsWaiting(catalog, status));
    }
    return status.getWarningsList().stream()
        .findFirst()
        .map(first ->
            "catalog %s is not fully applied: %s; see swarmctl catalog show %s"
                .formatted(catalog, first, catalog));
  }

  /// Returns the warning that deletions of member zones await confirmation, including the command
  /// that confirms them.
  public static String removalsWaiting(String catalog, CatalogStanding status) {
    return "catalog "
        + catalog
        + " has removed or relabelled "
        + status.getRemovalsWaiting()
        + " of its "
        + status.getMembers()
        + " member zones. These zones are kept until you confirm"
        + " their deletion with: swarmctl catalog confirm "
        + catalog
        + (status.getRemovalsWaiting() > GroupState.UNDELETABLE_ZONES_MAX
            ? ". Afterwards, swarmctl zone undelete can restore only the last "
                + GroupState.UNDELETABLE_ZONES_MAX
                + " zones"
            : "");
  }
}
