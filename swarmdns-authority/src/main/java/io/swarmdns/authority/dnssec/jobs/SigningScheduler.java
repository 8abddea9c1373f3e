package io.swarmdns.authority.dnssec.jobs;

import io.swarmdns.authority.dnssec.ClusterSigner;
import io.swarmdns.authority.dnssec.DnskeyCheck;
import io.swarmdns.authority.dnssec.KeyPropagation;
import io.swarmdns.authority.dnssec.KeyStepCheck;
import io.swarmdns.authority.dnssec.ParentDsMonitor;
import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.dnssec.ZoneKeyGenerator;
import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.Job;
import io.swarmdns.authority.jobs.JobScheduler.KeyedJob;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Schedules [SigningJob] for the signed zones of the placement groups that this node leads. All
/// state is in the zones and in the cluster's settings, so a new leader continues where the
/// previous one stopped. Thread-safe.
///
/// Signing and key maintenance are separate jobs that wake each other, so an unreachable parent
/// zone or name server never delays the renewal of a signature. The zone whose signatures expire
/// first is signed first. Overlay zones have their own [OverlayJob].
public final class SigningScheduler implements GroupEvents.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(SigningScheduler.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration BATCH_DELAY = Duration.ofMillis(200);
  private static final Duration FAILURE_RETRY = Duration.ofMinutes(1);

  /// The maximum number of zones that are signed concurrently. Their edits share log entries, and
  /// [RrsigRenewals] limits the total size of these edits.
  private static final int SIGNING_MAX = 64;

  /// The maximum number of zones whose key maintenance runs concurrently.
  private static final int KEY_MAINTENANCE_MAX = 16;

  /// After the system clock has been changed by more than this, all zones are checked again.
  private static final Duration CLOCK_STEP_MAX = Duration.ofMinutes(1);

  private final JobContext context;
  private final SigningJob job;
  private final Job clockCheck;
  private final KeyedJob<ZoneId> signing;
  private final KeyedJob<ZoneId> keyMaintenance;
  private final Job intake;
  private final OverlayJob overlays;
  private final DefaultSigningJob newZones;
  private final RrsigRenewals renewals = new RrsigRenewals();

  /// Zones that have had a change of keys, policy or leader since their last run began.
  private final Set<ZoneId> changed = ConcurrentHashMap.newKeySet();

  /// When the keys of a zone last changed, until key maintenance has seen the change. The latest
  /// change is handled first, so that an emergency rollover does not queue behind the DS queries of
  /// other zones.
  private final Map<ZoneId, Instant> keyChanges = new ConcurrentHashMap<>();

  /// Whether the leadership or the system clock has changed since all zones were last scheduled.
  private final AtomicBoolean isScheduleOutdated = new AtomicBoolean();

  /// The value of [#clockOffsetMillis] when all zones were last scheduled.
  private volatile long scheduledOffsetMillis;

  private volatile boolean wasClockInDoubt;

  public SigningScheduler(
      JobContext context,
      ClusterSigner signer,
      ZoneKeyGenerator keys,
      ParentZones parents,
      DnskeyCheck servers) {
    this.context = context;
    var scheduler = context.scheduler();
    var digests = new ZonemdJob(context);
    signer.onZonemdDeferred(digests::schedule);
    overlays = new OverlayJob(context, signer, digests::check);
    newZones = new DefaultSigningJob(context, keys, parents);
    var writer = new SignedZoneWriter(context.settings());
    var bootstrapping =
        new DnssecBootstrapping(
            context::cluster, context.locator(), context::heldGroup, keys.random());
    var rollovers =
        new KeyMaintenance(
            context::cluster,
            writer,
            keys,
            new ParentDsMonitor(context::cluster, parents, keys.clock()),
            new KeyStepCheck(context::cluster, signer),
            new KeyPropagation(servers),
            bootstrapping);
    job =
        new SigningJob(
            context::cluster,
            writer,
            signer,
            keys,
            rollovers,
            digests::check,
            bootstrapping,
            scheduler.workers(),
            renewals);
    clockCheck = scheduler.addTimerJob("clock check", this::checkClock);
    intake = scheduler.addJob("signing intake", POLL_INTERVAL, this::intake);
    keyMaintenance =
        scheduler.addKeyedJob(
            "key maintenance", KEY_MAINTENANCE_MAX, FAILURE_RETRY, this::maintainKeys);
    keyMaintenance.rankBy(this::keyMaintenanceRank);
    keyMaintenance.onFailure((zone, e) ->
        LOG.error(
            "key maintenance of {} failed and will be retried: {}", zone, ExceptionText.of(e)));
    signing = scheduler.addKeyedJob("signing", SIGNING_MAX, FAILURE_RETRY, this::sign);
    signing.rankBy(zone -> renewals.rank(zone, now()));
    signing.onFailure((zone, e) ->
        LOG.error("signing {} failed and will be retried: {}", zone, ExceptionText.of(e)));
  }

  public void start() {
    context.rootGroup().state().subscribeSettings((_, keys) -> onSettingsChanged(keys));
    context.events().subscribe(this);
    context.events().subscribe(overlays);
    newZones.start();
  }

  @Override
  public void leadershipChanged() {
    isScheduleOutdated.set(true);
    intake.wake();
  }

  @Override
  public void zoneChanged(
      int group, ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    if (before == null && context.cluster().signedZone(zone).isPresent()) {
      changed.add(zone);
      intake.scheduleWithin(BATCH_DELAY);
    }
  }

  private void onSettingsChanged(Set<SettingKey> keys) {
    for (var key : keys) {

      // A zone that has moved to another placement group may have a different leader.
      // Metadata selects the CDS and CDNSKEY records, and a private zone has no signaling records.
      if (key.getKind() == Kind.SIGNED_ZONE
          || (key.getKind() == Kind.PLACED_ZONE
                  || key.getKind() == Kind.ZONE_METADATA
                  || key.getKind() == Kind.PRIVATE_ZONE)
              && context.cluster().get(Kind.SIGNED_ZONE, key.getName()).isPresent()) {
        var zone = ZoneId.parse(key.getName());
        renewals.prioritize(zone, now());
        keyChanges.put(zone, now());
        changed.add(zone);
        clockCheck.scheduleIfIdle(POLL_INTERVAL);
      }
    }
    if (keys.stream()
        .anyMatch(key -> key.getKind() == Kind.SIGNING_POLICY || key.getKind() == Kind.KEY_SEAL)) {
      changed.addAll(context.zonesWith(Kind.SIGNED_ZONE));
    }
    if (!changed.isEmpty()) {
      intake.scheduleWithin(BATCH_DELAY);
    }
  }

  private Instant now() {
    return job.signer().clock().instant();
  }

  /// The difference between the system clock and the scheduler's monotonic clock.
  private long clockOffsetMillis() {
    return now().toEpochMilli() - context.scheduler().nowMillis();
  }

  private Duration checkClock() {
    if (Math.abs(clockOffsetMillis() - scheduledOffsetMillis) > CLOCK_STEP_MAX.toMillis()
        || job.keys().clock().isInDoubt() != wasClockInDoubt) {
      isScheduleOutdated.set(true);
      intake.wake();
    }
    return POLL_INTERVAL;
  }

  /// Schedules the zones that have changed, or all zones after a change of leadership or of the
  /// system clock.
  private Duration intake() {
    if (isScheduleOutdated.getAndSet(false)) {
      scheduledOffsetMillis = clockOffsetMillis();
      wasClockInDoubt = job.keys().clock().isInDoubt();
      var zones = context.zonesWith(Kind.SIGNED_ZONE);
      zones.forEach(this::recordValidity);
      changed.addAll(zones);
    }
    var due = new ArrayList<Map.Entry<ZoneId, Long>>();
    for (var zone : List.copyOf(changed)) {
      // If the zone's signing job is running, leave the zone in `changed` until the next run,
      // because the running job could still queue names based on the old keys.
      if (!signing.isRunning(zone)) {
        changed.remove(zone);
        renewals.invalidate(zone);
        if (context.ledGroup(zone).isPresent()) {
          due.add(Map.entry(zone, renewals.rank(zone, now())));
        } else {
          signing.schedule(zone, stopSigning(zone));
        }
      }
    }
    // The first runs start before the last zone has been scheduled.
    due.sort(Map.Entry.comparingByValue());
    due.forEach(zone -> signing.schedule(zone.getKey(), Duration.ZERO));
    return changed.isEmpty() ? JobScheduler.NEVER : BATCH_DELAY;
  }

  private void recordValidity(ZoneId id) {
    var lease = context.ledGroup(id).flatMap(group -> group.store().lease(id));
    try (var zone = lease.orElse(null)) {
      if (zone != null) {
        renewals.recordValidity(zone.get(), now());
      }
    }
  }

  private Duration sign(ZoneId zone) throws InterruptedException {
    if (changed.remove(zone)) {
      renewals.invalidate(zone);
    }
    var group = context.ledGroup(zone);
    if (group.isEmpty() || context.cluster().zoneKeys(zone).isEmpty()) {
      return stopSigning(zone);
    }
    var result = context.locks().withLock(zone, () -> job.sign(zone, group.get()));
    if (result instanceof SigningJob.UpToDate) {
      group.get().store().overlays().of(zone).forEach(overlays::wake);
      keyMaintenance.schedule(zone, Duration.ZERO);
    }
    return result.delay();
  }

  private long keyMaintenanceRank(ZoneId zone) {
    var change = keyChanges.get(zone);
    return change == null ? now().toEpochMilli() : -change.toEpochMilli();
  }

  /// Runs without the zone's lock, which would block the zone's renewals during network calls.
  private Duration maintainKeys(ZoneId zone) throws InterruptedException {
    var group = context.ledGroup(zone);

    var change = keyChanges.remove(zone);
    var delay = group.isEmpty() ? Optional.<Duration>empty() : job.maintainKeys(zone, group.get());
    if (delay.isEmpty()) {
      if (change != null && context.cluster().signedZone(zone).isPresent()) {
        keyChanges.putIfAbsent(zone, change);
      }
      signing.schedule(zone, Duration.ZERO);
    }
    return delay.orElse(JobScheduler.NEVER);
  }

  /// Forgets a zone that this node does not sign.
  private Duration stopSigning(ZoneId zone) {
    renewals.forget(zone);
    job.signer().forget(zone);
    job.rollovers().parent().forget(zone);
    keyMaintenance.schedule(zone, JobScheduler.NEVER);
    keyChanges.remove(zone);
    return JobScheduler.NEVER;
  }

  /// The time until the first RRSIG expires in the zones that this node signs; empty if it signs
  /// none.
  public OptionalLong secondsValid() {
    long now = now().getEpochSecond();
    return renewals.firstExpirySeconds().stream().map(end -> end - now).findFirst();
  }
}
