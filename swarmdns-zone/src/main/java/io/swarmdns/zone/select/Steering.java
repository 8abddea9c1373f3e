package io.swarmdns.zone.select;

import io.swarmdns.zone.steer.NetworkMap;
import io.swarmdns.zone.steer.RuleTables;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.text.Prefix;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The inputs of traffic steering that belong to the node instead of a zone: the node's region, the
/// health of targets and the geolocation tables. All placement groups share one instance.
/// Thread-safe.
public final class Steering {
  private final String region;
  private final RuleTables ruleTables;
  private final TargetHealth health = new TargetHealth();

  /// The resolvers whose client subnets are used; null for all.
  volatile @Nullable NetworkMap<Boolean> subnetSources;

  /// An entry stays while some zone version uses the compiled plan, which refers to its key.
  private final Map<CompiledPlan.Source, WeakReference<CompiledPlan>> plans = new WeakHashMap<>();

  /// Creates an instance without a region, which builds its tables on the calling thread.
  public Steering() {
    this("", Runnable::run);
  }

  /// @param region this node's region
  /// @param background builds the prefix tables of geographic rules
  public Steering(String region, Executor background) {
    this.region = region;
    ruleTables = new RuleTables(background);
    ruleTables.setRegion(region);
  }

  /// Limits the resolvers whose EDNS Client Subnet option is used.
  public void setSubnetSources(List<Prefix> networks) {
    var sources = NetworkMap.of(networks, List::of, around -> !around.isEmpty());
    subnetSources = sources.values().contains(false) ? sources : null;
  }

  public String region() {
    return region;
  }

  public TargetHealth health() {
    return health;
  }

  public RuleTables ruleTables() {
    return ruleTables;
  }

  /// Prepares the answers of one steered RRset. Names with equal plans share everything except
  /// their signatures.
  ///
  /// @param plan a plan with targets of one record type
  /// @param healthy the IDs of the checks that the leader has committed as healthy
  /// @param signatures returns the RDATA of the RRSIG records of a variant, given the variant's
  ///   RDATA; the result is empty in an unsigned zone
  /// @param zones the zones whose drains apply to the RRset
  public Variants compile(
      SteeringPlan plan,
      int ttlSeconds,
      Set<Long> healthy,
      List<String> zones,
      Function<List<byte[]>, List<byte[]>> signatures) {
    return new Variants(
        shared(new CompiledPlan.Source(plan, ttlSeconds, healthy)), zones, signatures);
  }

  private synchronized CompiledPlan shared(CompiledPlan.Source source) {
    var reference = plans.get(source);
    var compiled = reference == null ? null : reference.get();
    if (compiled == null) {
      compiled = new CompiledPlan(source, ruleTables.tableFor(source.plan().rules()));
      plans.remove(source); // `put` would keep the old key, to which nothing refers
      plans.put(source, new WeakReference<>(compiled));
    }
    return compiled;
  }
}
