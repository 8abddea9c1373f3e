package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// Looks up the primary servers, placement group and SOA timers of secondary zones. Thread-safe.
record SecondaryZones(JobContext context, InstantSource clock) {
  /// A refresh that finds no change is recorded in the settings at most once per this interval. The
  /// interval is shortened to a quarter of the zone's expire timer if that is less.
  private static final Duration SAVE_INTERVAL = Duration.ofMinutes(10);

  Optional<Integer> group(ZoneId zone) {
    return context
        .cluster()
        .primarySource(zone)
        .filter(source -> !source.getMember().getLeaving())
        .map(source -> context.locator().groupOf(zone).orElseGet(() -> groupForNew(source)));
  }

  Optional<GroupContext> heldGroup(ZoneId zone) {
    return group(zone).flatMap(context.groups()::apply);
  }

  /// Returns the placement group for a zone that does not exist yet. Falls back to group 0, because
  /// the configured group may be missing after a restore.
  private int groupForNew(PrimarySource source) {
    return context.cluster().groups().containsKey(source.getGroup()) ? source.getGroup() : 0;
  }

  /// Returns the time of the zone's next refresh. The delay is the SOA REFRESH value if the last
  /// refresh succeeded, and the SOA RETRY value otherwise, but is shortened if the zone would
  /// expire first.
  long nextRefreshMillis(ZoneId zone, PrimaryContact contact) {
    var times = timers(zone);
    long now = clock.millis();
    return contact.getFailure().isEmpty()
        ? Math.min(now, contact.getConfirmedMillis())
            + SoaTimers.jittered(times.refreshDelay(contact), context.random())
        : now + SoaTimers.jittered(times.retryDelay(contact, now), context.random());
  }

  SoaTimers timers(ZoneId zone) {
    var lease = heldGroup(zone).flatMap(group -> group.store().lease(zone));
    if (lease.isEmpty()) {
      return SoaTimers.INITIAL;
    }
    try (var held = lease.get()) {
      return SoaTimers.of(held.get());
    }
  }

  boolean needsSaving(ZoneId zone, PrimaryContact before, PrimaryContact after) {
    var times = timers(zone);
    long timerMillis = times.expiryMillis(before) - before.getConfirmedMillis();
    long intervalMillis = Math.min(SAVE_INTERVAL.toMillis(), timerMillis / 4);
    long extensionMillis = times.expiryMillis(after) - times.expiryMillis(before);
    return Math.abs(after.getConfirmedMillis() - before.getConfirmedMillis()) > intervalMillis
        || extensionMillis < 0
        || extensionMillis > intervalMillis
        || !withoutTimes(after).equals(withoutTimes(before));
  }

  private static PrimaryContact withoutTimes(PrimaryContact contact) {
    return contact.toBuilder().clearConfirmedMillis().clearExpiryMillis().build();
  }

  /// Returns whether a failing zone would expire while its primary servers are held down.
  boolean needsLastAttempt(ZoneId zone, PrimaryContact contact) {
    if (contact.getFailure().isEmpty()) {
      return false;
    }
    long leftMillis = timers(zone).expiryMillis(contact) - clock.millis();
    return leftMillis > 0 && leftMillis < PrimaryReachability.HOLD_DOWN_MILLIS;
  }

  List<ServerAddress> addresses(ZoneId zone) {
    return context.cluster().primarySource(zone).stream()
        .flatMap(source -> source.getAddressesList().stream())
        .map(ServerAddress::parse)
        .toList();
  }
}
