package io.swarmdns.admin.zone;

import io.swarmdns.zone.name.SortKey;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneListener;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Arrays;
import java.util.Iterator;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// A sorted index of the zones in a store, together with the total record count. Every change
/// updates the index, so the cost of listing one page of zones does not depend on the total number
/// of zones. Thread-safe.
public final class ZoneIndex implements ZoneListener {
  private final ConcurrentNavigableMap<Key, ZoneId> zones = new ConcurrentSkipListMap<>();
  private final AtomicLong records = new AtomicLong();

  /// Has the order of [ZoneId], but computes the sort key only once instead of in each comparison.
  private record Key(byte[] sortKey, String view) implements Comparable<Key> {
    static Key of(ZoneId zone) {
      return new Key(SortKey.of(zone.origin().wire()), zone.view());
    }

    @Override
    public int compareTo(Key other) {
      int order = Arrays.compareUnsigned(sortKey, other.sortKey);
      return order != 0 ? order : view.compareTo(other.view);
    }
  }

  private ZoneIndex() {}

  /// Creates an index of the store's zones that follows all later changes.
  static ZoneIndex of(ZoneStore store) {
    var index = new ZoneIndex();
    // The store publishes changes and notifies listeners under this lock, so no change is missed or
    // counted twice.
    synchronized (store) {
      for (var zone : store.current().zones()) {
        try (var held = store.lease(zone.id()).orElse(null)) {
          if (held != null) {
            index.changed(zone.id(), null, held.get());
          }
        }
      }
      store.addListener(index);
    }
    return index;
  }

  @Override
  public void changed(ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    if (after == null) {
      zones.remove(Key.of(zone));
    } else if (before == null) {
      zones.put(Key.of(zone), zone);
    }
    records.addAndGet(
        (after == null ? 0 : after.recordCount()) - (before == null ? 0L : before.recordCount()));
  }

  /// Returns the zones that follow the given zone in canonical order. That zone need not exist.
  Iterator<ZoneId> after(ZoneId zone) {
    return zones.tailMap(Key.of(zone), false).values().iterator();
  }

  /// Returns all zones in canonical order.
  Iterator<ZoneId> all() {
    return zones.values().iterator();
  }

  /// Returns the total number of records in all zones.
  public long records() {
    return records.get();
  }
}
