package io.swarmdns.authority.notify;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.KeyedJob;
import io.swarmdns.authority.restore.RecoverySerials;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.DerivationSubmitter;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Raises a zone's serial above that of a deleted zone whose view now inherits the zone. The
/// secondary servers of that view would otherwise keep the deleted zone. Thread-safe.
public final class InheritedSerialJob implements GroupEvents.Listener {
  private static final Duration RETRY = Duration.ofSeconds(2);
  private static final int CONCURRENT_MAX = 4;

  private final JobContext context;
  private final Consumer<ChangedZone> announce;
  private final KeyedJob<DomainName> job;

  /// The store reports a deletion before the state knows the last serial, so these zones wait for
  /// the end of the log entry.
  private final Queue<ZoneId> removed = new ConcurrentLinkedQueue<>();

  /// The last serial of a deleted zone.
  private record DeletedSerial(ZoneId zone, int serial) {}

  /// @param announce receives each inherited zone whose serial stays the same
  public InheritedSerialJob(JobContext context, Consumer<ChangedZone> announce) {
    this.context = context;
    this.announce = announce;
    job = context.scheduler().addKeyedJob("inherited serials", CONCURRENT_MAX, RETRY, this::run);
  }

  public void start() {
    context
        .rootGroup()
        .state()
        .subscribe((_, _) -> {
          for (var zone = removed.poll(); zone != null; zone = removed.poll()) {
            wake(zone);
          }
        });
    context.events().subscribe(this);
    context
        .rootGroup()
        .state()
        .subscribeSettings((_, keys) -> keys.forEach(this::onSettingChanged));
  }

  private void onSettingChanged(SettingKey key) {
    switch (key.getKind()) {
      case DELETED_ZONE_SERIAL, PLACED_ZONE, PRIMARY_SOURCE -> wake(ZoneId.parse(key.getName()));
      case VIEW, SECONDARY -> context.scheduler().execute(this::wakeAll);
      default -> {}
    }
  }

  @Override
  public void zoneArrived(ZoneVersion zone) {
    wake(zone.id());
  }

  @Override
  public void zoneChanged(
      int group, ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    if (before == null) {
      wake(zone);
    } else if (after == null && group == 0 && !zone.isInDefaultView()) {
      removed.add(zone);
    }
  }

  private void wakeAll() {
    context.rootGroup().state().deletedZones().forEach(deleted -> wake(deleted.zone()));
    context.zonesWith(SettingKey.Kind.DELETED_ZONE_SERIAL).forEach(this::wake);
  }

  private void wake(ZoneId zone) {
    if (!ViewSettings.views(context.cluster()).isEmpty()) {
      job.schedule(zone.origin(), Duration.ZERO);
    }
  }

  private Stream<DeletedSerial> deletedSerials(DomainName origin) {
    return context.cluster().views().stream()
        .map(view -> new ZoneId(origin, view.getName()))
        .flatMap(id ->
            context
                .rootGroup()
                .state()
                .deletedSerial(id)
                .map(serial -> new DeletedSerial(id, serial))
                .stream());
  }

  /// Returns whether the cluster can raise a zone's serial.
  public static boolean canRaise(GroupState state, ZoneVersion zone) {
    return RecoverySerials.controlsSerial(state.clusterSettings(), zone)
        && !state.isFromFile(zone.id())
        && !state.isOfferedCatalog(zone.id());
  }

  private Duration run(DomainName origin) throws InterruptedException {

    for (var deleted : deletedSerials(origin).toList()) {
      var id = context.locator().served(deleted.zone());
      var group = context.ledGroup(id).filter(_ -> !id.equals(deleted.zone()));
      try (var zone = group.flatMap(it -> it.store().lease(id)).orElse(null)) {
        if (zone != null && !succeed(group.orElseThrow(), zone.get(), deleted)) {
          TaskMonitor.failRun("cannot raise the serial of " + id);
          return RETRY;
        }
      }
    }
    return JobScheduler.NEVER;
  }

  /// The serials of a separate zone are unrelated, so they matter only if a secondary server has
  /// them.
  private boolean isUncopiedSeparateZone(DeletedSerial deleted) {
    return NotifySet.of(context.cluster()).of(deleted.zone()).isEmpty()
        && context
            .events()
            .heldGroups()
            .anyMatch(group -> {
              try (var last = group.state().leaseDeleted(deleted.zone()).orElse(null)) {
                return last != null
                    && !last.get().isOverlay()
                    && last.get().serial() == deleted.serial();
              }
            });
  }

  /// Lets a zone take the place of a deleted zone, and returns false if that must be retried.
  private boolean succeed(GroupContext group, ZoneVersion zone, DeletedSerial deleted)
      throws InterruptedException {
    if (SerialArithmetic.isAbove(zone.serial(), deleted.serial())
        || !canRaise(group.state(), zone)
        || isUncopiedSeparateZone(deleted)) {
      announce.accept(
          new ChangedZone(
              deleted.zone(), group.number(), zone.serial(), /* knownChanged= */ false));
      return true;
    }
    return new DerivationSubmitter(group, context.random())
            .raiseSerial(zone, SerialArithmetic.next(deleted.serial()))
        instanceof EditOutcome.Committed;
  }
}
