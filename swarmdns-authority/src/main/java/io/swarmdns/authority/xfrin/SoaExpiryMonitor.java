package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.jobs.DeadlineQueue;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ExpireTimers;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Expires a secondary zone if no refresh has succeeded within its SOA EXPIRE (RFC 1035 §3.3.13),
/// and serves the zone again after a successful refresh. Every node decides this from the cluster's
/// settings, so expiry survives a restart. Without a leader, [LeaderlessRefresh] can postpone it.
/// Not thread-safe.
final class SoaExpiryMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(SoaExpiryMonitor.class);

  /// The longest interval at which each zone's expiry is checked again. Repeated checks are needed
  /// because an edit can change the SOA EXPIRE value, and because this node can start to hold the
  /// zone's placement group.
  private static final long POLL_MILLIS = Duration.ofMinutes(5).toMillis();

  private static final long MISSING_ZONE_RETRY_MILLIS = Duration.ofSeconds(10).toMillis();

  private final ZoneLocator locator;
  private final IntFunction<Optional<GroupContext>> groups;
  private final LeaderlessRefresh leaderless;
  private final DeadlineQueue<ZoneId> due = new DeadlineQueue<>();

  /// The expired zones, each with the placement group that it was in when it expired.
  private final Map<ZoneId, Integer> expired = new HashMap<>();

  /// For each zone with a running expire timer, the timers of the store that holds the zone.
  private final Map<ZoneId, ExpireTimers> published = new HashMap<>();

  private final Map<ZoneId, UnconfirmedZone> unconfirmed = new ConcurrentHashMap<>();

  SoaExpiryMonitor(
      ZoneLocator locator,
      IntFunction<Optional<GroupContext>> groups,
      LeaderlessRefresh leaderless) {
    this.leaderless = leaderless;
    this.locator = locator;
    this.groups = groups;
  }

  /// Returns the secondary zones on this node that have expired or failed their last refresh, and
  /// the zones whose first transfer has failed. Thread-safe.
  List<UnconfirmedZone> unconfirmed() {
    return List.copyOf(unconfirmed.values());
  }

  /// Schedules an immediate expiry check, because the zone's settings have changed.
  void changed(ZoneId zone) {
    due.put(zone, 0);
  }

  void check(Settings cluster, long nowMillis) {
    var touched = new HashSet<Integer>();
    for (var next = due.next(nowMillis); next.isPresent(); next = due.next(nowMillis)) {
      check(next.get(), cluster, nowMillis, touched);
    }
    for (int group : touched) {
      groups.apply(group).ifPresent(parts -> parts.store().expireZones(expiredIn(group)));
    }
  }

  private Set<ZoneId> expiredIn(int group) {
    var zones = new HashSet<ZoneId>();
    expired.forEach((zone, number) -> {
      if (number == group) {
        zones.add(zone);
      }
    });
    return zones;
  }

  private void check(ZoneId zone, Settings cluster, long nowMillis, Set<Integer> touched) {
    var before = Optional.ofNullable(expired.remove(zone));
    var contact = cluster.primarySource(zone).flatMap(_ -> cluster.primaryContact(zone));
    var number = locator.groupOf(zone);
    if (contact.isEmpty() || number.isEmpty() || contact.get().getConfirmedMillis() == 0) {
      stopTimer(zone);
      recordStatus(zone, contact.map(PrimaryContact::getFailure).orElse(""), Optional.empty());
    } else {
      var group = groups.apply(number.getAsInt());
      var lease = group.flatMap(parts -> parts.store().lease(zone));
      if (lease.isEmpty()) {
        stopTimer(zone);
        unconfirmed.remove(zone);
        due.put(zone, nowMillis + MISSING_ZONE_RETRY_MILLIS);
      } else {
        checkTimer(zone, group.orElseThrow(), timers(lease.get()), contact.get(), nowMillis);
      }
    }
    var after = Optional.ofNullable(expired.get(zone));
    before.ifPresent(touched::add);
    after.ifPresent(touched::add);
    if (before.isEmpty() && after.isPresent()) {
      LOG.error(
          "zone {} has expired because no refresh succeeded within its SOA EXPIRE"
              + " time; queries get SERVFAIL until a refresh succeeds. {}",
          zone,
          contact.map(SoaExpiryMonitor::expiryReason).orElse(""));
    }
  }

  private void checkTimer(
      ZoneId zone, GroupContext group, SoaTimers timers, PrimaryContact stored, long nowMillis) {
    var own =
        leaderless
            .check(zone, group, timers, stored)
            .filter(it -> timers.expiryMillis(it) > nowMillis);
    long end = Math.max(timers.expiryMillis(stored), own.map(timers::expiryMillis).orElse(0L));
    publish(zone, group.store().expireTimers(), new ExpireTimers.Timer(end, own.isPresent()));
    if (end <= nowMillis) {
      expired.put(zone, group.number());
    }
    recordStatus(
        zone,
        end <= nowMillis ? expiryReason(stored) : stored.getFailure(),
        Optional.of(Instant.ofEpochMilli(end)));
    var delay = timers.retryDelay(own.orElse(stored), nowMillis);
    due.put(zone, nowMillis + Math.min(delay.toMillis(), POLL_MILLIS));
  }

  private static String expiryReason(PrimaryContact contact) {
    if (!contact.getFailure().isEmpty()) {
      return contact.getFailure();
    }
    return "according to this node's clock, no refresh was attempted within the SOA EXPIRE time"
        + (contact.getExpiryMillis() == 0
            ? ""
            : ", or the primary server's own copy has expired (EDNS EXPIRE)");
  }

  private void publish(ZoneId zone, ExpireTimers timers, ExpireTimers.Timer timer) {
    timers.set(zone, timer);
    var previous = published.put(zone, timers);
    if (previous != null && !previous.equals(timers)) {
      previous.remove(zone); // The zone has moved to another placement group.
    }
  }

  private void stopTimer(ZoneId zone) {
    leaderless.forget(zone);
    Optional.ofNullable(published.remove(zone)).ifPresent(timers -> timers.remove(zone));
  }

  /// @param reason the refresh failure; empty if the last refresh succeeded
  private void recordStatus(ZoneId zone, String reason, Optional<Instant> expiry) {
    if (reason.isEmpty()) {
      unconfirmed.remove(zone);
    } else {
      unconfirmed.put(zone, new UnconfirmedZone(zone, reason, expiry));
    }
  }

  private static SoaTimers timers(Lease<ZoneVersion> zone) {
    try (zone) {
      return SoaTimers.of(zone.get());
    }
  }
}
