package io.swarmdns.cluster.health;

import io.swarmdns.authority.health.CheckStatus;
import io.swarmdns.authority.health.Verdict;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/// The metrics and warnings about the pools that this node knows, at one moment.
public final class PoolReport implements MetricSource {
  /// The maximum number of targets with a series of their own.
  static final int TARGET_SERIES_MAX = 200;

  /// A target that follows its health check. The operator has decided about the other targets.
  private record CheckedTarget(KnownPool pool, String host, HealthCheck check, CheckStatus status) {
    /// A node that takes over a failing check needs `fall` intervals before it votes.
    boolean isStale() {
      var timing = check.timing();
      return status.age().compareTo(timing.interval().multipliedBy(3L + timing.fall())) > 0;
    }

    String describe() {
      return "target " + host + " of pool " + pool.label();
    }

    String error() {
      return status.error().isEmpty() ? "" : " (" + status.error() + ")";
    }
  }

  private final List<CheckedTarget> targets = new ArrayList<>();
  private final List<String> poolsDown = new ArrayList<>();

  private PoolReport() {}

  public static PoolReport of(List<KnownPool> pools, LongFunction<Optional<CheckStatus>> statuses) {
    var report = new PoolReport();
    for (var known : pools.stream().sorted(Comparator.comparing(KnownPool::label)).toList()) {
      known.pool().check().ifPresent(check -> report.add(known, check, statuses));
    }
    return report;
  }

  private void add(
      KnownPool known, HealthCheck check, LongFunction<Optional<CheckStatus>> statuses) {
    for (var target : known.pool().targets()) {
      if (target.state() == Target.State.AUTO) {
        statuses
            .apply(known.pool().checkOf(target).orElseThrow().id())
            .map(status -> new CheckedTarget(known, target.host(), check, status))
            .ifPresent(targets::add);
      }
    }
    if (isDown(known.pool(), statuses)) {
      poolsDown.add(known.label());
    }
  }

  /// Returns whether checks have removed the last target of an address family. A pool that awaits
  /// its first results, or that the operator has forced down, is not a fault.
  private static boolean isDown(Pool pool, LongFunction<Optional<CheckStatus>> statuses) {
    LongPredicate mayBeUp =
        id -> statuses.apply(id).filter(status -> status.verdict() == Verdict.DOWN).isEmpty();
    return families(pool.serving(mayBeUp)) < families(pool.serving(_ -> true));
  }

  private static long families(List<Target> served) {
    return served.stream().map(Target::type).distinct().count();
  }

  @Override
  public void collect(MetricSamples samples) {
    for (var verdict : Verdict.values()) {
      long count = targets.stream().filter(it -> it.status().verdict() == verdict).count();
      samples.add(Metric.POOL_TARGETS, count, verdict.name().toLowerCase(Locale.ROOT));
    }
    samples.add(Metric.POOLS_DOWN, poolsDown.size());
    samples.add(Metric.POOL_TARGETS_STALE, staleTargets().count());
    samples.addSeconds(
        Metric.POOL_RESULT_AGE,
        targets.stream()
            .map(it -> it.status().age())
            .max(Duration::compareTo)
            .orElse(Duration.ZERO));
    collectTargets(samples);
  }

  /// Targets that are down come first, so that they have a series even in a large cluster. Pools of
  /// different zones may have the same name and target, and then share a series.
  private void collectTargets(MetricSamples samples) {
    var seen = new HashSet<String>();
    targets.stream()
        .filter(it -> it.status().verdict() != Verdict.PENDING && !it.pool().isHidden())
        .sorted(Comparator.comparing(it -> it.status().verdict() == Verdict.UP))
        .filter(it -> seen.add(it.describe()))
        .limit(TARGET_SERIES_MAX)
        .forEach(it ->
            samples.add(
                Metric.POOL_TARGET_UP,
                it.status().verdict() == Verdict.UP ? 1 : 0,
                it.pool().label(),
                it.host()));
  }

  private Stream<CheckedTarget> staleTargets() {
    return targets.stream().filter(CheckedTarget::isStale);
  }

  /// Describes each target whose check fails.
  public Stream<String> downTargets() {
    return targets.stream()
        .filter(it -> it.status().verdict() == Verdict.DOWN)
        .map(it -> it.describe() + " has been down " + it.status().sinceAndError());
  }

  public List<Problem> warnings() {
    var warnings = new ArrayList<Problem>();
    if (!poolsDown.isEmpty()) {
      warnings.add(
          new Problem(
                  ProblemKind.POOLS_DOWN,
                  "all targets are down in pool "
                      + poolsDown.getFirst()
                      + andMore(poolsDown.size()))
              .about("pool " + poolsDown.getFirst()));
    }
    var stale = staleTargets().toList();
    if (!stale.isEmpty()) {
      var first = stale.getFirst();
      warnings.add(
          new Problem(
              ProblemKind.CHECKS_STALE,
              "no health check result for "
                  + first.describe()
                  + first.error()
                  + andMore(stale.size())));
    }
    return warnings;
  }

  private static String andMore(int count) {
    return count > 1 ? " (and " + (count - 1) + " more)" : "";
  }
}
