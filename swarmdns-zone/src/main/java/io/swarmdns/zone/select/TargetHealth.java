package io.swarmdns.zone.select;

import io.swarmdns.zone.steer.Drains;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// This node's verdicts on the health of targets, by `HealthCheck.id`. The verdicts are not part of
/// any zone, so one change takes effect for all steered names at once, even without a leader.
///
/// Thread-safe. A batch of queries reads one immutable snapshot.
public final class TargetHealth {
  private Map<Long, Boolean> latest = Map.of();
  private volatile Snapshot current = new Snapshot(Map.of(), null);

  /// Replaces all verdicts atomically. Takes time in proportion to the number of verdicts.
  ///
  /// @param upById whether each target is up; a target without a verdict is omitted, and keeps the
  ///   state that the leader last committed to the zone
  public synchronized void replace(Map<Long, Boolean> upById) {
    latest = Map.copyOf(upById);
    current = new Snapshot(latest, current.drains);
  }

  /// Replaces all drains atomically. Until the first call, the drains that the zones have stored
  /// apply.
  public synchronized void setDrains(Drains drains) {
    current = new Snapshot(latest, drains);
  }

  Snapshot snapshot() {
    return current;
  }

  /// A hash table with linear probing. The IDs are already hashes.
  static final class Snapshot {
    static final byte NONE = 0;
    static final byte UP = 1;
    static final byte DOWN = 2;

    private final long[] ids;
    private final byte[] verdicts;

    final @Nullable Drains drains;
    final boolean hasDrains;

    private Snapshot(Map<Long, Boolean> upById, @Nullable Drains drains) {
      this.drains = drains;
      hasDrains = drains != null && !drains.isEmpty();
      int capacity = Integer.highestOneBit(upById.size() + 1) * 4; // at most half full
      ids = new long[capacity];
      verdicts = new byte[capacity];
      upById.forEach((id, isUp) -> {
        int slot = slot(id);
        ids[slot] = id;
        verdicts[slot] = isUp ? UP : DOWN;
      });
    }

    private int slot(long id) {
      int mask = ids.length - 1;
      int slot = (int) id & mask;
      while (verdicts[slot] != NONE && ids[slot] != id) {
        slot = (slot + 1) & mask;
      }
      return slot;
    }

    byte get(long id) {
      return verdicts[slot(id)];
    }
  }
}
