package io.swarmdns.zone.steer;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// The pools and hosts that operators have taken out of service. Each map holds the scopes of a
/// drain: zone IDs, or the empty string for the cluster. Immutable.
///
/// A zone's drain applies to the zone's names and to its own pools. The cluster's drain of a host
/// applies everywhere, but its drain of a pool spares the zones' pools of the same name.
public record Drains(Map<String, Set<String>> byPool, Map<String, Set<String>> byHost) {
  public boolean isEmpty() {
    return byPool.isEmpty() && byHost.isEmpty();
  }

  /// Does not allocate.
  ///
  /// @param zones the ID of the steered name's zone, followed by that of its base zone, if any
  public boolean covers(Pool pool, Target target, List<String> zones) {
    var ofHost = byHost.getOrDefault(target.host(), Set.of());
    return ofHost.contains("")
        || applies(ofHost, pool, zones)
        || applies(byPool.getOrDefault(pool.name(), Set.of()), pool, zones);
  }

  private static boolean applies(Set<String> scopes, Pool pool, List<String> zones) {
    return !scopes.isEmpty()
        && (scopes.contains(pool.details().zone())
            || (!zones.isEmpty()
                && (scopes.contains(zones.getFirst()) || scopes.contains(zones.getLast()))));
  }
}
