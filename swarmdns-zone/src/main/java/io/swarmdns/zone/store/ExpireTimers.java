package io.swarmdns.zone.store;

import io.swarmdns.zone.name.ZoneId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The expire timers of the secondary zones in one [ZoneStore]. Thread-safe; readers neither
/// allocate nor lock.
public final class ExpireTimers {
  /// @param endMillis the wall-clock time at which the zone expires
  /// @param isConfirmedLocally whether this node has confirmed its own copy at a primary server, so
  ///   that [ZoneStore#silentFor] does not apply to the zone
  public record Timer(long endMillis, boolean isConfirmedLocally) {}

  private static final Timer NONE = new Timer(Long.MAX_VALUE, false);

  private final Map<ZoneId, Timer> timers = new ConcurrentHashMap<>();

  ExpireTimers() {}

  public void set(ZoneId zone, Timer timer) {
    timers.put(zone, timer);
  }

  public void remove(ZoneId zone) {
    timers.remove(zone);
  }

  Timer get(ZoneId zone) {
    return timers.getOrDefault(zone, NONE);
  }
}
