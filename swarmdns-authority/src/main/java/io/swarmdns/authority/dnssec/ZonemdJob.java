package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.jobs.ZoneDeadlineQueue;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SigningSubmitter;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings back the ZONEMD records that edits have taken from large zones, once nobody has edited
/// them for some seconds. Thread-safe.
///
/// @param workers run what blocks
record ZonemdJob(
    Supplier<Settings> cluster,
    ExecutorService workers,
    RandomGenerator random,
    ZoneDeadlineQueue due) {
  private static final Logger LOG = LoggerFactory.getLogger(ZonemdJob.class);
  private static final Duration QUIET_PERIOD = Duration.ofSeconds(5);

  /// The zone is being edited, or is not as its policy wants it.
  void schedule(DomainName zone) {
    synchronized (due) {
      due.put(zone, nowMillis() + QUIET_PERIOD.toMillis());
    }
  }

  /// @param zone signed here, and held meanwhile
  void check(ZoneVersion zone) {
    if (!matchesPolicy(zone)) {
      schedule(zone.origin());
    }
  }

  private boolean matchesPolicy(ZoneVersion zone) {
    boolean isThere = OwnerNode.rrset(zone.apex(), RrType.ZONEMD) != 0;
    var now = cluster.get();
    return now.signedZone(zone.origin())
        .map(setting -> setting.getStripping() || now.signingPolicy(setting).getZonemd() == isThere)
        .orElse(true);
  }

  private static long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  /// Does what is due.
  ///
  /// @param led the placement group of a zone, where this node leads it
  void runDue(Function<DomainName, Optional<GroupContext>> led) {
    for (var zone = next(); zone.isPresent(); zone = next()) {
      var origin = zone.get();
      led.apply(origin).ifPresent(group -> workers.execute(() -> updateDigest(origin, group)));
    }
  }

  private Optional<DomainName> next() {
    synchronized (due) {
      return due.next(nowMillis());
    }
  }

  private void updateDigest(DomainName origin, GroupContext group) {
    var lease = group.store().lease(origin);
    if (lease.isEmpty()) {
      return;
    }
    try (var held = lease.get()) {
      if (!matchesPolicy(held.get())) {
        var outcome =
            new SigningSubmitter(group, random)
                .sign(origin, "digest of the zone", List.of(), /* full= */ false);
        if (!(outcome instanceof EditOutcome.Committed)) {
          LOG.debug("{} has no digest yet: {}", origin, outcome);
          schedule(origin);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the node is closing
    }
  }
}
