package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.zone.name.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Tracks the servers in the ALSO-NOTIFY metadata of all zones. The index is updated one zone at a
/// time, because every zone can have metadata. Not thread-safe.
final class AlsoNotifyIndex {
  private final Map<ZoneId, List<SecondaryServer>> byZone = new HashMap<>();
  private final Map<ServerAddress, Integer> zoneCounts = new HashMap<>();

  /// Reads the metadata of a zone, and returns whether the zone's servers have changed.
  boolean update(Settings settings, ZoneId zone) {
    var servers = NotifySet.alsoNotify(settings, zone);
    var before = byZone.getOrDefault(zone, List.of());
    before.forEach(server ->
        zoneCounts.computeIfPresent(server.address(), (_, count) -> count == 1 ? null : count - 1));
    servers.forEach(server -> zoneCounts.merge(server.address(), 1, Integer::sum));
    byZone.compute(zone, (_, _) -> servers.isEmpty() ? null : servers);
    return !servers.equals(before);
  }

  Set<ServerAddress> addresses() {
    return Set.copyOf(zoneCounts.keySet());
  }
}
