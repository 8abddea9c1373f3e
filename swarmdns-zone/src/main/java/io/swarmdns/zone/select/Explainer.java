package io.swarmdns.zone.select;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.select.Explanation.PoolResult;
import io.swarmdns.zone.select.Explanation.TargetResult;
import io.swarmdns.zone.select.TargetHealth.Snapshot;
import io.swarmdns.zone.steer.CommittedHealth.State;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.Target;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.IntStream;

/// Describes a selection by reading the intermediate results of the [Selector], so that the
/// explanation cannot differ from the answers.
public final class Explainer {
  private final Selector selector;
  private final CompiledPool[] pools;
  private final int variant;
  private final Variants name;

  private Explainer(Selector selector, Variants variants, long high, long low) {
    this.selector = selector;
    name = variants;
    variant = selector.select(variants, high, low);
    pools = variants.plan.rules[selector.rule()];
  }

  /// Selects a variant for the client with the given address, and explains the selection.
  public static Explanation explain(
      Selector selector, DomainName owner, Variants variants, long high, long low) {
    var explainer = new Explainer(selector, variants, high, low);
    var plan = variants.plan.source.plan();
    var results = IntStream.range(0, explainer.pools.length).mapToObj(explainer::pool).toList();
    return new Explanation(
        owner, plan.types().getFirst(), plan, selector.rule(), selector.scopeBits(), results);
  }

  private PoolResult pool(int index) {
    var compiled = pools[index];
    int[] serving = new int[compiled.weights.length];
    int count = compiled.collect(State.UP, selector.health(), name, serving);
    boolean chosen = index == selector.poolIndex();
    var targets =
        IntStream.range(0, serving.length)
            .mapToObj(target -> target(index, target, serving))
            .toList();
    return new PoolResult(compiled.pool, chosen, poolReason(index, count), targets);
  }

  private String poolReason(int index, int count) {
    var pool = pools[index].pool;
    long weighted = Arrays.stream(pools[index].weights).filter(weight -> weight > 0).count();
    long drained = weighted - count(index, State.DOWN);
    int counted = count(index, State.PENDING);
    String state =
        count
            + " of "
            + weighted
            + " targets healthy"
            + (counted > count ? " and " + (counted - count) + " without a result" : "")
            + (drained > 0 ? ", not counting " + drained + " drained or forced down" : "");
    String shortfall = state + ", below the minimum of " + pool.minimum();
    if (index != selector.poolIndex()) {
      return counted < pool.minimum() ? shortfall : state + ", but an earlier pool answers";
    }
    if (counted == 0) {
      return count(index, State.DOWN) == 0
          ? "all targets of the rule are drained or forced down, so this pool answers anyway"
          : "no pool of the rule has a healthy target, so this pool's targets count as up";
    }
    if (counted < pool.minimum()) {
      return shortfall + ", but no other pool of the rule reaches its minimum";
    }
    boolean lacksSet = pool.answersWithSets() && count > 1 && !isWholeSet();
    return lacksSet ? state + "; one target per answer until the leader commits this set" : state;
  }

  private int count(int index, State worst) {
    return pools[index].collect(worst, selector.health(), name, new int[Pool.TARGETS_MAX]);
  }

  private boolean isWholeSet() {
    return pools[selector.poolIndex()].variantOf(selector.candidates()) == variant;
  }

  private TargetResult target(int poolIndex, int index, int[] serving) {
    var compiled = pools[poolIndex];
    var target = compiled.pool.targets().get(index);
    boolean healthy = serving[index] > 0;
    String state = state(compiled, index, serving);
    if (poolIndex != selector.poolIndex() || selector.candidates()[index] == 0) {
      return new TargetResult(target, healthy, 0, state);
    }
    if (isWholeSet()) {
      return new TargetResult(target, healthy, 1, state + "; in every answer");
    }
    if (compiled.pool.mode() == Pool.Mode.HASHED) {
      return compiled.variantOf(index) == variant
          ? new TargetResult(target, healthy, 1, state + "; the client's network hashes to it")
          : new TargetResult(target, healthy, 0, state + "; the client's network hashes elsewhere");
    }
    double share =
        (double) target.weight() / Arrays.stream(selector.candidates(), 0, serving.length).sum();
    String reason = String.format(Locale.ROOT, "%s; in %.1f%% of the answers", state, 100 * share);
    return new TargetResult(target, healthy, share, reason);
  }

  private String state(CompiledPool compiled, int index, int[] serving) {
    var target = compiled.pool.targets().get(index);
    if (target.weight() == 0) {
      return "weight 0";
    }
    var state = compiled.state(index, selector.health(), name);
    if (state == State.DRAINED && target.state() != Target.State.DOWN) {
      return "drained";
    }
    if (state == State.PENDING) {
      return "no check result yet, so served only if too few others are up";
    }
    return switch (target.state()) {
      case UP -> "forced up";
      case DOWN -> "forced down";
      case AUTO -> {
        if (compiled.pool.check().isEmpty()) {
          yield "up (no health check)";
        }
        if (compiled.verdict(index, selector.health()) != Snapshot.NONE) {
          yield serving[index] > 0 ? "up" : "down";
        }
        yield serving[index] > 0
            ? "up according to the zone (this node has no check result yet)"
            : "not up yet (this node has no check result)";
      }
    };
  }
}
