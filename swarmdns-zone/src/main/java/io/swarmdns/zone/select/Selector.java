package io.swarmdns.zone.select;

import io.swarmdns.zone.select.TargetHealth.Snapshot;
import io.swarmdns.zone.steer.CommittedHealth.State;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.RuleTable;
import java.util.SplittableRandom;

/// Selects the variant of a steered RRset for one client, in three steps:
///
/// 1. The first rule that matches the client names a list of pools.
/// 2. The first pool with its minimum of healthy targets answers, or else the first pool with any
///    healthy target. Then follow the first pool with targets that are not drained, and the first
///    pool. A pending target counts as healthy, but is served only if too few others are.
/// 3. A pool in mode `ALL` answers with all healthy targets, if the leader has signed that set.
///    Otherwise the answer is one healthy target, so failover needs neither a leader nor keys.
///
/// Reusable, allocation-free and not thread-safe.
public final class Selector {
  /// The prefix lengths of a client's network in hashed pools (RFC 7871 §11.1).
  private static final int HASHED_IPV4_BITS = 24;

  private static final int HASHED_IPV6_BITS = 56;

  private static final State[] LAST_RESORTS = {State.PENDING, State.DOWN, State.DRAINED};

  private final Steering steering;
  private final SplittableRandom random = new SplittableRandom();
  private final int[] candidates = new int[Pool.TARGETS_MAX];
  private Snapshot health;
  private String region;

  // The intermediate results of the last selection.
  private int rule;
  private int scopeBits;
  private int poolIndex;

  public Selector(Steering steering) {
    this.steering = steering;
    health = steering.health().snapshot();
    region = steering.region();
  }

  /// Reads the health of the targets, which then applies to all selections until the next call.
  ///
  /// @param receivingRegion the region of the node that received the queries; empty for this node
  public void begin(String receivingRegion) {
    health = steering.health().snapshot();
    region = receivingRegion.isEmpty() ? steering.region() : receivingRegion;
  }

  /// Returns the number of the variant for a client. An IPv4 address must be IPv4-mapped.
  public int select(Variants variants, long high, long low) {
    int match = variants.plan.table.lookup(high, low, region);
    rule = RuleTable.rule(match);
    var pools = variants.plan.rules[rule];
    scopeBits = Math.max(RuleTable.scope(match), hashedBits(pools, high, low));
    poolIndex = choosePool(pools, variants);
    var pool = pools[poolIndex];
    int whole = pool.variantOf(candidates);
    if (whole != CompiledPool.NO_VARIANT) {
      return whole;
    }
    return pool.variantOf(
        pool.pool.mode() == Pool.Mode.HASHED
            ? byNetwork(pool, high, low)
            : byWeight(candidates, pool.weights.length, random.nextLong()));
  }

  /// Like [#select], for a query with a client subnet. The resolver's address stands in for a
  /// private subnet that no rule names (RFC 7871 §11.3), and for any subnet of a resolver that is
  /// not trusted.
  public int select(Variants variants, long high, long low, long resolverHigh, long resolverLow) {
    var sources = steering.subnetSources;
    if (sources != null && !sources.get(resolverHigh, resolverLow)) {
      int variant = select(variants, resolverHigh, resolverLow);
      scopeBits = 0;
      return variant;
    }
    int variant = select(variants, high, low);
    if (scopeBits == 0) {
      return variant;
    }
    int block = variants.plan.table.lookupPrivate(high, low);
    if (RuleTable.rule(block) != 0) {
      variant = select(variants, resolverHigh, resolverLow);
      scopeBits = 0;
    }
    // RFC 7871 §7.2.1: the scopes of private and public subnets must not overlap.
    scopeBits = Math.max(scopeBits, RuleTable.scope(block));
    return variant;
  }

  /// Returns the ECS scope of the last selection, in bits of the client's address family. The scope
  /// does not depend on health, so that the scopes in a resolver's cache never overlap.
  public int scopeBits() {
    return scopeBits;
  }

