package io.swarmdns.zone.steer;

import io.swarmdns.system.Internal;

/// The health check of one target, with everything that can affect its result.
///
/// @param host the address or host name to probe
/// @param zone the ID of the zone whose view resolves a host name; empty for the default view
@Internal
public record TargetCheck(HealthCheck check, String host, boolean followsRedirects, String zone) {
  /// Returns an ID that equals [HealthCheck#id] for every check that earlier releases can run.
  public long id() {
    return PlanCodec.id(this);
  }
}
