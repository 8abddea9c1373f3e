package io.swarmdns.cluster.health;

import io.swarmdns.authority.settings.SourcePlans;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.SteeringPlan;

/// A plan that a zone on this node uses.
///
/// @param owner the first name in the zone that uses the plan
public record KnownPlan(ZoneId zone, DomainName owner, SteeringPlan plan) {
  public String label() {
    return SourcePlans.describe(zone, owner);
  }
}
