package io.swarmdns.authority.catalog;

import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.Job;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.ZoneFileInventory;
import io.swarmdns.proto.CatalogMember;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Synchronizes the catalogs that this cluster consumes or produces. The leader of a catalog zone's
/// placement group does the work and records it in the cluster's settings, so a new leader
/// continues where the previous one stopped. Thread-safe.
public final class CatalogScheduler implements GroupEvents.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogScheduler.class);
  private static final Duration BATCH_DELAY = Duration.ofMillis(500);

  /// The interval between full synchronizations, which also update the warnings of each catalog.
  private static final Duration FULL_SYNC_INTERVAL = Duration.ofMinutes(5);

  private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(2);
  private static final Duration FAILURE_RETRY = Duration.ofSeconds(5);

  private final JobContext context;
  private final Job job;
  private final CatalogConsumer consumer;
  private final MemberZoneRemover remover;
  private final CatalogProducer producer;

  private final AtomicBoolean consumerChanged = new AtomicBoolean(true);
  private final AtomicBoolean producerChanged = new AtomicBoolean();
  private volatile Set<ZoneId> followed = Set.of();
  private long lastFullSyncMillis;
  private ZoneFileInventory lastFiles = ZoneFileInventory.NONE;

  /// The settings before the latest change. The calls of the settings listener are serialized.
  private Settings previous = Settings.EMPTY;

  public CatalogScheduler(JobContext context) {
    this.context = context;
    consumer = new CatalogConsumer(context);
    remover = new MemberZoneRemover(context);
    producer = new CatalogProducer(context);
    job = context.scheduler().addJob("catalog synchronization", FAILURE_RETRY, this::sync);
    job.onFailure(this::onFailure);
  }

  /// Subscribes to settings changes and to the creation and deletion of zones. The synchronization
  /// job does not run until a catalog is configured.
  public void start() {
    context.rootGroup().state().subscribeSettings(this::onSettingChanged);
    context.events().subscribe(this);
  }

  @Override
  public void leadershipChanged() {
    consumerChanged.set(true);
    producerChanged.set(true);
    scheduleSync();
  }

  @Override
  public void zoneChanged(
      int group, ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    // The placement settings report the creations and deletions in other groups.
    if (group == 0 && after == null) {
      producer.onZoneRemoved(zone);
      consumer.onNameReleased();
    } else if (group == 0 && before == null) {
      producer.onZoneChanged(zone);
    }
    if (before == null || after == null || followed.contains(zone)) {
      scheduleSync();
    }
  }

  private void onSettingChanged(Settings now, Set<SettingKey> keys) {
    for (var key : keys) {
      switch (key.getKind()) {
        case FOLLOWED_CATALOG, CATALOG_TEMPLATE -> consumerChanged.set(true);
        case OFFERED_CATALOG -> producerChanged.set(true);
        case ZONE_METADATA -> producer.onZoneChanged(ZoneId.parse(key.getName()));
        case PRIVATE_ZONE -> onPrivacyChanged(now, key.getName());
        case PLACED_ZONE -> onPlacementChanged(now, ZoneId.parse(key.getName()));
        case PRIMARY_SOURCE -> onSettingChanged(now, key.getName());
        default -> {}
      }
      if (now.get(key.getKind(), key.getName()).isEmpty()) {
        consumer.onNameReleased();
      }
    }
    previous = now;
    followed = Set.copyOf(context.zonesWith(Kind.FOLLOWED_CATALOG));
    scheduleSync();
  }

  private void scheduleSync() {
    if (hasWork()) {
      job.scheduleWithin(BATCH_DELAY);
    }
  }

  private void onPrivacyChanged(Settings now, String zone) {
    producer.onZoneChanged(ZoneId.parse(zone));
    if (now.get(Kind.FOLLOWED_CATALOG, zone).isPresent()) {
      consumerChanged.set(true);
    }
  }

  /// The release of a name that was only reserved, after a failed creation, is not a deletion.
  private void onPlacementChanged(Settings now, ZoneId zone) {
    var before = previous.placedZones().get(zone);
    if (before != null && before.getMaker().isEmpty() && !now.placedZones().containsKey(zone)) {
      producer.onZoneRemoved(zone);
    } else {
      producer.onZoneChanged(zone);
    }
  }

  /// Handles a change to a zone's primary source setting.
  private void onSettingChanged(Settings now, String name) {
    var zone = ZoneId.parse(name);
    var member = now.primarySource(zone).map(PrimarySource::getMember);
    boolean isForAnother = member.filter(entry -> !entry.getHeir().isEmpty()).isPresent();
    if (isForAnother || now.get(Kind.FOLLOWED_CATALOG, name).isPresent()) {
      consumerChanged.set(true);
    }
    if (member.filter(CatalogMember::getLeaving).isPresent()) {
      remover.onSourceChanged(zone);
    }
  }

  private boolean hasWork() {
    return !context.cluster().all(Kind.FOLLOWED_CATALOG).isEmpty()
        || !context.cluster().all(Kind.OFFERED_CATALOG).isEmpty()
        || remover.hasWork();
  }

  private Duration sync() throws InterruptedException {
    var files = context.rootGroup().state().zoneFileInventory();
    if (hasWork() && files.status() != ZoneFileInventory.Status.LOADING) {
      if (!files.equals(lastFiles)) {
        lastFiles = files;
        consumerChanged.set(true);
        producerChanged.set(true);
      }
      remover.removeDue();
      consumer.sync(isFullSyncDue());
      producer.sync(producerChanged.getAndSet(false));
    }
    // The next run retries rejected edits, and notices changes of the zone files.
    return hasWork() ? RECHECK_INTERVAL : JobScheduler.NEVER;
  }

  private void onFailure(RuntimeException e) {
    consumerChanged.set(true);
    producerChanged.set(true);
    LOG.warn(
        "catalog synchronization failed and will be retried in a few seconds: {}",
        ExceptionText.of(e));
  }

  private boolean isFullSyncDue() {
    long now = context.scheduler().nowMillis();
    if (consumerChanged.getAndSet(false)
        || now - lastFullSyncMillis > FULL_SYNC_INTERVAL.toMillis()) {
      lastFullSyncMillis = now;
      return true;
    }
    return false;
  }
}
