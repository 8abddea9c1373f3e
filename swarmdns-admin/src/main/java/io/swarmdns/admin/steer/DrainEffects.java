package io.swarmdns.admin.steer;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.health.Verdict;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.DrainSettings;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.cluster.health.KnownPlan;
import io.swarmdns.proto.TargetDrain;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.steer.Drains;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.steer.TargetCheck;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the names at which drains and failures do not have the effect that an operator expects.
/// Confined to one thread.
final class DrainEffects {
  private final AdminContext context;
  private final Drains drains;
  private final Map<TargetCheck, Verdict> verdicts = new HashMap<>();

  /// The name of a drained pool, by the host of each of its targets.
  private final Map<String, String> drainedPools = new HashMap<>();

  DrainEffects(AdminContext context, List<TargetDrain> all) {
    this.context = context;
    drains = DrainSettings.index(all);
    for (var pool :
        all.isEmpty() ? List.<Pool>of() : SteeringSettings.pools(context.clusterSettings())) {
      if (drains.byPool().getOrDefault(pool.name(), Set.of()).contains(pool.details().zone())) {
        pool.targets().forEach(target -> drainedPools.put(target.host(), pool.name()));
      }
    }
  }

  private Stream<Target> inService(Pool pool, List<String> zones) {
    return pool.targets().stream()
        .filter(target ->
            target.weight() > 0
                && target.state() != Target.State.DOWN
                && !drains.covers(pool, target, zones));
  }

  private boolean mayBeUp(Pool pool, Target target) {
    return target.state() == Target.State.UP
        || pool.checkOf(target)
            .filter(check ->
                verdicts.computeIfAbsent(check, it -> context.steering().health().verdict(it.id()))
                    == Verdict.DOWN)
            .isEmpty();
  }

  /// Warns if a rule has no healthy target in service.
  Optional<Problem> lastResort(KnownPlan known) {
    for (var rule : known.plan().rules()) {
      var pools = rule.pools().stream().map(known.plan()::pool).toList();
      if (pools.stream()
          .noneMatch(
              pool -> inService(pool, known.zones()).anyMatch(target -> mayBeUp(pool, target)))) {
        boolean areAllDrained =
            pools.stream().allMatch(pool -> inService(pool, known.zones()).findAny().isEmpty());
        return Optional.of(
            new Problem(
                ProblemKind.NO_HEALTHY_TARGET,
                "%s answers with targets that are %s, because no healthy target is in service in %s"
                    .formatted(
                        known.label(),
                        areAllDrained ? "drained or forced down" : "down",
                        String.join(", ", rule.pools())),
                Remedy.of("End a drain, or add a standby pool")));
      }
    }
    return Optional.empty();
  }

  /// Warns if a name still has a target of a drained pool, through another pool or a LUA record.
  Optional<Problem> bypass(KnownPlan known) {
    return known.plan().pools().stream()
        .flatMap(pool -> bypass(pool, known.zones(), _ -> true).stream())
        .findFirst()
        .map(problem -> problem.withMessage(known.label() + ": " + problem.message()));
  }

  Optional<Problem> bypass(Pool pool, List<String> zones, Predicate<String> isWanted) {
    var hosts =
        inService(pool, zones)
            .map(Target::host)
            .filter(drainedPools::containsKey)
            .filter(isWanted)
            .toList();
    return hosts.stream()
        .findFirst()
        .map(first ->
            new Problem(
                ProblemKind.DRAIN_BYPASSED,
                "pool %s serves %s, although pool %s is drained"
                    .formatted(pool.name(), String.join(" ", hosts), drainedPools.get(first)),
                Remedy.of(
                    "To take these servers out of every pool and LUA record, run: ",
                    ShellCommand.of("swarmctl pool drain")
                        .withAll(hosts)
                        .with("--reason", "TEXT"))));
  }
}
