package io.swarmdns.authority.catalog;

import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.CatalogMember;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps what catalogs bring, and the catalogs that this swarm offers. Each is kept by the node
/// that leads its zone's placement group, and what is done stands in the swarm's settings, so that
/// the next leader goes on. Thread-safe.
public final class CatalogScheduler {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogScheduler.class);
  private static final long POLL_MILLIS = 500;

  /// What stood in the way of a member may be gone.
  private static final long FULL_SYNC_NANOS = TimeUnit.MINUTES.toNanos(5);

  /// After a failure, such as that nobody leads.
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final CatalogContext context;
  private final CatalogConsumer consumer;
  private final MemberZoneRemover remover;
  private final CatalogProducer producer;
  private final AtomicBoolean started = new AtomicBoolean();
  private final AtomicBoolean polling = new AtomicBoolean();
  private final AtomicBoolean isChanged = new AtomicBoolean(true);
  private final AtomicBoolean producerChanged = new AtomicBoolean();
  private volatile long lastFullSyncNanos = System.nanoTime();
  private volatile long failedNanos = lastFullSyncNanos - RETRY_NANOS;

  public CatalogScheduler(CatalogContext context) {
    this.context = context;
    consumer = new CatalogConsumer(context);
    remover = new MemberZoneRemover(context);
    producer = new CatalogProducer(context);
  }

  /// Begins, and ends with the timer. Until there is a catalog no thread is woken.
  public void start() {
    context.rootGroup().state().subscribeSettings(this::onSettingChanged);
    context
        .rootGroup()
        .store()
        .subscribe((zone, before, after) -> {
          if (before == null || after == null) {
            producer.onZoneChanged(zone);
          }
        });
  }

  private void startPolling() {
    if (started.getAndSet(true)) {
      return;
    }
    try {
      var _ =
          context
              .timer()
              .scheduleWithFixedDelay(
                  this::scheduleSync, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      LOG.debug("the node is closing");
    }
  }

  private void onSettingChanged(Settings now, Set<SettingKey> keys) {
    for (var key : keys) {
      switch (key.getKind()) {
        case FOLLOWED_CATALOG, CATALOG_TEMPLATE -> isChanged.set(true);
        case OFFERED_CATALOG -> producerChanged.set(true);
        case PLACED_ZONE -> producer.onZoneChanged(DomainName.parse(key.getName()));
        case PRIMARY_SOURCE -> onSettingChanged(now, key.getName());
        default -> {}
      }
    }
    if (context.hasCatalogs() || remover.hasWork()) {
      startPolling();
    }
  }

  /// Where a zone comes from has changed.
  private void onSettingChanged(Settings now, String name) {
    var zone = DomainName.parse(name);
    var member = now.primarySource(zone).map(PrimarySource::getMember);
    boolean isForAnother = member.filter(entry -> !entry.getHeir().isEmpty()).isPresent();
    if (isForAnother || now.get(Kind.FOLLOWED_CATALOG, name).isPresent()) {
      isChanged.set(true);
    }
    if (member.filter(CatalogMember::getLeaving).isPresent()) {
      remover.onSourceChanged(zone);
    }
  }

  private void scheduleSync() {
    boolean pauses = System.nanoTime() - failedNanos < RETRY_NANOS;
    boolean isBusy = context.hasCatalogs() || remover.hasWork();
    if (!pauses && isBusy && polling.compareAndSet(false, true)) {
      try {
        context.workers().execute(this::sync);
      } catch (RejectedExecutionException e) {
        LOG.debug("the node is closing");
      }
    }
  }

  private void sync() {
    try {
      remover.removeDue();
      consumer.sync(isFullSyncDue());
      producer.sync(producerChanged.getAndSet(false));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the node is closing
    } catch (RuntimeException e) {
      isChanged.set(true);
      producerChanged.set(true);
      failedNanos = System.nanoTime();
      LOG.warn("catalogs are not kept just now, and again in some seconds: {}", e.toString());
    } finally {
      polling.set(false);
    }
  }

  private boolean isFullSyncDue() {
    boolean isLongAgo = System.nanoTime() - lastFullSyncNanos > FULL_SYNC_NANOS;
    if (isChanged.getAndSet(false) || isLongAgo) {
      lastFullSyncNanos = System.nanoTime();
      return true;
    }
    return false;
  }
}
