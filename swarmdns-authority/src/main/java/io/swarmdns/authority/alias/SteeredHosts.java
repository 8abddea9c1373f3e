package io.swarmdns.authority.alias;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.alias.AliasChain.Result;
import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.store.AliasFamilies;
import io.swarmdns.zone.store.SteeredRRset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/// Turns the plan of a steered CNAME record into address plans for an ALIAS record. The targets
/// remain host names, so weights, checks and drains apply unchanged.
///
/// @param stored the owner's steered RRsets, from which a host keeps its last addresses while its
///   lookups fail
record SteeredHosts(
    DomainName owner, Function<DomainName, Optional<AliasStep>> steps, List<SteeredRRset> stored) {
  /// Returns empty if a host is steered itself, because plans cannot be nested.
  Optional<Result> resolve(SteeringPlan plan, Reach reach) {
    var byHost = new TreeMap<String, Result>();
    for (var pool : plan.pools()) {
      pool.targets().stream()
          .filter(target -> target.weight() > 0)
          .forEach(target -> byHost.computeIfAbsent(target.host(), host -> resolve(host, reach)));
    }
    if (byHost.containsValue(Result.PENDING)) {
      return Optional.of(Result.PENDING);
    }
    return byHost.values().stream().allMatch(host -> host.plans().isEmpty())
        ? Optional.of(combine(plan, byHost))
        : Optional.empty();
  }

  private Result resolve(String host, Reach reach) {
    var result =
        new AliasChain(owner, steps, type -> last(host, type))
            .follow(DomainName.parse(host), reach);
    if (!result.isEmpty() || result.withdraws() || result.failure().isEmpty()) {
      return result;
    }
    var kept = AliasFamilies.TYPES.stream().flatMap(type -> last(host, type).stream()).toList();
    return new Result(kept, List.of(), result.failure())
        .withTtlAtMost(
            stored.stream().mapToInt(SteeredRRset::ttlSeconds).min().orElse(AliasStep.NO_TTL));
  }

  private List<byte[]> last(String host, int type) {
    return stored.stream()
        .filter(rrset -> rrset.type() == type)
        .flatMap(rrset -> rrset.plan().pools().stream())
        .flatMap(pool -> pool.details().addresses().getOrDefault(host, List.of()).stream())
        .distinct()
        .map(address -> new Target(address).rdata())
        .toList();
  }

  /// A family is served only if all hosts have it, because its clients would otherwise escape the
  /// steering. A host without any address is omitted, unless its pool has no other.
  private static Result combine(SteeringPlan plan, Map<String, Result> byHost) {
    var failure = byHost.values().stream().flatMap(host -> host.failure().stream()).findFirst();
    var plans = new ArrayList<SteeringPlan>();
    try {
      for (int type : AliasFamilies.TYPES) {
        var addresses = new TreeMap<String, List<String>>();
        byHost.forEach((host, result) -> {
          if (!result.isEmpty()) {
            addresses.put(host, texts(result, type));
          }
        });
        if (!addresses.containsValue(List.of())) {
          plans.add(
              new SteeringPlan(
                  plan.name(),
                  plan.rules(),
                  plan.pools().stream().map(pool -> withAddresses(pool, addresses)).toList()));
        }
      }
    } catch (IllegalArgumentException e) {
      return byHost.values().stream()
          .filter(Result::withdraws)
          .findFirst()
          .orElse(Result.failed(failure.orElse(String.valueOf(e.getMessage()))));
    }
    return plans.isEmpty()
        ? Result.failed("the hosts of " + plan.name() + " have no address family in common")
        : new Result(List.of(), plans, failure)
            .withTtlAtMost(
                byHost.values().stream().mapToInt(Result::ttlSeconds).min().orElseThrow());
  }

  private static List<String> texts(Result host, int type) {
    return host.addresses().stream()
        .map(rdata -> AliasChain.target(ByteString.copyFrom(rdata)))
        .filter(address -> address.type() == type)
        .map(Target::host)
        .sorted()
        .toList();
  }

  private static Pool withAddresses(Pool pool, Map<String, List<String>> addresses) {
    var own = new TreeMap<>(addresses);
    own.keySet().retainAll(pool.targets().stream().map(Target::host).toList());
    return pool.retaining(target -> own.containsKey(target.host()))
        .with(pool.details().withAddresses(own));
  }
}
