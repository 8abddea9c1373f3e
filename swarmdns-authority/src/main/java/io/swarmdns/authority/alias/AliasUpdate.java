package io.swarmdns.authority.alias;

import io.swarmdns.authority.health.Verdict;
import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.Derivation;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.SteeredRRset;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;

/// The changes that make the ALIAS records of one zone match the last lookups of their targets.
///
/// @param names the names on which the records depend
/// @param derivations by owner, the derived data that differs from the zone's
/// @param failures by owner, the reason why the addresses may be outdated or incomplete
record AliasUpdate(
    Set<DomainName> names,
    Map<DomainName, Derivation> derivations,
    Map<DomainName, String> failures) {

  AliasUpdate() {
    this(new HashSet<>(), new TreeMap<>(), new TreeMap<>());
  }

  /// @param zone the caller holds a lease
  /// @param steps returns the last lookup of a name, if there has been one
  /// @param verdicts returns the verdict of a health check
  void addAll(
      ZoneVersion zone,
      NameHash hasher,
      Function<DomainName, Optional<AliasStep>> steps,
      LongFunction<Verdict> verdicts) {
    var nodes = new OwnerLookup(hasher);
    var lookup = new ZoneTargetLookup(zone, hasher);
    Function<DomainName, Optional<AliasStep>> recorded =
        name -> {
          names.add(name);
          return steps.apply(name);
        };
    for (var alias : SourceRecord.ownIn(zone)) {
      if (alias.type() == RrType.ALIAS) {
        var owner = alias.owner();
        var result =
            new AliasChain(owner, recorded, type -> lookup.records(owner, type))
                .follow(alias.target(), alias.reach());
        result.failure().ifPresent(reason -> failures.put(owner, reason));
        derivation(zone, alias, result, verdicts)
            .filter(derivation -> !derivation.isApplied(zone, nodes))
            .ifPresent(derivation -> derivations.put(owner, derivation));
      }
    }
  }

  private static Optional<Derivation> derivation(
      ZoneVersion zone,
      SourceRecord alias,
      AliasChain.Result result,
      LongFunction<Verdict> verdicts) {
    if (result.plans().isEmpty()) {
      return Optional.of(result.addresses())
          .filter(addresses -> !addresses.isEmpty() || result.withdraws())
          .map(addresses -> Derivation.addresses(alias, alias.ttlSeconds(), addresses));
    }
    // Once the plans are stored, the steering job maintains their health and default RRsets.
    var stored = SteeredRRset.at(zone, alias.owner());
    boolean isStored =
        stored.stream().allMatch(rrset -> rrset.ttlSeconds() == alias.ttlSeconds())
            && Set.copyOf(stored.stream().map(SteeredRRset::plan).toList())
                .equals(Set.copyOf(result.plans()));
    var healthy = Verdict.healthy(verdicts, stored, result.plans());
    return isStored
        ? Optional.empty()
        : Optional.of(Derivation.steered(alias, alias.ttlSeconds(), result.plans(), healthy));
  }
}
