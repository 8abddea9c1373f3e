package io.swarmdns.authority.restore;

import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.authority.state.DeletedZone;
import io.swarmdns.authority.state.DeletedZoneSerials;
import io.swarmdns.authority.state.DeletedZoneStore;
import io.swarmdns.authority.state.DeletedZoneStore.Tombstone;
import io.swarmdns.authority.state.SnapshotPartSink;
import io.swarmdns.authority.state.SnapshotWriter;
import io.swarmdns.proto.Setting;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The deleted zones of all restored placement groups, merged into one collection. The limits of
/// [DeletedZoneStore] apply to the merged collection. Close this object before closing the groups.
/// Not thread-safe.
public final class RestoredDeletions implements AutoCloseable {
  private final DeletedZoneStore merged = new DeletedZoneStore();
  private final Set<ZoneId> recoverable = new HashSet<>();

  /// Merges the deleted zones of the given groups.
  ///
  /// @param existing the names of the restored zones; a deleted zone with one of these names is
  ///   dropped
  /// @param nowMillis the time of the restore
  public RestoredDeletions(List<RestoredGroup> groups, Set<ZoneId> existing, long nowMillis) {
    var all = new ArrayList<Map.Entry<ZoneId, Tombstone>>();
    groups.forEach(group -> all.addAll(group.copyDeleted().entrySet()));
    all.sort(Comparator.comparingLong(zone -> zone.getValue().deletion().getTimeMillis()));
    for (var zone : all) {
      if (existing.contains(zone.getKey())) {
        zone.getValue().release();
        continue;
      }
      if (zone.getValue().content() == null) {
        recoverable.remove(zone.getKey());
      } else {
        recoverable.add(zone.getKey());
      }
      merged.add(zone.getKey(), zone.getValue());
    }
    // With a retention time, the downtime before the restore counts as one day.
    if (groups.stream().allMatch(group -> RetentionTime.of(group.settings()).isEmpty())) {
      merged.expire(nowMillis);
    }
  }

  /// Returns the deleted zones that can no longer be undeleted after the restore, because the
  /// merged collection exceeded the limits and their content was dropped.
  public List<ZoneId> dropped() {
    return recoverable.stream()
        .filter(zone -> merged.get(zone).filter(left -> left.content() != null).isEmpty())
        .sorted()
        .toList();
  }

  /// Raises the last serials, because the former cluster may have served these zones again after
  /// the restored point in time.
  List<Setting> raisedSerials(RestoreOptions.Serials serials) {
    return merged.all().entrySet().stream()
        .map(zone -> DeletedZone.of(zone.getKey(), zone.getValue()))
        .map(zone ->
            DeletedZoneSerials.setting(
                DeletedZoneSerials.FORMER_CLUSTER, zone, serials.next(zone.zone(), zone.serial())))
        .toList();
  }

  void writeTo(SnapshotPartSink out) throws IOException {
    SnapshotWriter.writeDeleted(merged.all(), out);
  }

  @Override
  public void close() {
    merged.clear();
  }
}
