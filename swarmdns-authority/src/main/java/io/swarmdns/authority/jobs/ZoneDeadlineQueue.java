package io.swarmdns.authority.jobs;

import io.swarmdns.zone.name.DomainName;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/// Zones in the order in which something is due for them. Not thread-safe.
public final class ZoneDeadlineQueue {
  private record Due(long atMillis, DomainName origin) {}

  private final TreeSet<Due> order =
      new TreeSet<>(Comparator.comparingLong(Due::atMillis).thenComparing(Due::origin));
  private final Map<DomainName, Due> byOrigin = new HashMap<>();

  /// It is due then, and not when it was before.
  public void put(DomainName origin, long atMillis) {
    remove(origin);
    var due = new Due(atMillis, origin);
    byOrigin.put(origin, due);
    order.add(due);
  }

  public void remove(DomainName origin) {
    var due = byOrigin.remove(origin);
    if (due != null) {
      order.remove(due);
    }
  }

  public void clear() {
    byOrigin.clear();
    order.clear();
  }

  /// Takes out the zone that has been due for the longest time; empty when none is.
  public Optional<DomainName> next(long nowMillis) {
    if (order.isEmpty() || order.first().atMillis() > nowMillis) {
      return Optional.empty();
    }
    var origin = order.first().origin();
    remove(origin);
    return Optional.of(origin);
  }
}
