package io.swarmdns.cluster.stats;

import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.proto.TargetCredits;
import io.swarmdns.proto.TargetCredits.Credit;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.Zone;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.usage.UsageKeys;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/// Credits the use of ALIAS records to their targets in the cluster, which no resolver queries. A
/// chain that leaves this node's zones continues at a node that holds the next zone. Thread-safe.
final class AliasCredits {
  private static final int HOPS_MAX = 16;
  private static final int SENT_AT_ONCE_MAX = 2_000;

  private final ServedZones served;
  private final UsageKeys keys;
  private final LastQueryTimes times;
  private final UsageRates rates;
  private final Set<ZoneId> changedZones = ConcurrentHashMap.newKeySet();
  private final Map<ZoneId, List<Long>> keysByZone = new HashMap<>();

  /// The address RRsets that are derived from ALIAS records.
  private final Map<Long, Alias> aliases = new HashMap<>();

  /// The credits for other nodes, by their target: a credit without a time and queries.
  private final Map<Credit, Credit> outgoing = new HashMap<>();

  private static final class Alias {
    final Credit target;
    long creditedSeconds;
    long queries;

    Alias(Credit target) {
      this.target = target;
    }
  }

  AliasCredits(ServedZones served, UsageKeys keys, LastQueryTimes times, UsageRates rates) {
    this.served = served;
    this.keys = keys;
    this.times = times;
    this.rates = rates;
  }

  /// Does not block.
  void zoneChanged(ZoneId zone) {
    changedZones.add(zone);
  }

  synchronized void sampled(long key, int weight) {
    var alias = aliases.get(key);
    if (alias != null) {
      alias.queries += weight;
    }
  }

  /// Passes on the answers since the last call.
  synchronized void collect() {
    for (var zone : List.copyOf(changedZones)) {
      changedZones.remove(zone);
      index(zone);
    }
    var due = new HashMap<Credit, Credit>();
    aliases.forEach((key, alias) -> {
      long seconds = times.lastSeconds(key);
      if (seconds > alias.creditedSeconds || alias.queries > 0) {
        add(
            due,
            alias.target.toBuilder().setTimeSeconds(seconds).setQueries(alias.queries).build());
        alias.creditedSeconds = seconds;
        alias.queries = 0;
      }
    });
    credit(due.values());
  }

  private void index(ZoneId id) {
    var found = new HashMap<Long, Credit>();
    try (var zone = served.lease(id).orElse(null)) {
      if (zone != null) {
        SourceRecord.in(zone.get()).stream()
            .filter(source -> source.type() == RrType.ALIAS)
            .forEach(source -> {
              var target = targetOf(zone.get(), source);
              ZoneTargetLookup.ADDRESS_TYPES.forEach(
                  type -> found.put(keys.of(id, source.owner(), type), target));
            });
      }
    }
    keysByZone.getOrDefault(id, List.of()).stream()
        .filter(key -> !found.containsKey(key))
        .forEach(aliases::remove);
    keysByZone.compute(id, (_, _) -> found.isEmpty() ? null : List.copyOf(found.keySet()));
    found.forEach((key, target) ->
        aliases.merge(
            key, new Alias(target), (old, next) -> old.target.equals(target) ? old : next));
  }

  /// An overlay inherits an ALIAS record with the addresses that were resolved for its base.
  private Credit targetOf(ZoneVersion zone, SourceRecord alias) {
    var resolved =
        OverlayRules.isInherited(zone, alias.owner(), RrType.ALIAS)
            ? ZoneId.of(zone.origin())
            : zone.id();
    return Credit.newBuilder()
        .setView(resolved.view())
        .setName(alias.target().toString())
        .setPrivateZone(served.isPrivate(resolved) ? resolved.toString() : "")
        .build();
  }

  /// Follows the chains hop by hop, and merges those that meet, so that pools of aliases cannot
  /// multiply the work.
  synchronized void credit(Collection<Credit> credits) {
    var due = credits;
    while (!due.isEmpty()) {
      var next = new HashMap<Credit, Credit>();
      for (var credit : due) {
        if (credit.getHops() >= 0 && credit.getHops() < HOPS_MAX) {
          creditName(credit)
              .forEach(name ->
                  add(
                      next,
                      credit.toBuilder().setName(name).setHops(credit.getHops() + 1).build()));
        }
      }
      due = next.values();
    }
  }

  /// Credits the RRsets that answer a name, and returns the names to which they lead.
  private List<String> creditName(Credit credit) {
    var id = zoneOf(credit).map(Zone::id).orElse(null);
    if (id == null) {
      return List.of();
    }
    try (var zone = served.lease(id).orElse(null)) {
      if (zone == null) {
        add(outgoing, credit);
        return List.of();
      }
      var name = DomainName.parse(credit.getName());
      var lookup = new ZoneTargetLookup(zone.get(), served.hasher());
      lookup
          .owner(name)
          .ifPresent(owner -> {
            boolean isDname = !owner.equals(name) && name.isAtOrBelow(owner);
            for (int type : isDname ? List.of(RrType.DNAME) : SourceRecord.DERIVED_TYPES) {
              if (!lookup.records(owner, type).isEmpty()) {
                times.merge(keys.of(id, owner, type), credit.getTimeSeconds());
                rates.add(keys.of(id, owner, type), credit.getQueries());
              }
            }
          });
      return lookup.find(name).orElse(null) instanceof AliasStep.Redirect next
          ? next.hosts()
              .map(plan ->
                  plan.pools().stream()
                      .flatMap(pool -> pool.targets().stream())
                      .map(Target::host)
                      .toList())
              .orElse(List.of(next.target().toString()))
          : List.of();
    }
  }

  /// An ALIAS record sees no private zone except its own.
  private Optional<Zone> zoneOf(Credit credit) {
    var zones = served.current();
    return served
        .views()
        .closest(
            credit.getView(),
            DomainName.parse(credit.getName()),
            id ->
                zones.get(id) != null
                    && (!served.isPrivate(id) || id.toString().equals(credit.getPrivateZone())))
        .map(zones::get);
  }

  private static void add(Map<Credit, Credit> all, Credit credit) {
    all.merge(
        credit.toBuilder().clearTimeSeconds().clearQueries().build(),
        credit,
        (one, other) ->
            one.toBuilder()
                .setTimeSeconds(Math.max(one.getTimeSeconds(), other.getTimeSeconds()))
                .setQueries(one.getQueries() + other.getQueries())
                .build());
  }

  /// Sends the credits for other nodes, and keeps those that were not delivered. Blocks.
  void send(BiPredicate<Integer, TargetCredits> toGroup) {
    List<Credit> waiting;
    synchronized (this) {
      waiting = List.copyOf(outgoing.values());
      outgoing.clear();
    }
    waiting.stream()
        .collect(Collectors.groupingBy(credit -> zoneOf(credit).map(Zone::group).orElse(0)))
        .forEach((group, credits) ->
            credits.stream()
                .gather(Gatherers.windowFixed(SENT_AT_ONCE_MAX))
                .filter(batch ->
                    !toGroup.test(group, TargetCredits.newBuilder().addAllCredits(batch).build()))
                .forEach(this::credit));
  }
}
