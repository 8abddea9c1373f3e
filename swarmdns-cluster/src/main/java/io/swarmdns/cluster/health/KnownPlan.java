package io.swarmdns.cluster.health;

import io.swarmdns.authority.settings.SourcePlans;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.SteeringPlan;
import java.util.List;

/// A plan that a zone on this node uses.
///
/// @param owner the first name in the zone that uses the plan
public record KnownPlan(ZoneId zone, boolean isOverlay, DomainName owner, SteeringPlan plan) {
  /// Returns the zones whose drains apply.
  public List<String> zones() {
    return List.of(zone.toString(), (isOverlay ? ZoneId.of(zone.origin()) : zone).toString());
  }

  public String label() {
    return SourcePlans.describe(zone, owner);
  }
}
