package io.swarmdns.zone.select;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.steer.Target;
import java.util.List;

/// Explains how a [Selector] answers one client.
///
/// @param owner the owner of the steered RRset, which may be a wildcard
/// @param type A, AAAA or CNAME
/// @param ruleIndex the index of the matching rule in the plan
/// @param scopePrefixLength the ECS scope, in bits of the client's address family
/// @param pools all pools of the matching rule, in order of preference
public record Explanation(
    DomainName owner,
    int type,
    SteeringPlan plan,
    int ruleIndex,
    int scopePrefixLength,
    List<PoolResult> pools) {

  /// @param chosen whether this pool answers
  public record PoolResult(Pool pool, boolean chosen, String reason, List<TargetResult> targets) {}

  /// @param healthy whether the target is up and has a weight above 0
  /// @param share the fraction of this client's answers that contain the target, from 0 to 1
  public record TargetResult(Target target, boolean healthy, double share, String reason) {}
}
