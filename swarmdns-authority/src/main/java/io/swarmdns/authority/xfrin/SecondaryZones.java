package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.zone.name.DomainName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/// What there is to know of zones that come from primaries: from where, in which placement group,
/// and when these are to be asked again. Thread-safe.
///
/// @param groups the placement groups that the node holds, by number
record SecondaryZones(
    Supplier<Settings> cluster,
    ZoneLocator locator,
    IntFunction<Optional<GroupContext>> groups,
    DnsClient client) {
  /// How often it is written down, at most, that nothing is new; in any case before a quarter of
  /// the zone's EXPIRE is over.
  private static final Duration SAVE_INTERVAL = Duration.ofMinutes(10);

  Optional<Integer> group(DomainName origin) {
    return cluster
        .get()
        .primarySource(origin)
        .filter(source -> !source.getMember().getLeaving())
        .map(source -> locator.groupOf(origin).orElseGet(() -> groupForNew(source)));
  }

  /// After a restore the group may be gone that was meant.
  private int groupForNew(PrimarySource source) {
    return cluster.get().groups().containsKey(source.getGroup()) ? source.getGroup() : 0;
  }

  /// When the primaries are to be asked again.
  long nextRefreshMillis(DomainName origin, PrimaryContact contact) {
    var times = timers(origin);
    return contact.getFailure().isEmpty()
        ? contact.getConfirmedMillis() + SoaTimers.jittered(times.refresh(), client.random())
        : client.clock().millis() + SoaTimers.jittered(times.retry(), client.random());
  }

  private SoaTimers timers(DomainName origin) {
    var lease =
        group(origin)
            .flatMap(number -> groups.apply(number))
            .flatMap(group -> group.store().lease(origin));
    if (lease.isEmpty()) {
      return SoaTimers.INITIAL;
    }
    try (var zone = lease.get()) {
      return SoaTimers.of(zone.get());
    }
  }

  boolean needsSaving(DomainName origin, PrimaryContact before, PrimaryContact after) {
    long silence = Math.min(SAVE_INTERVAL.toMillis(), timers(origin).expire().toMillis() / 4);
    return after.getConfirmedMillis() - before.getConfirmedMillis() > silence
        || !after.equals(before.toBuilder().setConfirmedMillis(after.getConfirmedMillis()).build());
  }

  List<ServerAddress> addresses(DomainName origin) {
    return cluster.get().primarySource(origin).stream()
        .flatMap(source -> source.getAddressesList().stream())
        .map(ServerAddress::parse)
        .toList();
  }
}
