package io.swarmdns.zone.select;

import io.swarmdns.zone.steer.CommittedHealth;
import io.swarmdns.zone.steer.RuleTable;
import io.swarmdns.zone.steer.SteeringPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;

/// A steering plan as arrays that a query can read without allocation. Immutable.
final class CompiledPlan {
  /// @param plan a plan with targets of one record type
  /// @param healthy see [CommittedHealth]
  record Source(SteeringPlan plan, int ttlSeconds, Set<Long> healthy) {}

  final Source source;
  final RuleTable table;

  /// The pools of each rule, in order of preference.
  final CompiledPool[][] rules;

  /// The RDATA of each variant. A variant's number is its index in this list and in [#records].
  final List<List<byte[]>> rdata = new ArrayList<>();

  /// The name of each variant's pool.
  final List<String> poolNames = new ArrayList<>();

  /// The records of each variant, as [Variants#records] returns them.
  final byte[][] records;

  CompiledPlan(Source source, RuleTable table) {
    this.source = source;
    this.table = table;
    var pools = new HashMap<String, CompiledPool>();
    for (var pool : source.plan.pools()) {
      pools.put(
          pool.name(),
          new CompiledPool(
              pool,
              new CommittedHealth(source.healthy),
              variant -> addVariant(pool.name(), variant)));
    }
    rules =
        source.plan.rules().stream()
            .map(rule -> rule.pools().stream().map(pools::get).toArray(CompiledPool[]::new))
            .toArray(CompiledPool[][]::new);
    int type = source.plan.types().getFirst();
    records =
        rdata.stream()
            .map(variant -> Variants.encode(type, source.ttlSeconds, variant))
            .toArray(byte[][]::new);
  }

  private int addVariant(String pool, List<byte[]> variant) {
    poolNames.add(pool);
    rdata.add(variant);
    return rdata.size() - 1;
  }
}
