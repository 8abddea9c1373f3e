package io.swarmdns.authority.state;

import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/// Keeps the history records that no longer fit into a [ZoneHistory], so that secondary servers
/// that are far behind can still use IXFR instead of AXFR.
///
/// The journal is not replicated. Each node keeps its own in memory, and saves it to an
/// [IxfrJournalFile] for the next start. If both copies are lost, only the [ZoneHistory] from the
/// snapshot remains, and a secondary server that is further behind transfers the whole zone once.
/// Not thread-safe.
final class IxfrJournal {
  /// The maximum total size of the journal. Records are evicted first from the least recently
  /// changed zones.
  static final long BYTES_MAX = 8L << 20;

  /// The smallest per-zone limit on the journal's size. Even a small zone gets this much, because
  /// many history records can merge into a net difference that is small enough for IXFR.
  static final long ZONE_BYTES_MIN = 2L << 20;

  /// The approximate size of one resource record in a transfer, for estimating the size of a zone.
  /// A zone's journal is limited to that size, because AXFR is used instead of a larger difference.
  private static final long RECORD_BYTES = 32;

  private final ToIntFunction<ZoneId> recordCount;

  /// The journal of each zone, least recently changed zone first.
  private final LinkedHashMap<ZoneId, Steps> zones = new LinkedHashMap<>();

  private long bytes;

  /// The serialized history records of one zone, oldest first.
  private static final class Steps {
    final Deque<byte[]> steps = new ArrayDeque<>();
    long bytes;
  }

  /// Creates an empty journal.
  ///
  /// @param recordCount returns the current number of resource records in a zone
  IxfrJournal(ToIntFunction<ZoneId> recordCount) {
    this.recordCount = recordCount;
  }

  /// Appends a history record, which must directly follow the zone's last record in the journal.
  void add(ZoneId id, byte[] step) {
    var zone = zones.getOrDefault(id, new Steps());
    zones.putLast(id, zone);
    zone.steps.addLast(step);
    zone.bytes += step.length;
    bytes += step.length;
    long most = Math.max(ZONE_BYTES_MIN, RECORD_BYTES * recordCount.applyAsInt(id));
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

  /// Returns the serialized history records of a zone, oldest first.
  List<byte[]> of(ZoneId id) {
    var zone = zones.get(id);
    return zone == null ? List.of() : List.copyOf(zone.steps);
  }

  /// Returns the history records of all zones. The least recently changed zone is first, and each
  /// zone's records are oldest first.
  Map<ZoneId, List<byte[]>> all() {
    var all = new LinkedHashMap<ZoneId, List<byte[]>>();
    zones.forEach((id, zone) -> all.put(id, List.copyOf(zone.steps)));
    return all;
  }

  void forget(ZoneId id) {
    var zone = zones.remove(id);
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
