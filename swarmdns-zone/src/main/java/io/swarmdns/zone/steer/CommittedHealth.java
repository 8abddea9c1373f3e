package io.swarmdns.zone.steer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.swarmdns.zone.name.RrType;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The states of a plan's targets as the leader has committed them, and the selection that follows
/// from those states. Queries repeat this selection with live states and without allocation.
///
/// @param ids the IDs of the checks that have passed and, from feature level 11, the [#mark]s
public record CommittedHealth(Set<Long> ids) {
  /// The state of a target.
  public enum State {
    UP,
    /// The check has no result, but the target counts towards the pool's minimum.
    PENDING,
    /// The check has failed, or has no result in a pool that must not attract clients yet.
    DOWN,
    /// Drained, or forced down.
    DRAINED
  }

  /// Returns the ID that marks a target as pending or drained.
  public static long mark(State state, Pool pool, Target target) {
    return PlanCodec.hash((state + " " + pool.name() + " " + target.host()).getBytes(UTF_8));
  }

  public boolean hasMark(State state, Pool pool, Target target) {
    return !ids.isEmpty() && ids.contains(mark(state, pool, target));
  }

  /// Returns the state that the target has without a drain.
  public State undrainedState(Pool pool, Target target) {
    if (target.state() == Target.State.DOWN) {
      return State.DRAINED;
    }
    if (pool.isUp(target, ids::contains)) {
      return State.UP;
    }
    return hasMark(State.PENDING, pool, target) ? State.PENDING : State.DOWN;
  }

  /// Returns the targets with a weight whose state is `worst` or better.
  private List<Target> targets(Pool pool, State worst) {
    return pool.targets().stream()
        .filter(target -> target.weight() > 0)
        .filter(target ->
            (hasMark(State.DRAINED, pool, target) ? State.DRAINED : undrainedState(pool, target))
                    .compareTo(worst)
                <= 0)
        .toList();
  }

  /// Returns the targets among which a pool chooses if it answers. Never empty.
  private List<Target> candidates(Pool pool) {
    var up = targets(pool, State.UP);
    return up.size() >= pool.minimum()
        ? up
        : Stream.of(State.PENDING, State.DOWN, State.DRAINED)
            .map(worst -> targets(pool, worst))
            .filter(targets -> !targets.isEmpty())
            .findFirst()
            .orElseThrow();
  }

  /// Returns the pool that answers the clients of a rule.
  public Pool answering(SteeringPlan plan, SteeringRule rule) {
    var pools = rule.pools().stream().map(plan::pool).toList();
    return Stream.<Predicate<Pool>>of(
            pool -> targets(pool, State.PENDING).size() >= pool.minimum(),
            pool -> !targets(pool, State.PENDING).isEmpty(),
            pool -> !targets(pool, State.DOWN).isEmpty())
        .flatMap(isEligible -> pools.stream().filter(isEligible))
        .findFirst()
        .orElse(pools.getFirst());
  }

  /// Returns the targets of a default RRset. Such an RRset cannot express weights, so it omits the
  /// targets with less than half the highest weight.
  public List<Target> defaultTargets(Pool pool) {
    var targets = candidates(pool);
    var heaviest = targets.stream().max(Comparator.comparingInt(Target::weight)).orElseThrow();
    if (pool.types().contains(RrType.CNAME)) {
      return List.of(heaviest);
    }
    return pool.answersWithSets()
        ? targets
        : targets.stream().filter(target -> 2 * target.weight() >= heaviest.weight()).toList();
  }

  /// Returns the sets of targets that the leader signs in addition to the single targets.
  public List<List<Target>> signedSets(Pool pool) {
    return pool.answersWithSets()
        ? Stream.of(pool.lastResort(), candidates(pool)).distinct().toList()
        : List.of();
  }
}
