package io.swarmdns.cluster.health;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.PlanCodec;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.steer.TargetCheck;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.PrivacyMark;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.store.ZoneStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Collects the pools that this node knows: those in the settings, and the copies in the plans of
/// the zones that it holds. LUA records and restored zones have only such copies. Thread-safe.
final class PoolCatalog {
  /// A drain or a failover changes many zones in a row, and each scan visits all of them.
  private static final long SCAN_DELAY_MILLIS = 100;

  /// A zone is in two stores while it moves to another placement group.
  private record StoredZone(ZoneStore store, ZoneId zone) {}

  /// Identifies copies of a pool, which may have the targets of only one address family.
  private record PoolMember(String pool, Optional<TargetCheck> check, Target target) {}

  private final Executor executor;
  private final Consumer<List<KnownPool>> listener;
  private final Map<StoredZone, ZoneNotes> steeredZones = new ConcurrentHashMap<>();
  private final AtomicBoolean isScheduled = new AtomicBoolean();
  private volatile Settings settings = Settings.EMPTY;

  /// The pools of each zone at the last scan.
  private volatile Map<StoredZone, ZoneScan> scans = Map.of();

  private record ZoneScan(ZoneNotes notes, List<KnownPlan> plans, List<KnownPool> pools) {}

  /// @param executor runs the scans, which take too long for the thread that commits changes
  /// @param listener receives all pools after each scan
  PoolCatalog(Executor executor, Consumer<List<KnownPool>> listener) {
    this.executor = executor;
    this.listener = listener;
  }

  /// Includes the zones of a store, which must still be empty.
  @SuppressWarnings("ReferenceEquality") // an edit that changes no note keeps the same object
  void watch(ZoneStore store) {
    store.addListener((zone, before, after) -> {
      if (after != null && after.hasSteering()) {
        if (steeredZones.put(new StoredZone(store, zone), after.notes()) != after.notes()) {
          scheduleScan();
        }
      } else if (before != null && before.hasSteering()) {
        steeredZones.remove(new StoredZone(store, zone));
        scheduleScan();
      }
    });
  }

  List<KnownPlan> plans() {
    return scans.values().stream().flatMap(zone -> zone.plans().stream()).toList();
  }

  void setSettings(Settings changed) {
    settings = changed;
    scheduleScan();
  }

  private void scheduleScan() {
    if (isScheduled.compareAndSet(false, true)) {
      CompletableFuture.delayedExecutor(SCAN_DELAY_MILLIS, TimeUnit.MILLISECONDS, executor)
          .execute(this::scan);
    }
  }

  @SuppressWarnings("ReferenceEquality") // a deep comparison would cost as much as the scan
  private synchronized void scan() {
    isScheduled.set(false);
    var pools = new ArrayList<KnownPool>();
    SteeringSettings.pools(settings).forEach(pool -> pools.add(new KnownPool(pool.name(), pool)));
    var next = new HashMap<StoredZone, ZoneScan>();
    steeredZones.forEach((zone, notes) -> {
      var last = scans.get(zone);
      next.put(zone, last != null && last.notes() == notes ? last : scanZone(zone.zone(), notes));
    });
    scans = next;
    var seen = new HashSet<PoolMember>();
    pools.forEach(known -> seen.addAll(members(known.pool())));
    next.values().stream()
        .flatMap(zone -> zone.pools().stream())
        .sorted(Comparator.comparing(KnownPool::isHidden).thenComparing(KnownPool::label))
        .filter(known -> seen.addAll(members(known.pool())))
        .forEach(pools::add);
    listener.accept(pools);
  }

  private static List<PoolMember> members(Pool pool) {
    return pool.targets().stream()
        .map(it -> new PoolMember(pool.name(), pool.checkOf(it), it))
        .toList();
  }

  /// Decodes each distinct plan once, because thousands of names may have the same plan.
  private static ZoneScan scanZone(ZoneId zone, ZoneNotes notes) {
    boolean isHidden =
        !zone.isInDefaultView() || notes.at(zone.origin()).containsKey(PrivacyMark.TYPE);
    var plans = new LinkedHashMap<RRsetData, KnownPlan>();
    notes.forEach((owner, type, note) -> {
      if (NoteKind.PLAN.has(type)) {
        plans.computeIfAbsent(
            note,
            _ ->
                new KnownPlan(
                    zone,
                    notes.at(zone.origin()).containsKey(NoteKind.OVERLAY.on(RrType.SOA)),
                    owner,
                    PlanCodec.decode(note.records().getFirst())));
      }
    });
    var pools =
        plans.values().stream()
            .flatMap(known ->
                known.plan().pools().stream()
                    .map(pool ->
                        new KnownPool(pool.name() + " at " + known.owner(), pool, isHidden)));
    return new ZoneScan(notes, List.copyOf(plans.values()), pools.toList());
  }
}
