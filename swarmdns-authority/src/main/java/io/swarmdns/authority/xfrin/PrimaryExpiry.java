package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.jobs.ZoneDeadlineQueue;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.DomainName;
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

/// Ends the answers for zones whose primaries have not confirmed them for as long as the SOA's
/// EXPIRE says (RFC 1035 §3.3.13), and begins them again. Every node does so by the swarm's
/// settings, and thus after a restart, too. Not thread-safe.
final class PrimaryExpiry {
  private static final Logger LOG = LoggerFactory.getLogger(PrimaryExpiry.class);

  /// An edit can give a zone another EXPIRE, and a placement group can come to this node, or come
  /// back: it is looked at again after this.
  private static final long LOOK_MILLIS = Duration.ofMinutes(5).toMillis();

  private static final long ABSENT_MILLIS = Duration.ofSeconds(10).toMillis();

  private final ZoneLocator places;
  private final IntFunction<Optional<GroupContext>> groups;
  private final ZoneDeadlineQueue due = new ZoneDeadlineQueue();

  /// The zones that have expired, by the placement group that they were in then.
  private final Map<DomainName, Integer> expired = new HashMap<>();

  private final Map<DomainName, UnconfirmedZone> unconfirmed = new ConcurrentHashMap<>();

  PrimaryExpiry(ZoneLocator places, IntFunction<Optional<GroupContext>> groups) {
    this.places = places;
    this.groups = groups;
  }

  /// Of the zones here, and of those that have never come. For any thread.
  List<UnconfirmedZone> unconfirmed() {
    return List.copyOf(unconfirmed.values());
  }

  /// Something is new about a zone.
  void changed(DomainName origin) {
    due.put(origin, 0);
  }

  void look(Settings swarm, long nowMillis) {
    var touched = new HashSet<Integer>();
    for (var next = due.next(nowMillis); next.isPresent(); next = due.next(nowMillis)) {
      look(next.get(), swarm, nowMillis, touched);
    }
    for (int group : touched) {
      groups.apply(group).ifPresent(parts -> parts.store().expire(of(group)));
    }
  }

  private Set<DomainName> of(int group) {
    var zones = new HashSet<DomainName>();
    expired.forEach((origin, number) -> {
      if (number == group) {
        zones.add(origin);
      }
    });
    return zones;
  }

  private void look(DomainName origin, Settings swarm, long nowMillis, Set<Integer> touched) {
    var before = Optional.ofNullable(expired.remove(origin));
    before.ifPresent(touched::add);
    var contact = swarm.primarySource(origin).flatMap(_ -> swarm.primaryContact(origin));
    var group = places.groupOf(origin);
    var why = contact.map(PrimaryContact::getFailure).orElse("");
    if (contact.isEmpty() || group.isEmpty() || contact.get().getConfirmedMillis() == 0) {
      note(origin, why, Optional.empty());
      return;
    }
    var zone = groups.apply(group.getAsInt()).flatMap(parts -> parts.store().lease(origin));
    if (zone.isEmpty()) {
      unconfirmed.remove(origin);
      due.put(origin, nowMillis + ABSENT_MILLIS);
      return;
    }
    long end = end(zone.get(), contact.get());
    long wait = end - nowMillis;
    var expiry = Optional.of(Instant.ofEpochMilli(end));
    boolean isUnexplained = wait <= 0 && why.isEmpty();
    note(origin, isUnexplained ? "none was asked in time, by this node's clock" : why, expiry);
    due.put(origin, nowMillis + (wait > 0 ? Math.min(wait, LOOK_MILLIS) : LOOK_MILLIS));
    if (wait > 0) {
      return;
    }
    expired.put(origin, group.getAsInt());
    touched.add(group.getAsInt());
    if (before.isEmpty()) {
      LOG.error(
          "{} has expired: no primary has confirmed it for longer than its SOA allows; SERVFAIL"
              + " until one does. {}",
          origin,
          contact.get().getFailure());
    }
  }

  /// @param why empty: the zone is confirmed
  private void note(DomainName origin, String why, Optional<Instant> expiry) {
    if (why.isEmpty()) {
      unconfirmed.remove(origin);
    } else {
      unconfirmed.put(origin, new UnconfirmedZone(origin, why, expiry));
    }
  }

  private static long end(Lease<ZoneVersion> zone, PrimaryContact contact) {
    try (zone) {
      return contact.getConfirmedMillis() + RefreshTimes.of(zone.get()).expire().toMillis();
    }
  }
}
