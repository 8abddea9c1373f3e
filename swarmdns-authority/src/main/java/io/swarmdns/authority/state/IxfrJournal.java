package io.swarmdns.authority.state;

import io.swarmdns.zone.name.DomainName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/// What zones' histories have no more room for, so that secondaries which are far behind still get
/// what has changed, and not the whole zone.
///
/// Each node has its own, in memory and in a file for its next start ([IxfrJournalFile]). Where
/// both are lost there is what [ZoneHistory] has, which is in snapshots, and whoever is further
/// behind gets the whole zone once. Not thread-safe.
final class IxfrJournal {
  /// Bytes of all zones' steps at most. The zones that have not changed for longest make room.
  static final long BYTES_MAX = 8L << 20;

  /// Bytes that each zone may have, however small it is: differences of many steps are smaller than
  /// all of them together.
  static final long ZONE_BYTES_MIN = 2L << 20;

  /// What a record takes in a transfer, more or less: differences larger than the zone are not
  /// sent.
  private static final long RECORD_BYTES = 32;

  private final ToIntFunction<DomainName> recordCount;

  /// The zone that has changed last is the last.
  private final LinkedHashMap<DomainName, Steps> zones = new LinkedHashMap<>();

  private long bytes;

  /// The steps of one zone, the oldest first.
  private static final class Steps {
    final Deque<byte[]> steps = new ArrayDeque<>();
    long bytes;
  }

  /// @param recordCount of a zone as it is now
  IxfrJournal(ToIntFunction<DomainName> recordCount) {
    this.recordCount = recordCount;
  }

  /// Takes the step that comes after those that are here.
  void add(DomainName origin, byte[] step) {
    var zone = zones.getOrDefault(origin, new Steps());
    zones.putLast(origin, zone);
    zone.steps.addLast(step);
    zone.bytes += step.length;
    bytes += step.length;
    long most = Math.max(ZONE_BYTES_MIN, RECORD_BYTES * recordCount.applyAsInt(origin));
    while (zone.bytes > most) {
      removeFirst(zone);
    }
    while (bytes > BYTES_MAX) {
      var oldest = zones.firstEntry();
      removeFirst(oldest.getValue());
      if (oldest.getValue().steps.isEmpty()) {
        zones.pollFirstEntry();
      }
    }
  }

  private void removeFirst(Steps zone) {
    int length = zone.steps.removeFirst().length;
    zone.bytes -= length;
    bytes -= length;
  }

  /// The steps of a zone, the oldest first.
  List<byte[]> of(DomainName origin) {
    var zone = zones.get(origin);
    return zone == null ? List.of() : List.copyOf(zone.steps);
  }

  /// The steps of all zones, each zone's oldest first; the zone that has changed last is the last.
  Map<DomainName, List<byte[]>> all() {
    var all = new LinkedHashMap<DomainName, List<byte[]>>();
    zones.forEach((origin, zone) -> all.put(origin, List.copyOf(zone.steps)));
    return all;
  }

  void forget(DomainName origin) {
    var zone = zones.remove(origin);
    if (zone != null) {
      bytes -= zone.bytes;
    }
  }

  void clear() {
    zones.clear();
    bytes = 0;
  }

  long bytes() {
    return bytes;
  }
}
