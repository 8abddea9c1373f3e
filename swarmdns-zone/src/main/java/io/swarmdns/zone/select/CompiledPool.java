package io.swarmdns.zone.select;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.swarmdns.zone.select.TargetHealth.Snapshot;
import io.swarmdns.zone.steer.CommittedHealth;
import io.swarmdns.zone.steer.CommittedHealth.State;
import io.swarmdns.zone.steer.PlanCodec;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.PoolDetails;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.steer.TargetCheck;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;

/// A pool as arrays with one element per target. A set of targets is an array of weights, in which
/// the other targets have weight 0. Immutable.
final class CompiledPool {
  static final int NO_VARIANT = -1;

  final Pool pool;

  /// All targets.
  final int[] weights;

  /// The hash of each target's host; empty unless the pool uses rendezvous hashing.
  final long[] hostHashes;

  /// The states and the drains when the leader last committed the zone.
  private final State[] committed;

  private final boolean[] wasDrained;

  /// Whether a health check decides the target's state, and the ID of that check.
  private final boolean[] isChecked;

  private final long[] checkIds;
  private final int[] variantOfTarget;
  private final int[][] signedSets;
  private final int[] variantOfSet;

  /// @param variants returns the variant number for a list of RDATA
  CompiledPool(Pool pool, CommittedHealth health, ToIntFunction<List<byte[]>> variants) {
    this.pool = pool;
    var targets = pool.targets();
    weights = weightsOf(targets);
    hostHashes =
        pool.details().options().contains(PoolDetails.Option.RENDEZVOUS_HASHING)
            ? targets.stream()
                .mapToLong(target -> PlanCodec.hash(target.host().getBytes(UTF_8)))
                .toArray()
            : new long[0];
    committed =
        targets.stream().map(target -> health.undrainedState(pool, target)).toArray(State[]::new);
    wasDrained = new boolean[targets.size()];
    isChecked = new boolean[targets.size()];
    checkIds = new long[targets.size()];
    variantOfTarget = new int[targets.size()];
    for (int i = 0; i < targets.size(); i++) {
      var target = targets.get(i);
      wasDrained[i] = health.hasMark(State.DRAINED, pool, target);
      isChecked[i] = target.state() == Target.State.AUTO && pool.check().isPresent();
      checkIds[i] = pool.checkOf(target).map(TargetCheck::id).orElse(0L);
      variantOfTarget[i] =
          weights[i] > 0 ? variants.applyAsInt(pool.rdata(List.of(target))) : NO_VARIANT;
    }
    var sets = health.signedSets(pool);
    signedSets = sets.stream().map(this::weightsOf).toArray(int[][]::new);
    variantOfSet = sets.stream().map(pool::rdata).mapToInt(variants).toArray();
  }

  private int[] weightsOf(List<Target> subset) {
    return pool.targets().stream().mapToInt(it -> subset.contains(it) ? it.weight() : 0).toArray();
  }

  /// Returns this node's verdict on a target, which is `NONE` unless a check decides its state.
  byte verdict(int target, Snapshot health) {
    return isChecked[target] ? health.get(checkIds[target]) : Snapshot.NONE;
  }

  /// Returns a target's live state, or the committed state where this node knows no better.
  State state(int target, Snapshot health, Variants name) {
    var drains = health.drains;
    if (drains == null
        ? wasDrained[target]
        : health.hasDrains && drains.covers(pool, pool.targets().get(target), name.zones)) {
      return State.DRAINED;
    }
    return switch (verdict(target, health)) {
      case Snapshot.UP -> State.UP;
      case Snapshot.DOWN -> State.DOWN;
      default -> committed[target];
    };
  }

  /// Writes the set of the targets whose state is `worst` or better into `into`, and returns the
  /// size of the set.
  int collect(State worst, Snapshot health, Variants name, int[] into) {
    int count = 0;
    for (int i = 0; i < weights.length; i++) {
      var state = state(i, health, name);
      into[i] = state == State.UP || state.compareTo(worst) <= 0 ? weights[i] : 0;
      count += into[i] > 0 ? 1 : 0;
    }
    return count;
  }

  /// Returns the variant that contains only this target.
  int variantOf(int target) {
    return variantOfTarget[target];
  }

  /// Returns the variant that contains the whole set, or [#NO_VARIANT] if the pool answers with
  /// single targets or the leader has not signed this set.
  int variantOf(int[] set) {
    for (int i = 0; i < signedSets.length; i++) {
      if (Arrays.equals(set, 0, weights.length, signedSets[i], 0, weights.length)) {
        return variantOfSet[i];
      }
    }
    return NO_VARIANT;
  }
}
