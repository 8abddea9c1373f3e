package io.swarmdns.ctl.catalog;

import io.swarmdns.ctl.command.SerialConverter;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.CatalogInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// How catalogs are shown.
final class CatalogColumns {
  static final Columns<CatalogInfo> COLUMNS =
      Columns.<CatalogInfo>none()
          .with("CATALOG", "catalog", CatalogInfo::getOrigin)
          .with("LISTS", "lists", info -> info.hasOffered() ? "zones from here" : "zones for here")
          .with("FROM", "from", info -> orNull(info.getSource().getAddressesList()))
          .with("ZONES", "zones", CatalogColumns::zones)
          .with("WAITING", "removals_waiting", CatalogColumns::waiting)
          .with("PROBLEM", "problem", CatalogColumns::problem)
          .withDetail("KEY", "key", info -> Cells.orNull(info.getSource().getKey()))
          .withDetail("ONLY BELOW", "only_below", info -> orNull(info.getOffered().getZonesList()))
          .withDetail("BY SERIAL", "serial", CatalogColumns::serial)
          .withDetail("NOT HAD", "warnings", info -> orNull(info.getStanding().getWarningsList()))
          .withDetail("NOT HAD IN ALL", "warning_count", CatalogColumns::warningCount);

  private CatalogColumns() {}

  private static @Nullable Object orNull(List<?> list) {
    return list.isEmpty() ? null : list;
  }

  private static @Nullable Object zones(CatalogInfo info) {
    return info.hasStanding() ? info.getStanding().getMembers() : null;
  }

  private static @Nullable Object waiting(CatalogInfo info) {
    int waiting = info.getStanding().getRemovalsWaiting();
    return waiting == 0 ? null : waiting;
  }

  private static @Nullable Object problem(CatalogInfo info) {
    var problem = info.getStanding().getProblem();
    return Cells.orNull(problem.isEmpty() ? info.getContact().getFailure() : problem);
  }

  private static @Nullable Object serial(CatalogInfo info) {
    return info.hasStanding() ? SerialConverter.unsigned(info.getStanding().getSerial()) : null;
  }

  private static @Nullable Object warningCount(CatalogInfo info) {
    int count = info.getStanding().getWarningCount();
    return count == 0 ? null : count;
  }
}