  private static int hashedBits(CompiledPool[] pools, long high, long low) {
    for (var each : pools) {
      if (each.pool.mode() == Pool.Mode.HASHED) {
        return isIpv4(high, low) ? HASHED_IPV4_BITS : HASHED_IPV6_BITS;
      }
    }
    return 0;
  }

  private static boolean isIpv4(long high, long low) {
    return high == 0 && low >>> 32 == 0xffff;
  }

  /// Returns the index of the pool that answers, and sets [#candidates].
  private int choosePool(CompiledPool[] pools, Variants name) {
    for (int i = 0; i < pools.length; i++) {
      int minimum = pools[i].pool.minimum();
      if (pools[i].collect(State.UP, health, name, candidates) >= minimum
          || pools[i].collect(State.PENDING, health, name, candidates) >= minimum) {
        return i;
      }
    }
    for (var worst : LAST_RESORTS) {
      for (int i = 0; i < pools.length; i++) {
        if (pools[i].collect(worst, health, name, candidates) > 0) {
          return i;
        }
      }
    }
    throw new AssertionError("every pool has a target with a weight");
  }

  /// Returns the target for the client's network, which is the same on every node. The first choice
  /// ignores health, so that the failure of one target moves only that target's clients.
  private int byNetwork(CompiledPool pool, long high, long low) {
    long hash =
        mix(isIpv4(high, low) ? low >>> (32 - HASHED_IPV4_BITS) : high >>> (64 - HASHED_IPV6_BITS));
    if (pool.hostHashes.length > 0) {
      return byRendezvous(pool, hash);
    }
    int first = byWeight(pool.weights, pool.weights.length, hash);
    return candidates[first] > 0 ? first : byWeight(candidates, pool.weights.length, mix(hash));
  }

  /// Weighted rendezvous hashing (Schindelhauer and Schomaker, 2005): the target with the highest
  /// `ln(draw) / weight` wins, so a change of one target moves clients only to or from that target.
  private int byRendezvous(CompiledPool pool, long network) {
    int best = -1;
    double bestDraw = 0;
    for (int i = 0; i < pool.hostHashes.length; i++) {
      double draw = ((mix(network ^ pool.hostHashes[i]) >>> 11) + 1) * 0x1p-53;
      if (candidates[i] > 0
          && (best < 0 || beats(draw, candidates[i], bestDraw, candidates[best]))) {
        best = i;
        bestDraw = draw;
      }
    }
    return best;
  }

  /// Unlike `Math`, `StrictMath` has the same result on every node. Most comparisons need no
  /// logarithm.
  private static boolean beats(double draw, int weight, double otherDraw, int otherWeight) {
    return weight == otherWeight || (weight > otherWeight) == (draw > otherDraw)
        ? draw > otherDraw
        : StrictMath.log(draw) * otherWeight > StrictMath.log(otherDraw) * weight;
  }

  /// Maps a uniformly distributed number to one of `count` targets, in proportion to their weights.
  private static int byWeight(int[] weights, int count, long uniform) {
    int total = 0;
    for (int i = 0; i < count; i++) {
      total += weights[i];
    }
    long point = Math.unsignedMultiplyHigh(uniform, total);
    int target = 0;
    while (point >= weights[target]) {
      point -= weights[target];
      target++;
    }
    return target;
  }

  /// The output function of the SplitMix64 generator.
  private static long mix(long value) {
    long x = value + 0x9e3779b97f4a7c15L;
    x = (x ^ x >>> 30) * 0xbf58476d1ce4e5b9L;
    x = (x ^ x >>> 27) * 0x94d049bb133111ebL;
    return x ^ x >>> 31;
  }

  Snapshot health() {
    return health;
  }

  /// Returns the index of the rule that the last selection matched.
  int rule() {
    return rule;
  }

  /// Returns the index, within the rule, of the pool of the last selection.
  int poolIndex() {
    return poolIndex;
  }

  /// Returns the targets among which the last selection chose, as a set of [CompiledPool].
  int[] candidates() {
    return candidates;
  }
}
