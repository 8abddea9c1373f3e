package io.swarmdns.authority.alias;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.AddressGuard;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.text.RdataText;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Follows an ALIAS record to its addresses, and decides what its owner serves.
///
/// @param steps returns the last lookup of a name, or empty if the first one has not finished
/// @param served returns the RDATA of the owner's current records of a type
/// @param steeredHosts resolves the plan of a steered CNAME record; returns empty to follow the
///   default RRset instead
record AliasChain(
    DomainName owner,
    Function<DomainName, Optional<AliasStep>> steps,
    IntFunction<List<byte[]>> served,
    BiFunction<SteeringPlan, Reach, Optional<Result>> steeredHosts) {

  private static final int LENGTH_MAX = 16;

  private static final String NOT_PUBLIC =
      "the target has addresses that are not public, which an ALIAS record of a restricted key"
          + " does not yield";

  /// What the owner serves: either addresses or plans. If both are empty, the owner keeps its
  /// current records, unless they are withdrawn.
  ///
  /// @param ttlSeconds the lowest TTL in the chain
  /// @param failedTypes the address types whose lookups have failed
  record Result(
      List<byte[]> addresses,
      List<SteeringPlan> plans,
      Optional<String> failure,
      boolean withdraws,
      int ttlSeconds,
      Set<Integer> failedTypes) {
    static final Result PENDING = new Result(List.of(), List.of(), Optional.empty());

    Result(List<byte[]> addresses, List<SteeringPlan> plans, Optional<String> failure) {
      this(addresses, plans, failure, false, AliasStep.NO_TTL, Set.of());
    }

    static Result failed(String reason) {
      return new Result(List.of(), List.of(), Optional.of(reason));
    }

    boolean isEmpty() {
      return addresses.isEmpty() && plans.isEmpty();
    }

    Result withTtlAtMost(int seconds) {
      return isEmpty()
          ? this
          : new Result(
              addresses, plans, failure, withdraws, Math.min(ttlSeconds, seconds), failedTypes);
    }
  }

  AliasChain(
      DomainName owner,
      Function<DomainName, Optional<AliasStep>> steps,
      IntFunction<List<byte[]>> served) {
    this(owner, steps, served, (_, _) -> Optional.empty());
  }

  Result follow(DomainName target, Reach allowed) {
    var visited = new LinkedHashSet<>(List.of(owner));
    var name = target;
    var reach = allowed;
    int ttl = AliasStep.NO_TTL;
    while (visited.size() <= LENGTH_MAX && visited.add(name)) {
      switch (steps.apply(name).orElse(null)) {
        case null -> {
          return Result.PENDING;
        }
        case AliasStep.Failed(var reason, _) -> {
          return Result.failed(reason);
        }
        case AliasStep.Hidden hidden -> {
          return new Result(
              List.of(), List.of(), Optional.of(hidden.reason()), true, ttl, Set.of());
        }
        case AliasStep.Redirect next -> {
          name = next.target();
          reach = reach == Reach.ANY ? next.reach() : reach;
          ttl = Math.min(ttl, next.ttlSeconds());
          var steered =
              next.hosts().isEmpty()
                  ? Optional.<Result>empty()
                  : steeredHosts.apply(next.hosts().get(), reach);
          if (steered.isPresent()) {
            return steered.get().withTtlAtMost(ttl);
          }
        }
        case AliasStep.Found found -> {
          if (found.cnames().stream().anyMatch(visited::contains)) {
            return Result.failed("the CNAME chain of " + name + " leads back to an ALIAS record");
          }
          var result =
              found.plans().isEmpty() ? addresses(name, found, reach) : plans(found, reach);
          return result.withTtlAtMost(Math.min(ttl, found.ttlSeconds()));
        }
      }
    }
    return Result.failed(
        "the chain is a loop or has more than %d names: %s -> %s"
            .formatted(
                LENGTH_MAX,
                visited.stream().map(DomainName::toString).collect(Collectors.joining(" -> ")),
                name));
  }

  private Result addresses(DomainName name, AliasStep.Found found, Reach reach) {
    var addresses = new ArrayList<byte[]>();
    var failure = found.errors().values().stream().findFirst();
    for (var rdata : found.addresses()) {
      if (isAllowed(target(rdata), reach)) {
        addresses.add(rdata.toByteArray());
      } else {
        failure = Optional.of(NOT_PUBLIC);
      }
    }
    if (addresses.isEmpty()) {
      return Result.failed(failure.orElse(name + " has no A or AAAA record"));
    }
    found.errors().keySet().forEach(type -> addresses.addAll(served.apply(type)));
    return new Result(
        addresses, List.of(), failure, false, AliasStep.NO_TTL, found.errors().keySet());
  }

  /// If only one address family is steered, the addresses of the other become a plan too.
  private static Result plans(AliasStep.Found found, Reach reach) {
    var plans = new ArrayList<>(found.plans());
    var fixed = found.addresses().stream().sorted(ByteString.unsignedLexicographicalComparator());
    var targets = fixed.map(AliasChain::target).toList();
    if (targets.size() > Pool.TARGETS_MAX) {
      return Result.failed("the target is steered and has too many other addresses");
    }
    if (!targets.isEmpty()) {
      plans.add(SteeringPlan.of(new Pool("alias", targets, Optional.empty(), 1, Pool.Mode.ALL)));
    }
    return plans.stream().flatMap(AliasChain::targets).allMatch(target -> isAllowed(target, reach))
        ? new Result(List.of(), plans, Optional.empty())
        : Result.failed(NOT_PUBLIC);
  }

  static Stream<Target> targets(SteeringPlan plan) {
    return plan.pools().stream()
        .flatMap(pool -> pool.rdata(pool.targets()).stream())
        .map(ByteString::copyFrom)
        .map(AliasChain::target);
  }

  static Target target(ByteString rdata) {
    return new Target(
        RdataText.of(rdata.size() == 4 ? RrType.A : RrType.AAAA, rdata.toByteArray()));
  }

  static boolean isPublic(ByteString rdata) {
    return isAllowed(target(rdata), Reach.PUBLIC_ONLY);
  }

  private static boolean isAllowed(Target target, Reach reach) {
    return reach == Reach.ANY || target.address().filter(AddressGuard::isPublic).isPresent();
  }
}
