package io.swarmdns.zone.store;

import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Set;

/// The local state that all zones of a placement group share: the group number and the expiry
/// status. Thread-safe.
final class ZoneGroup {
  private final ExpireTimers timers = new ExpireTimers();
  private volatile int number;
  private volatile int silentSeconds;
  private volatile Set<ZoneId> expired = Set.of();

  /// @param number the placement group number; every node holds group 0
  ZoneGroup(int number) {
    this.number = number;
  }

  int number() {
    return number;
  }

  void number(int newNumber) {
    number = newNumber;
  }

  /// Returns the number of seconds since the zones were last confirmed to be current, or 0 if they
  /// are current.
  int silentSeconds() {
    return silentSeconds;
  }

  /// Like [#silentSeconds()], but returns 0 for a zone that this node has confirmed itself.
  int silentSecondsOf(ZoneId zone) {
    int seconds = silentSeconds;
    return seconds == 0 || timers.get(zone).isConfirmedLocally() ? 0 : seconds;
  }

  /// See [ZoneStore#expiredZones].
  List<ZoneId> expiredBySilence(ZoneTable table) {
    return silentSeconds == 0
        ? List.of()
        : table.zones().stream()
            .filter(zone -> zone.current().hasExpired(silentSecondsOf(zone.id())))
            .map(Zone::id)
            .sorted()
            .toList();
  }

  ExpireTimers timers() {
    return timers;
  }

  void silentSeconds(int seconds) {
    silentSeconds = seconds;
  }

  /// Returns the secondary zones that have expired individually, regardless of [#silentSeconds].
  Set<ZoneId> expired() {
    return expired;
  }

  void expired(Set<ZoneId> zones) {
    expired = Set.copyOf(zones);
  }

  /// Returns whether any zone in the group may have expired.
  boolean mayHaveExpired() {
    return silentSeconds != 0 || !expired.isEmpty();
  }
}
