package io.swarmdns.authority.steer;

import io.swarmdns.authority.health.SteeringDeriver;
import io.swarmdns.authority.health.Verdict;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SourcePlans;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.CommittedHealth;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.steer.TargetCheck;
import io.swarmdns.zone.store.Derivation;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.SteeredRRset;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.LongFunction;

/// Computes the derivations that bring the steered names of one zone version up to date with the
/// settings and the health verdicts. Confined to one thread.
final class SteeringUpdate {
  /// The author of changes that follow from a change of a pool, a policy or the zone.
  static final String AUTHOR = "steering";

  private final Map<String, List<Derivation>> byAuthor = new TreeMap<>();
  private final List<String> problems = new ArrayList<>();

  /// The verdict of each check, read only once so that all names agree.
  private final Map<Long, Verdict> verdicts = new HashMap<>();

  private final Map<SteeringPlan, Set<Long>> checkIds = new HashMap<>();
  private final SourcePlans plans;
  private final SteeringDeriver deriver;
  private final OwnerLookup lookup;
  private final LongFunction<Verdict> health;
  private final List<SourceRecord> sources;

  /// @param zone a version that the caller retains during this call
  SteeringUpdate(
      ZoneVersion zone, NameHash hasher, Settings settings, LongFunction<Verdict> health) {
    lookup = new OwnerLookup(hasher);
    this.health = health;
    plans = new SourcePlans(settings, zone);
    deriver =
        new SteeringDeriver(
            id -> verdicts.getOrDefault(id, Verdict.PENDING), settings, zone.steeringScopes());
    sources = SourceRecord.ownIn(zone);
    sources.forEach(source -> update(zone, source));
  }

  boolean hasSources() {
    return !sources.isEmpty();
  }

  /// The derivations to submit, by the author under which the history lists them.
  Map<String, List<Derivation>> byAuthor() {
    return byAuthor;
  }

  /// The reasons why names cannot be updated.
  List<String> problems() {
    return problems;
  }

  /// The IDs of the checks that the zone depends on.
  Set<Long> checks() {
    return verdicts.keySet();
  }

  private void update(ZoneVersion zone, SourceRecord source) {
    var stored = SteeredRRset.at(zone, source.owner());
    var storedPlans = stored.stream().map(SteeredRRset::plan).toList();
    // The ALIAS job chooses the plan and the TTL of an ALIAS to a steered name.
    boolean isAlias = source.type() == RrType.ALIAS;
    var wanted = isAlias ? storedPlans : resolve(zone, source).orElse(storedPlans);
    if (wanted.isEmpty()) {
      return;
    }
    int ttl = isAlias ? stored.getFirst().ttlSeconds() : source.ttlSeconds();
    wanted.forEach(this::readVerdicts);
    var derivation = deriver.derive(source, ttl, stored, wanted);
    if (derivation.isApplied(zone, lookup)) {
      return;
    }
    derivation
        .conflict(zone, lookup)
        .ifPresentOrElse(
            conflict ->
                problems.add(
                    zone.id().isInDefaultView()
                        ? conflict.toString()
                        : "zone " + zone.id() + ": " + conflict),
            () -> {
              var healthy = Verdict.healthy(deriver.verdicts(), stored, wanted);
              var wasHealthy = SteeredRRset.inheritedHealth(stored, wanted);
              BiPredicate<Pool, Target> changed =
                  (pool, target) ->
                      pool.checkOf(target)
                          .map(TargetCheck::id)
                          .filter(id ->
                              healthy.test(id) != wasHealthy.contains(id)
                                  || (verdicts.get(id) == Verdict.DOWN
                                      && wasHealthy.contains(
                                          CommittedHealth.mark(
                                              CommittedHealth.State.PENDING, pool, target))))
                          .isPresent();
              var author = isSame(wanted, stored) ? healthAuthor(wanted, changed) : AUTHOR;
              byAuthor.computeIfAbsent(author, _ -> new ArrayList<>()).add(derivation);
            });
  }

  private Optional<List<SteeringPlan>> resolve(ZoneVersion zone, SourceRecord source) {
    try {
      var wanted = plans.of(source);
      plans.chargeQuota(zone, source, wanted);
      return Optional.of(wanted);
    } catch (IllegalArgumentException e) {
      problems.add(SourcePlans.describe(zone.id(), source.owner()) + ": " + e.getMessage());
      return Optional.empty();
    }
  }

  private void readVerdicts(SteeringPlan plan) {
    for (long id : checkIds.computeIfAbsent(plan, it -> it.checks().keySet())) {
      verdicts.computeIfAbsent(id, health::apply);
    }
  }

  private static boolean isSame(List<SteeringPlan> wanted, List<SteeredRRset> stored) {
    var perType = wanted.stream().flatMap(plan -> plan.types().stream().map(plan::only)).toList();
    return Set.copyOf(perType).equals(Set.copyOf(stored.stream().map(SteeredRRset::plan).toList()));
  }

  private static String healthAuthor(List<SteeringPlan> plans, BiPredicate<Pool, Target> changed) {
    return plans.stream()
        .flatMap(plan -> plan.pools().stream())
        .filter(pool ->
            pool.serving(_ -> true).stream()
                .anyMatch(
                    target -> target.state() == Target.State.AUTO && changed.test(pool, target)))
        .map(pool -> "health " + pool.name())
        .findFirst()
        .orElse(AUTHOR);
  }
}
