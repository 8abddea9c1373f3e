package io.swarmdns.authority.alias;

import io.swarmdns.authority.health.SteeringDeriver;
import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.store.AliasFamilies;
import io.swarmdns.zone.store.Derivation;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.SteeredRRset;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/// The changes that make the ALIAS records of one zone match the last lookups of their targets.
///
/// @param names the names on which the records depend
/// @param derivations by owner, the derived data that differs from the zone's
/// @param failures by owner, the reason why the addresses may be outdated or incomplete
/// @param pending the owners whose targets await their first lookup
record AliasUpdate(
    Set<DomainName> names,
    Map<DomainName, Derivation> derivations,
    Map<DomainName, String> failures,
    Set<DomainName> pending) {
  AliasUpdate() {
    this(new HashSet<>(), new TreeMap<>(), new TreeMap<>(), new HashSet<>());
  }

  /// @param zone the caller holds a lease
  /// @param steps returns the last lookup of a name, if there has been one
  void addAll(
      ZoneVersion zone,
      NameHash hasher,
      Function<DomainName, Optional<AliasStep>> steps,
      SteeringDeriver deriver) {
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
        var hosts = new SteeredHosts(owner, recorded, SteeredRRset.at(zone, owner));
        var result =
            new AliasChain(
                    owner,
                    recorded,
                    type -> lookup.records(owner, type),
                    (plan, reach) -> resolve(hosts, plan, reach))
                .follow(alias.target(), alias.reach())
                .withTtlAtMost(alias.ttlSeconds());
        result.failure().ifPresent(reason -> failures.put(owner, reason));
        if (result.equals(AliasChain.Result.PENDING)) {
          pending.add(owner);
        }
        derivation(zone, alias, result, deriver)
            .map(derivation ->
                result.withdraws()
                    ? derivation
                    : withMissingFamilies(derivation, result, zone, nodes))
            .filter(derivation -> !derivation.isApplied(zone, nodes))
            .ifPresent(derivation -> derivations.put(owner, derivation));
      }
    }
  }

  private Optional<AliasChain.Result> resolve(
      SteeredHosts hosts, SteeringPlan plan, HealthCheck.Reach reach) {
    var result = hosts.resolve(plan, reach);
    if (result.isEmpty()) {
      failures.put(
          hosts.owner(),
          "a host of "
              + plan.name()
              + " is steered itself, so the record follows only the default host");
    }
    return result;
  }

  private static Optional<Derivation> derivation(
      ZoneVersion zone, SourceRecord alias, AliasChain.Result result, SteeringDeriver deriver) {
    if (result.isEmpty() && !result.withdraws()) {
      return Optional.empty();
    }
    var plans =
        result.plans().stream()
            .filter(plan ->
                !AliasFamilies.isFixed(zone.notes().at(alias.owner()), plan.types().getFirst()))
            .toList();
    if (plans.isEmpty()) {
      return Optional.of(Derivation.addresses(alias, result.ttlSeconds(), result.addresses()));
    }
    // Once the plans are stored, the steering job maintains their health and default RRsets.
    var stored = SteeredRRset.at(zone, alias.owner());
    boolean isStored =
        stored.stream().allMatch(rrset -> rrset.ttlSeconds() == result.ttlSeconds())
            && Set.copyOf(stored.stream().map(SteeredRRset::plan).toList())
                .equals(Set.copyOf(plans));
    return isStored
        ? Optional.empty()
        : Optional.of(deriver.derive(alias, result.ttlSeconds(), stored, plans));
  }

  /// Records why a family has no addresses, where the other family would suggest the wrong reason.
  private Derivation withMissingFamilies(
      Derivation derivation, AliasChain.Result result, ZoneVersion zone, OwnerLookup nodes) {
    var owner = derivation.source().owner();
    var notes = zone.notes().at(owner);
    var rrsets = new HashMap<>(derivation.rrsets());
    for (int type : AliasFamilies.TYPES) {
      if (rrsets.containsKey(type) || AliasFamilies.isFixed(notes, type)) {
        continue;
      }
      if (result.failedTypes().contains(type)
          && AliasFamilies.unresolved(zone, owner, nodes).contains(type)) {
        rrsets.put(NoteKind.NO_ADDRESSES.on(type), AliasFamilies.UNKNOWN);
      } else if (notes.containsKey(AliasFamilies.FIXED)) {
        rrsets.put(NoteKind.NO_ADDRESSES.on(type), AliasFamilies.ABSENT);
        failures.putIfAbsent(owner, missingFamily(type));
      }
    }
    return new Derivation(derivation.source(), rrsets);
  }

  static String missingFamily(int type) {
    return "the target has no %s record, and the name has its own records of the other family"
        .formatted(RecordTypes.name(type));
  }
}
