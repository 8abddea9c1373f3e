package io.swarmdns.zone.limit;

import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Connects the event loops, which report floods on relayed zones, to the background task that
/// fetches a [NameList] for each of these zones. Thread-safe; [#report] and [#names] neither
/// allocate nor lock.
public final class FloodedZones {
  /// A report is lost if another zone occupies its slot, but a flood soon repeats the report.
  private static final int REPORTS_MAX = 64;

  private final AtomicReferenceArray<@Nullable ZoneId> reports =
      new AtomicReferenceArray<>(REPORTS_MAX);
  private final Map<ZoneId, NameList> lists = new ConcurrentHashMap<>();

  /// Records that a query for the zone has found no token for relaying.
  public void report(ZoneId zone) {
    int slot = Math.floorMod(zone.hashCode(), REPORTS_MAX);
    if (reports.get(slot) == null) {
      reports.set(slot, zone);
    }
  }

  /// Returns the zones that were reported since the last call.
  public List<ZoneId> takeReports() {
    var zones = new ArrayList<ZoneId>();
    for (int slot = 0; slot < REPORTS_MAX; slot++) {
      var zone = reports.getAndSet(slot, null);
      if (zone != null) {
        zones.add(zone);
      }
    }
    return zones;
  }

  public @Nullable NameList names(ZoneId zone) {
    return lists.get(zone);
  }

  public void putNames(ZoneId zone, NameList names) {
    lists.put(zone, names);
  }

  public void removeNames(ZoneId zone) {
    lists.remove(zone);
  }
}
