package io.swarmdns.authority.state;

import io.swarmdns.zone.name.ZoneId;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// The log indexes at which zones were last created in a placement group, or moved into it. Only
/// the leader's decisions depend on them, so snapshots omit them. Thread-safe.
final class ZoneArrivals {
  static final int ZONES_MAX = 10_000;

  private final SequencedMap<ZoneId, Long> indexes = new LinkedHashMap<>();
  private long forgottenUntilIndex;

  synchronized void add(ZoneId zone, long index) {
    indexes.putLast(zone, index);
    if (indexes.size() > ZONES_MAX) {
      forgottenUntilIndex = indexes.pollFirstEntry().getValue();
    }
  }

  /// Returns the latest index at which the zone may have arrived.
  synchronized long latest(ZoneId zone) {
    return indexes.getOrDefault(zone, forgottenUntilIndex);
  }

  /// Forgets all arrivals, because the state has been replaced by the state at this index.
  synchronized void reset(long index) {
    indexes.clear();
    forgottenUntilIndex = index;
  }
}
