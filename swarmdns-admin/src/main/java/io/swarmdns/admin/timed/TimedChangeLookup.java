package io.swarmdns.admin.timed;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.timed.TimedChangeReport;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.authority.timed.TimedObstacles;
import io.swarmdns.proto.ListTimedChangesRequest;
import io.swarmdns.proto.TimedChangeInfo;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.List;

/// Reads timed changes from this node or from another holder. Blocks.
public record TimedChangeLookup(AdminContext context) {

  /// Rejects an operation that would make a zone read-only, because its timed changes could then
  /// neither run nor be cancelled.
  public void requireNone(ZoneId zone) {
    var cluster = context.clusterSettings();
    var number = context.locator().groupOf(zone);
    if (number.isEmpty()
        || cluster.featureLevel() < FeatureLevel.TIMED_CHANGES
        || cluster.primarySource(zone).isPresent()) {
      return;
    }
    var request = ListTimedChangesRequest.newBuilder().setOrigin(zone.toString()).build();
    var changes =
        context
            .groups()
            .apply(number.getAsInt())
            .map(group -> inZone(group, zone))
            .orElseGet(() -> atHolder(number.getAsInt(), request));
    if (!changes.isEmpty()) {
      throw Arguments.failedPrecondition(
          "zone %s has timed changes, which could no longer run; confirm or cancel them first, see swarmctl change list %1$s"
              .formatted(zone));
    }
  }

  List<TimedChangeInfo> atHolder(int group, ListTimedChangesRequest request) {
    return context
        .remoteGroups()
        .call(
            group,
            admin -> {
              var changes = new ArrayList<TimedChangeInfo>();
              admin
                  .listTimedChanges(request)
                  .forEachRemaining(it -> changes.addAll(it.getChangesList()));
              return changes;
            });
  }

  List<TimedChangeInfo> inZone(GroupContext group, ZoneId id) {
    var changes = new ArrayList<TimedChangeInfo>();
    try (var zone = group.store().lease(id).orElse(null)) {
      if (zone != null) {
        var obstacles =
            new TimedObstacles(context.clusterSettings(), zone.get(), group.store().hasher());
        for (var change : TimedNotes.changes(zone.get().notes())) {
          var info = new TimedChangeReport(id, change).info();
          if (!change.isStopped()) {
            obstacles.expected(change).ifPresent(info::setProblem);
          }
          changes.add(info.build());
        }
      }
    }
    return changes;
  }
}
