package io.swarmdns.authority.alias;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.health.SteeringDeriver;
import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.KeyedJob;
import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.authority.submit.DerivationSubmitter;
import io.swarmdns.proto.AliasStatus;
import io.swarmdns.proto.AliasStatusRequest;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Keeps the addresses of the ALIAS records current in the placement groups that this node leads.
/// Thread-safe.
///
/// Each name that ALIAS records depend on is looked up once, regardless of how many records need
/// it. A changed result updates the dependent zones, with one edit per zone. Queries to resolvers
/// are a separate job, so that a slow resolver does not delay the targets in the cluster.
public final class AliasJob implements GroupEvents.Listener {
  /// The time for which a client waits for the first lookup of a target; enough for one lost
  /// datagram.
  static final Duration WAIT_MAX = Duration.ofSeconds(3);

  private static final String AUTHOR = "alias";

  private static final Duration RETRY = Duration.ofSeconds(2);

  /// Changes of a target's zone within this time cause one round of lookups.
  private static final Duration BATCH_DELAY = Duration.ofMillis(100);

  private static final int CONCURRENT_MAX = 64;

  private final JobContext context;
  private final AliasLookups lookups;
  private final AliasTable table;
  private final KeyedJob<AliasTarget> clusterLookup;
  private final KeyedJob<AliasTarget> resolution;
  private final KeyedJob<ZoneId> zoneUpdate;
  private final KeyedJob<DomainName> targetZoneChange;

  private final AliasResults results;

  public AliasJob(AliasLookups lookups, InstantSource clock) {
    results = new AliasResults(clock);
    this.lookups = lookups;
    context = lookups.context();
    var scheduler = context.scheduler();
    clusterLookup = scheduler.addKeyedJob("ALIAS lookup", CONCURRENT_MAX, RETRY, this::lookUp);
    resolution = scheduler.addKeyedJob("ALIAS resolution", CONCURRENT_MAX, RETRY, this::resolve);
    zoneUpdate = scheduler.addKeyedJob("ALIAS update", CONCURRENT_MAX, RETRY, this::update);
    targetZoneChange = scheduler.addKeyedJob("ALIAS targets", 1, RETRY, this::scheduleLookups);
    table = new AliasTable(target -> clusterLookup.schedule(target, Duration.ZERO));
  }

  public void start() {
    context.rootGroup().state().subscribeSettings((_, keys) -> keys.forEach(this::onSetting));
    context.events().subscribe(this);
  }

  /// An ALIAS record whose addresses could not be updated.
  ///
  /// @param description the owner, the reason and the start time
  public record Failure(DomainName owner, String description) {}

  /// Returns the failures, ordered by zone and owner.
  public List<Failure> failures() {
    return results.failures();
  }

  public AliasLookups lookups() {
    return lookups;
  }

  /// Returns the report of the zone's leader, or empty if no leader replies in time. Blocks.
  public Optional<AliasStatus> status(AliasStatusRequest request) throws InterruptedException {
    var zone = ZoneId.parse(request.getOrigin());
    return context.ledGroup(zone).isPresent()
        ? ownStatus(request)
        : AliasTargetService.status(
            lookups.holders().apply(context.locator().groupOf(zone).orElse(0)), request);
  }

  Optional<AliasStatus> ownStatus(AliasStatusRequest request) throws InterruptedException {
    var zone = ZoneId.parse(request.getOrigin());
    var group = context.ledGroup(zone);
    if (group.isEmpty()) {
      return Optional.empty();
    }
    zoneUpdate.schedule(zone, Duration.ZERO);
    return results
        .await(zone, request, WAIT_MAX)
        .map(failures ->
            AliasStatus.newBuilder()
                .setIndex(group.get().state().visibleIndex())
                .addAllFailures(failures)
                .build());
  }

  private void onSetting(SettingKey key) {

    if (key.getKind() == Kind.VIEW) {
      onTargetZoneChanged(DomainName.ROOT);
    } else if (key.getKind() == Kind.PLACED_ZONE || key.getKind() == Kind.PRIVATE_ZONE) {
      var zone = ZoneId.parse(key.getName());
      if (key.getKind() == Kind.PRIVATE_ZONE) {
        zoneUpdate.schedule(zone, Duration.ZERO);
      }
      onTargetZoneChanged(zone.origin());
    }
  }

