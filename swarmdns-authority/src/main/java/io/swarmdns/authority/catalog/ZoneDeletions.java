package io.swarmdns.authority.catalog;

import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.state.ZoneFileInventory.Status;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Distinguishes deleted zones from zones that are absent for another reason, such as an invalid
/// zone file or an incomplete restore. Catalog consumers delete their copy of a removed member (RFC
/// 9432 §5.3), which might be the last one, so a zone counts as deleted only if there is evidence.
/// Thread-safe.
final class ZoneDeletions {
  /// How long a removal is remembered, in case this node becomes the leader of a catalog's group.
  private static final Duration RETENTION = Duration.ofDays(1);

  private final JobContext context;

  /// The times at which this node saw existing zones disappear from a placement group.
  private final Map<ZoneId, Long> removedMillis = new ConcurrentHashMap<>();

  ZoneDeletions(JobContext context) {
    this.context = context;
  }

  void onRemoved(ZoneId zone) {
    removedMillis.put(zone, context.scheduler().nowMillis());
  }

  void expire() {
    long oldestMillis = context.scheduler().nowMillis() - RETENTION.toMillis();
    removedMillis.values().removeIf(millis -> millis < oldestMillis);
  }

  /// Returns whether a zone that does not exist is known to have been deleted.
  ///
  /// @param listedMillis the time of the catalog's last change. An earlier deletion belongs to an
  ///   earlier lifetime of the zone, because the catalog still listed the zone afterwards.
  boolean isDeleted(ZoneId zone, long listedMillis) {
    var files = context.rootGroup().state().zoneFileInventory();
    if (files.rejected().contains(zone)) {
      return false;
    }
    return files.status() == Status.COMPLETE
        || removedMillis.containsKey(zone)
        || hasTombstone(zone, listedMillis);
  }

  /// Finds the deletions that occurred before this node was started.
  private boolean hasTombstone(ZoneId zone, long sinceMillis) {
    return context
        .events()
        .heldGroups()
        .flatMap(group -> group.state().deletedZone(zone).stream())
        .anyMatch(deleted -> deleted.deletion().getTimeMillis() >= sinceMillis);
  }
}
