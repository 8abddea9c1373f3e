package io.swarmdns.authority.steer;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.health.HealthView;
import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.KeyedJob;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.authority.submit.DerivationSubmitter;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the steered names current in the placement groups that this node leads. A zone is updated
/// when its notes, a pool, a steering policy, a drain or the verdict of one of its checks changes.
/// Answers fail over without this job; the job updates the default RRsets for secondary servers,
/// and the signed sets of healthy targets. All state is in the zones, so any leader can continue.
/// Thread-safe.
public final class SteeringJob implements GroupEvents.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(SteeringJob.class);

  /// Edits of a zone within this time cause only one run.
  private static final Duration BATCH_DELAY = Duration.ofMillis(50);

  private static final Duration FAILURE_RETRY = Duration.ofSeconds(1);
  private static final Duration PROBLEM_RETRY = Duration.ofSeconds(30);
  private static final int CONCURRENT_MAX = 16;

  /// The result of the last run for a zone.
  private record SteeredZone(Set<Long> checks, List<String> problems) {}

  private final JobContext context;
  private final HealthView health;
  private final KeyedJob<ZoneId> job;

  private final Map<ZoneId, SteeredZone> zones = new ConcurrentHashMap<>();

  public SteeringJob(JobContext context, HealthView health) {
    this.context = context;
    this.health = health;
    job = context.scheduler().addKeyedJob("steering", CONCURRENT_MAX, FAILURE_RETRY, this::run);
  }

  public void start() {
    context.rootGroup().state().subscribeSettings(this::onSettingsChanged);
    health.subscribe(this::onVerdictsChanged);
    context.events().subscribe(this);
  }

  /// Returns the reasons why names in the zones that this node leads are not up to date.
  public List<String> problems() {
    return zones.values().stream().flatMap(zone -> zone.problems.stream()).sorted().toList();
  }

  private void onSettingsChanged(Settings now, Set<SettingKey> keys) {
    if (keys.stream()
        .anyMatch(key ->
            SteeringSettings.isSteering(key) || key.getKind() == SettingKey.Kind.TARGET_DRAIN)) {
      zones.keySet().forEach(this::wake);
    }
  }

  private void onVerdictsChanged(Set<Long> ids) {
    zones.forEach((id, zone) -> {
      // A run in progress may have read the former verdict of a check that is not recorded yet.
      if (job.isRunning(id) || !Collections.disjoint(ids, zone.checks)) {
        wake(id);
      }
    });
  }

  private void wake(ZoneId zone) {
    job.schedule(zone, Duration.ZERO);
  }

  @Override
  public void groupsChanged() {
    context.events().heldGroups().forEach(group -> group.state().setVerdicts(health::verdict));
    zones.keySet().forEach(this::wake);
  }

  @Override
  public void zoneArrived(ZoneVersion zone) {
    if (!zone.notes().isEmpty()) {
      wake(zone.id());
    }
  }

  @Override
  public void zoneChanged(
      int group, ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    if (context.events().leads(group) && GroupEvents.changesNotes(before, after)) {
      job.scheduleWithin(zone, BATCH_DELAY);
    }
  }

  private Duration run(ZoneId id) throws InterruptedException {

    var group = context.ledGroup(id);
    SteeringUpdate update;
    try (var zone = group.flatMap(led -> led.store().lease(id)).orElse(null)) {
      if (zone == null) {
        zones.remove(id);
        return JobScheduler.NEVER;
      }
      // Register the zone before reading the settings and verdicts, so that no change is missed.
      zones.putIfAbsent(id, new SteeredZone(Set.of(), List.of()));
      update =
          new SteeringUpdate(
              zone.get(), context.rootGroup().store().hasher(), context.cluster(), health::verdict);
    }
    if (!update.hasSources()) {
      zones.remove(id);
      return JobScheduler.NEVER;
    }
    return submit(group.orElseThrow(), id, update);
  }

  private Duration submit(GroupContext group, ZoneId zone, SteeringUpdate update)
      throws InterruptedException {
    var problems = new ArrayList<>(update.problems());
    var delay = problems.isEmpty() ? JobScheduler.NEVER : PROBLEM_RETRY;
    var submitter = new DerivationSubmitter(group, context.random());
    for (var batch : update.byAuthor().entrySet()) {
      var outcome = submitter.submit(zone, batch.getKey(), "", batch.getValue());
      if (!(outcome instanceof EditOutcome.Committed)) {
        problems.add("cannot update the steered names of " + zone + ": " + outcome.text());
        delay = FAILURE_RETRY;
      }
    }
    var before = zones.put(zone, new SteeredZone(Set.copyOf(update.checks()), problems));
    if (!problems.isEmpty() && (before == null || !before.problems.equals(problems))) {
      LOG.warn("{} (steering problems in this zone: {})", problems.getFirst(), problems.size());
    }
    return delay;
  }
}
