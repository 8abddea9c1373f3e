package io.swarmdns.authority.catalog;

import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.state.ChangeSources;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;

/// Decides which zone names a followed catalog can use for new members.
record MemberNames(JobContext context, ZoneId catalog) {
  /// Whether the name belongs to a primary zone, including one with a zone file that is invalid.
  boolean isTaken(ZoneId zone) {
    return context.cluster().zoneFileNode(zone.toString()).isPresent()
        || context.rootGroup().state().zoneFileInventory().rejected().contains(zone)
        || (context.locator().groupOf(zone).isPresent() && !isUndeletedMember(zone));
  }

  /// Whether nothing is left of the zone that had this name. The DNSSEC keys of a deleted zone are
  /// detached shortly after the deletion, and a new member must not inherit them.
  boolean isFree(ZoneId zone) {
    var cluster = context.cluster();
    return cluster.primarySource(zone).isEmpty()
        && cluster.zoneKeys(zone).isEmpty()
        && !isTaken(zone);
  }

  /// Whether this catalog deleted the zone, and the zone was undeleted and has not been edited
  /// since. A transfer then overwrites no local data. Returns false if this node does not hold the
  /// zone's history.
  boolean isUndeletedMember(ZoneId zone) {
    var history =
        context.heldGroup(zone).flatMap(group -> group.state().history(zone)).orElse(List.of());
    var last =
        history.stream().filter(step -> ChangeSources.of(step) != Source.SIGNER).limit(2).toList();
    return last.size() == 2
        && isUndelete(last.getFirst())
        && last.getLast().getDeleted()
        && ChangeSources.of(last.getLast()) == Source.CATALOG
        && last.getLast().getAuthor().equals("catalog " + catalog);
  }

  /// A creation has a previous state if it restores exactly the deleted content, for example from a
  /// backup.
  private static boolean isUndelete(HistoryRecord creation) {
    return creation.hasBefore() || ChangeSources.of(creation) == Source.UNDELETE;
  }
}
