package io.swarmdns.zone.select;

import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.select.TargetHealth.Snapshot;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.Target;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;

/// A pool as arrays with one element per target. A set of targets is an array of weights, in which
/// the other targets have weight 0. Immutable.
final class CompiledPool {
  static final int NO_VARIANT = -1;

  final Pool pool;

  /// All targets.
  final int[] weights;

  /// The targets that are served if every target is down.
  final int[] lastResort;

  /// The targets that were up when the leader last committed the zone.
  private final int[] committed;

  /// Whether a health check decides the target's state, and the ID of that check.
  private final boolean[] isChecked;

  private final long[] checkIds;
  private final int[] variantOfTarget;
  private final int variantOfLastResort;
  private final int variantOfCommitted;

  /// @param healthy the IDs of the checks that the leader has committed as healthy
  /// @param variants returns the variant number for a list of targets
  CompiledPool(Pool pool, Set<Long> healthy, ToIntFunction<List<Target>> variants) {
    this.pool = pool;
    var targets = pool.targets();
    var serving = pool.serving(healthy::contains);
    weights = weightsOf(targets);
    lastResort = weightsOf(pool.lastResort());
    committed = weightsOf(serving);
    isChecked = new boolean[targets.size()];
    checkIds = new long[targets.size()];
    variantOfTarget = new int[targets.size()];
    for (int i = 0; i < targets.size(); i++) {
      var target = targets.get(i);
      isChecked[i] = target.state() == Target.State.AUTO && pool.check().isPresent();
      checkIds[i] = pool.check().map(check -> check.id(target)).orElse(0L);
      variantOfTarget[i] = weights[i] > 0 ? variants.applyAsInt(List.of(target)) : NO_VARIANT;
    }
    boolean hasSets = pool.mode() == Pool.Mode.ALL && !pool.types().contains(RrType.CNAME);
    variantOfLastResort = hasSets ? variants.applyAsInt(pool.lastResort()) : NO_VARIANT;
    variantOfCommitted = hasSets && !serving.isEmpty() ? variants.applyAsInt(serving) : NO_VARIANT;
  }

  private int[] weightsOf(List<Target> subset) {
    return pool.targets().stream().mapToInt(it -> subset.contains(it) ? it.weight() : 0).toArray();
  }

  /// Returns this node's verdict on a target, which is `NONE` unless a check decides its state.
  byte verdict(int target, Snapshot health) {
    return isChecked[target] ? health.get(checkIds[target]) : Snapshot.NONE;
  }

  /// Writes the set of the targets that are up into `into`, and returns the size of the set.
  int serving(Snapshot health, int[] into) {
    int count = 0;
    for (int i = 0; i < weights.length; i++) {
      into[i] =
          switch (verdict(i, health)) {
            case Snapshot.UP -> weights[i];
            case Snapshot.DOWN -> 0;
            default -> committed[i];
          };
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
    if (variantOfLastResort == NO_VARIANT || isSame(set, lastResort)) {
      return variantOfLastResort;
    }
    return isSame(set, committed) ? variantOfCommitted : NO_VARIANT;
  }

  private static boolean isSame(int[] set, int[] stored) {
    return Arrays.equals(set, 0, stored.length, stored, 0, stored.length);
  }
}
