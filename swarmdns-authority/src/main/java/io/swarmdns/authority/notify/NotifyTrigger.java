package io.swarmdns.authority.notify;

import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.live.LiveWaits;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports the changed zones of a placement group for NOTIFY while this node leads the group. A
/// change is reported only after every live node has applied it, or after a timeout. The reason is
/// that a secondary server can query any node, and must not receive the old version.
///
/// A new leader has no record of the NOTIFY messages that the previous leader sent, and therefore
/// reports every recently changed zone as possibly out of date at the secondary servers.
/// Thread-safe.
final class NotifyTrigger {
  /// How long a NOTIFY waits for lagging nodes to apply the change.
  static final Duration LIVE_TIMEOUT = Duration.ofSeconds(5);

  /// When a node becomes the leader, it checks the secondary servers only for zones that changed
  /// within this time. Secondary servers find older changes through their own SOA refresh.
  static final Duration RECENT_WINDOW = Duration.ofDays(1);

  /// Changes within this time are collected into one batch.
  private static final Duration BATCH_DELAY = Duration.ofMillis(50);

  private static final Logger LOG = LoggerFactory.getLogger(NotifyTrigger.class);

  private final GroupContext group;
  private final GroupState.AppliedListener onApplied = (_, _) -> scheduleBatch();
  private final Consumer<List<ChangedZone>> listener;
  private final InstantSource clock;
  private final JobScheduler scheduler;
  private Map<ZoneId, ChangedZone> changed = new HashMap<>();
  private boolean batchScheduled;

  /// Completes when the most recent batch has been reported. Batches are chained, because a zone's
  /// changes must be reported in order.
  private CompletableFuture<@Nullable Void> last = CompletableFuture.completedFuture(null);

  private volatile boolean isLeader = true;

  /// @param listener receives the changed zones, and is allowed to block
  NotifyTrigger(
      GroupContext group,
      Consumer<List<ChangedZone>> listener,
      InstantSource clock,
      JobScheduler scheduler) {
    this.group = group;

    this.listener = listener;
    this.clock = clock;
    this.scheduler = scheduler;
  }

  void start() {
    group.state().subscribe(onApplied);
  }

  void reportRecentChanges() {
    publishWhenLive(zones(this::needsCheck));
  }

  /// Stops reporting changes, because this period of leadership has ended.
  void end() {
    isLeader = false;
    group.state().unsubscribe(onApplied);
  }

  void changed(ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    if (after == null || (before != null && before.serial() == after.serial())) {
      return;
    }
    boolean isFirst;
    synchronized (this) {
      isFirst = changed.isEmpty();
      changed.put(zone, new ChangedZone(zone, group.number(), after.serial(), before != null));
    }
    if (group.state().isFromFile(zone)) {
      scheduleBatch(); // A zone file change has no log entry to trigger the batch.
    } else if (isFirst) {
      // The first load of a zone file has no log entry to trigger the batch either.
      scheduler.executeAfter(LIVE_TIMEOUT, this::scheduleBatch);
    }
  }

  /// Schedules a report of the collected changes. Normally called after a log entry has been
  /// applied to the group's state.
  private void scheduleBatch() {
    synchronized (this) {
      if (batchScheduled || changed.isEmpty()) {
        return;
      }
      batchScheduled = true;
    }
    scheduler.executeAfter(BATCH_DELAY, this::flushBatch);
  }

  private void flushBatch() {
    List<ChangedZone> zones;
    synchronized (this) {
      batchScheduled = false;
      zones = List.copyOf(changed.values());
      changed = new HashMap<>();
    }
    publishWhenLive(zones);
  }

  private void publishWhenLive(List<ChangedZone> zones) {
    var live =
        group.waits().await(group.state().position().index(), LiveWaits.Awaited.ALL_LIVE, _ -> {});
    scheduler.executeAfter(LIVE_TIMEOUT, () -> group.waits().expire(live, ""));
    synchronized (this) {
      last =
          last.thenCombine(live, (_, _) -> zones)
              .thenAcceptAsync(this::publish, scheduler.workers())
              .handle((_, failure) -> logFailure(failure));
    }
  }

  private static @Nullable Void logFailure(@Nullable Throwable failure) {
    if (failure != null && !(failure.getCause() instanceof RejectedExecutionException)) {
      LOG.error("cannot queue NOTIFY messages for changed zones", failure);
    }
    return null;
  }

  private void publish(List<ChangedZone> zones) {
    if (isLeader) {
      listener.accept(zones);
    }
  }

  /// Returns the group's matching zones, marked so that secondary servers get an SOA query before
  /// any NOTIFY. Empty unless this node is the leader.
  List<ChangedZone> zones(Predicate<ZoneId> wanted) {
    var zones = new ArrayList<ChangedZone>();
    if (isLeader) {
      for (var zone : group.store().current().zones()) {
        var lease = wanted.test(zone.id()) ? group.store().lease(zone.id()) : null;
        if (lease != null && lease.isPresent()) {
          try (var held = lease.get()) {
            zones.add(new ChangedZone(zone.id(), group.number(), held.get().serial(), false));
          }
        }
      }
    }
    return zones;
  }

  /// Whether a new leader queries the zone's secondary servers. That is the case if the zone
  /// changed within [#RECENT_WINDOW], if its time of change is unknown because it is loaded from a
  /// file, or if its serial has fallen, so that secondary servers might be ahead of the cluster.
  private boolean needsCheck(ZoneId zone) {
    var last = group.state().lastChange(zone);
    return group.state().isFromFile(zone)
        || last.filter(step ->
                clock.millis() - step.getTimeMillis() < RECENT_WINDOW.toMillis()
                    || group.state().hadHigherSerial(zone, step.getAfter().getSerial()))
            .isPresent();
  }
}
