package io.swarmdns.authority.alias;

import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.AliasFamilies;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Resolves the new ALIAS records of a change that is not committed. Confined to one thread.
public final class AliasPreview {
  private static final int HOPS_MAX = 16;
  private static final int LOOKUPS_MAX = 64;
  private static final int IPV4_BYTES = 4;
  private static final int IPV6_BYTES = 16;

  private final AliasLookups lookups;
  private final Map<DomainName, CompletableFuture<Optional<String>>> byOwner = new TreeMap<>();
  private final Map<DomainName, CompletableFuture<AliasChain.Result>> byTarget = new HashMap<>();

  /// Reads the zone, and starts the other lookups in the background.
  public AliasPreview(AliasLookups lookups, ZoneVersion proposed, List<SourceRecord> aliases) {
    this.lookups = lookups;
    var own = new ZoneTargetLookup(proposed, lookups.served().hasher());
    aliases.forEach(alias -> follow(proposed.id(), own, alias, proposed.notes().at(alias.owner())));
  }

  private void follow(
      ZoneId zone, ZoneTargetLookup own, SourceRecord alias, Map<Integer, RRsetData> notes) {
    var target = lookups.seenFrom(zone, alias.target());
    for (int hops = 0; hops < HOPS_MAX; hops++) {
      boolean isOwn =
          target.name().isAtOrBelow(zone.origin())
              && lookups
                  .visibleZone(target)
                  .filter(other -> other.origin().labelCount() > zone.origin().labelCount())
                  .isEmpty();
      var step = isOwn ? own.find(target.name()) : Optional.<AliasStep>empty();
      if (step.orElse(null) instanceof AliasStep.Redirect next) {
        target = target.withName(next.target());
        continue;
      }
      // A steered name in a zone file has no derived addresses yet.
      if ((step.isEmpty() || own.source(target.name()).isEmpty())
          && (byTarget.size() < LOOKUPS_MAX || byTarget.containsKey(target.name()))) {
        byOwner.put(
            alias.owner(), start(alias, target, step).thenApply(result -> failure(result, notes)));
      }
      return;
    }
  }

  /// @param notes the notes of the record's owner
  private static Optional<String> failure(AliasChain.Result result, Map<Integer, RRsetData> notes) {
    if (result.failure().isPresent()
        || !result.plans().isEmpty()
        || !notes.containsKey(AliasFamilies.FIXED)) {
      return result.failure();
    }
    int wanted = AliasFamilies.isFixed(notes, RrType.A) ? RrType.AAAA : RrType.A;
    int bytes = wanted == RrType.A ? IPV4_BYTES : IPV6_BYTES;
    return result.addresses().stream().anyMatch(address -> address.length == bytes)
        ? Optional.empty()
        : Optional.of(AliasUpdate.missingFamily(wanted));
  }

  private CompletableFuture<AliasChain.Result> start(
      SourceRecord alias, AliasTarget target, Optional<AliasStep> known) {
    var chain =
        new AliasChain(
            alias.owner(),
            name -> known.or(() -> Optional.of(lookups.anywhere(target.withName(name)))),
            _ -> List.of());
    return byTarget.computeIfAbsent(
        target.name(),
        name ->
            CompletableFuture.supplyAsync(
                    () -> chain.follow(name, alias.reach()), Thread::startVirtualThread)
                .completeOnTimeout(
                    AliasChain.Result.failed("the lookup of " + name + " timed out"),
                    AliasJob.WAIT_MAX.toMillis(),
                    TimeUnit.MILLISECONDS));
  }

  /// Returns the reason for each record without a result, by owner. Blocks for a few seconds at
  /// most.
  public Map<DomainName, String> failures() {
    var failures = new TreeMap<DomainName, String>();
    byOwner.forEach(
        (owner, lookup) -> lookup.join().ifPresent(reason -> failures.put(owner, reason)));
    return failures;
  }
}