  @Override
  public void groupsChanged() {
    onTargetZoneChanged(DomainName.ROOT);
    table.zones().forEach(zone -> zoneUpdate.schedule(zone, Duration.ZERO));
  }

  @Override
  public void zoneArrived(ZoneVersion zone) {
    if (!zone.notes().isEmpty()) {
      zoneUpdate.schedule(zone.id(), Duration.ZERO);
    }
  }

  @Override
  public void zoneChanged(
      int group, ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    if (context.events().leads(group) && GroupEvents.changesNotes(before, after)) {
      zoneUpdate.schedule(zone, Duration.ZERO);
    }
    onTargetZoneChanged(zone.origin());
  }

  private void onTargetZoneChanged(DomainName origin) {
    if (table.hasNamesAtOrBelow(origin)) {
      targetZoneChange.scheduleWithin(origin, BATCH_DELAY);
    }
  }

  private Duration scheduleLookups(DomainName origin) {
    table.namesAtOrBelow(origin).forEach(target -> clusterLookup.schedule(target, Duration.ZERO));
    return JobScheduler.NEVER;
  }

  private Duration lookUp(AliasTarget target) {
    if (!table.isNeeded(target)) {
      return JobScheduler.NEVER;
    }
    var result = lookups.inCluster(target);
    if (result.step().isPresent()) {
      scheduleUpdates(table.putInternal(target, result.step().get()));
    } else if (table.markExternal(target)) {
      resolution.schedule(target, Duration.ZERO);
    }
    return result.refresh();
  }

  private Duration resolve(AliasTarget target) {
    if (!table.isExternal(target)) {
      return JobScheduler.NEVER;
    }
    var result = lookups.atResolver(target);
    scheduleUpdates(table.putExternal(target, result.step().orElseThrow()));
    return result.refresh();
  }

  private void scheduleUpdates(List<ZoneId> zones) {
    zones.forEach(zone -> zoneUpdate.schedule(zone, Duration.ZERO));
  }

  /// Returns the last lookup of a name, unless a zone on this node has a newer result. The table
  /// lags by [#BATCH_DELAY], and one change can write both an ALIAS record and its target.
  ///
  /// @param outdated receives the target if its last lookup is outdated
  private Optional<AliasStep> currentStep(
      ZoneId zone, AliasTarget target, Set<AliasTarget> outdated) {
    var last = table.use(zone, target);
    var current = last.isPresent() ? lookups.inHeldZone(target) : last;
    if (current.isEmpty() || current.equals(last)) {
      return last;
    }
    outdated.add(target);
    return current;
  }

  private Duration update(ZoneId id) throws InterruptedException {
    var group = context.ledGroup(id);
    var update = new AliasUpdate();
    var apex = lookups.seenFrom(id, id.origin());
    var steps = new HashMap<DomainName, Optional<AliasStep>>();
    var outdated = new HashSet<AliasTarget>();
    int serial = 0;
    try (var zone = group.flatMap(led -> led.store().lease(id)).orElse(null)) {
      if (zone != null) {
        serial = zone.get().serial();
        var deriver =
            new SteeringDeriver(
                group.orElseThrow().state().verdicts(),
                context.cluster(),
                zone.get().steeringScopes());
        update.addAll(
            zone.get(),
            lookups.served().hasher(),
            name ->
                steps.computeIfAbsent(name, _ -> currentStep(id, apex.withName(name), outdated)),
            deriver);
      }
    }
    table.retain(id, update.names().stream().map(apex::withName).collect(Collectors.toSet()));

    // The table reports only its own changes, so the update is repeated until the table agrees.
    outdated.forEach(target -> clusterLookup.schedule(target, Duration.ZERO));
    var delay = outdated.isEmpty() ? JobScheduler.NEVER : BATCH_DELAY;
    if (!update.derivations().isEmpty()) {
      var outcome =
          new DerivationSubmitter(group.orElseThrow(), context.random())
              .submit(
                  id, AUTHOR, "ALIAS targets resolved", List.copyOf(update.derivations().values()));
      if (!(outcome instanceof EditOutcome.Committed)) {
        var reason = "cannot commit the addresses: " + outcome.text();
        update.derivations().keySet().forEach(owner -> update.failures().put(owner, reason));
        delay = RETRY;
      }
    }
    results.put(id, serial, update);
    return delay;
  }
}
