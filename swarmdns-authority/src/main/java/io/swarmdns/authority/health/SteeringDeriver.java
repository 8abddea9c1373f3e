package io.swarmdns.authority.health;

import io.swarmdns.authority.settings.DrainSettings;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.zone.steer.CommittedHealth;
import io.swarmdns.zone.steer.CommittedHealth.State;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.steer.TargetCheck;
import io.swarmdns.zone.store.Derivation;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.SteeredRRset;
import java.util.HashSet;
import java.util.List;
import java.util.function.LongFunction;

/// Captures the leader's verdicts and the drains in the derived data of a zone's steered names.
///
/// @param zones see `ZoneVersion.steeringScopes`
public record SteeringDeriver(
    LongFunction<Verdict> verdicts, Settings cluster, List<String> zones) {

  /// @param stored the name's RRsets, which the plans replace
  public Derivation derive(
      SourceRecord source, int ttlSeconds, List<SteeredRRset> stored, List<SteeringPlan> plans) {
    var healthy = Verdict.healthy(verdicts, stored, plans);
    var rrsets =
        plans.stream()
            .flatMap(plan ->
                plan.types().stream()
                    .map(type ->
                        withMarks(SteeredRRset.of(type, ttlSeconds, plan, healthy), stored)));
    return Derivation.shared(source, rrsets.toList());
  }

  private SteeredRRset withMarks(SteeredRRset rrset, List<SteeredRRset> stored) {
    var ids = new HashSet<>(rrset.healthy());
    for (var pool : rrset.plan().pools()) {
      for (var target : pool.targets()) {
        if (DrainSettings.of(cluster).covers(pool, target, zones)) {
          ids.add(CommittedHealth.mark(State.DRAINED, pool, target));
        }
        boolean lacksResult =
            pool.checkOf(target)
                .map(TargetCheck::id)
                .filter(
                    id -> verdicts.apply(id) == Verdict.PENDING && !rrset.healthy().contains(id))
                .isPresent();
        if (lacksResult
            && stored.stream()
                .filter(old -> old.type() == rrset.type())
                .allMatch(old -> mayCount(old, pool, target))) {
          ids.add(CommittedHealth.mark(State.PENDING, pool, target));
        }
      }
    }
    return new SteeredRRset(rrset.type(), rrset.ttlSeconds(), rrset.plan(), ids);
  }

  /// A missing result must cause neither a failover nor a failback, so the target starts to count
  /// only in a pool that is new or already answers. It then counts until its first result, also
  /// across a drain.
  private static boolean mayCount(SteeredRRset before, Pool pool, Target target) {
    var health = new CommittedHealth(before.healthy());
    var plan = before.plan();
    return health.hasMark(State.PENDING, pool, target)
        || plan.pools().stream().noneMatch(old -> old.name().equals(pool.name()))
        || plan.rules().stream()
            .anyMatch(rule ->
                rule.pools().contains(pool.name())
                    && health.answering(plan, rule).name().equals(pool.name()));
  }
}
