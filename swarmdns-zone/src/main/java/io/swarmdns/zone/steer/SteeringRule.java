package io.swarmdns.zone.steer;

import java.util.List;

/// One rule of a steering policy.
///
/// @param pools the names of the pools for the matching clients, in order of preference
public record SteeringRule(ClientMatch match, List<String> pools) {
  /// @throws IllegalArgumentException if the rule names no pool, or names a pool twice
  public SteeringRule {
    pools = List.copyOf(pools);
    pools.forEach(Pool::requireName);
    if (pools.isEmpty() || pools.stream().distinct().count() < pools.size()) {
      throw new IllegalArgumentException(
          "rule " + match + " must name at least one pool, and each pool only once");
    }
  }
}
