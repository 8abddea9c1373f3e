package io.swarmdns.zone.steer;

import io.swarmdns.zone.text.RecordTypes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A steering policy together with copies of its pools. A zone stores a plan for each steered
/// RRset, so answering needs nothing outside the zone.
///
/// @param name the name of the policy, or of the only pool
/// @param rules the rules in order; the first match applies, and the last rule matches everyone
/// @param pools the pools that the rules name, all with the same record types
public record SteeringPlan(String name, List<SteeringRule> rules, List<Pool> pools) {
  public static final int RULES_MAX = 256;

  /// The limit for the targets of all pools together. Each target needs its own signatures.
  public static final int TARGETS_MAX = 200;

  /// A target with the check that decides its health.
  public record CheckedTarget(HealthCheck check, Target target) {}

  /// @throws IllegalArgumentException if the plan is invalid or too large
  public SteeringPlan {
    rules = RuleList.of(rules);
    pools = List.copyOf(pools);
    if (rules.isEmpty() || !rules.getLast().match().equals(ClientMatch.EVERYONE)) {
      throw invalid(name, "needs a last rule that matches every client");
    }
    int targets = pools.stream().mapToInt(pool -> pool.targets().size()).sum();
    if (rules.size() > RULES_MAX || targets > TARGETS_MAX) {
      throw invalid(name, "has more than " + RULES_MAX + " rules or " + TARGETS_MAX + " targets");
    }
    checkPools(name, rules, pools);
    if (PlanCodec.encode(name, rules, pools).length > PlanCodec.BYTES_MAX) {
      throw invalid(name, "needs more than " + PlanCodec.BYTES_MAX + " bytes; list fewer networks");
    }
  }

  private static void checkPools(String name, List<SteeringRule> rules, List<Pool> pools) {
    var names = pools.stream().map(Pool::name).distinct().toList();
    if (names.size() < pools.size()) {
      throw invalid(name, "has two pools with the same name");
    }
    for (var pool : rules.stream().flatMap(rule -> rule.pools().stream()).toList()) {
      if (!names.contains(pool)) {
        throw invalid(name, "names pool " + pool + ", which does not exist");
      }
    }
    for (var pool : pools) {
      if (!pool.types().equals(pools.getFirst().types())) {
        throw invalid(
            name,
            "needs pools with the same record types, so that every client gets an answer, but "
                + describe(pools.getFirst())
                + " and "
                + describe(pool));
      }
    }
  }

  private static String describe(Pool pool) {
    return "pool " + pool.name() + " has " + pool.types().stream().map(RecordTypes::name).toList();
  }

  private static IllegalArgumentException invalid(String name, String problem) {
    return new IllegalArgumentException("steering policy " + name + " " + problem);
  }

  /// Returns the plan that sends every client to one pool.
  public static SteeringPlan of(Pool pool) {
    var rule = new SteeringRule(ClientMatch.EVERYONE, List.of(pool.name()));
    return new SteeringPlan(pool.name(), List.of(rule), List.of(pool));
  }

  /// Returns the pool that a rule of this plan names.
  public Pool pool(String poolName) {
    return pools.stream().filter(pool -> pool.name().equals(poolName)).findFirst().orElseThrow();
  }

  /// Returns the record types of the targets, in ascending order.
  public List<Integer> types() {
    return pools.getFirst().types();
  }

  /// Returns a copy with only the targets of one of the [#types]. Each address family fails over
  /// separately, so a pool's minimum applies to each family.
  public SteeringPlan only(int type) {
    return types().equals(List.of(type))
        ? this
        : new SteeringPlan(name, rules, pools.stream().map(pool -> pool.only(type)).toList());
  }

  public SteeringPlan withReach(HealthCheck.Reach reach) {
    return new SteeringPlan(name, rules, pools.stream().map(it -> it.withReach(reach)).toList());
  }

  /// Returns all targets that have a health check, by [HealthCheck#id].
  public Map<Long, CheckedTarget> checks() {
    var checks = new LinkedHashMap<Long, CheckedTarget>();
    for (var pool : pools) {
      for (var target : pool.targets()) {
        pool.checkOf(target)
            .ifPresent(it -> checks.put(it.id(), new CheckedTarget(it.check(), target)));
      }
    }
    return checks;
  }
}
