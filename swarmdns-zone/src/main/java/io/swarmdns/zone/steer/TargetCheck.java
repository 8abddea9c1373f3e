package io.swarmdns.zone.steer;

/// The health check of one target, with everything that can affect its result.
///
/// @param host the address or host name to probe
/// @param zone the ID of the zone whose view resolves a host name; empty for the default view
public record TargetCheck(HealthCheck check, String host, boolean followsRedirects, String zone) {
  /// Returns an ID that equals [HealthCheck#id] for every check that earlier releases can run.
  public long id() {
    return PlanCodec.id(this);
  }
}
