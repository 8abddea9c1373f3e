package io.swarmdns.zone.steer;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The properties of a [Pool] that are stored from feature level 11 on.
///
/// @param zone the ID of the zone that owns the pool; empty for the cluster
/// @param checkedHosts by target, the host that the health check probes instead of the target
/// @param addresses by host name, the addresses of one family that an ALIAS serves instead of a
///   CNAME record; empty, or complete
public record PoolDetails(
    String zone,
    Set<Option> options,
    Map<String, String> checkedHosts,
    Map<String, List<String>> addresses) {
  public static final PoolDetails NONE = new PoolDetails("", Set.of(), Map.of(), Map.of());

  /// Stored by position.
  public enum Option {
    RENDEZVOUS_HASHING,
    FOLLOW_REDIRECTS
  }

  public PoolDetails {
    options = Set.copyOf(options);
    checkedHosts = Map.copyOf(checkedHosts);
    addresses = Map.copyOf(addresses);
  }

  public PoolDetails with(Option option) {
    var all = new HashSet<>(options);
    all.add(option);
    return new PoolDetails(zone, all, checkedHosts, addresses);
  }

  public PoolDetails withAddresses(Map<String, List<String>> byHost) {
    return new PoolDetails(zone, options, checkedHosts, byHost);
  }
}
