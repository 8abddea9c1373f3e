package io.swarmdns.authority.state;

import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.VersionStamp;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Keeps the data of deleted zones, in order of deletion. The history and the last serial are kept
/// so that a new zone of the same name can continue them. The content is kept so that the zone can
/// be undeleted.
///
/// All nodes must keep the same data regardless of their memory size. The limits are therefore
/// fixed numbers of zones, records and bytes, and only log entries expire zones. Not thread-safe.
public final class DeletedZoneStore {
  /// The maximum number of deleted zones that are kept.
  static final int ZONES_MAX = 1_000;

  /// The maximum total number of records kept for all deleted zones. If a single zone exceeds this
  /// number, its content is not kept.
  static final long RECORDS_MAX = 200_000;

  /// The maximum total size of the histories of deleted zones: eight histories of the maximum size.
  static final long HISTORY_BYTES_MAX = 8 * ZoneHistory.BYTES_MAX;

  public static final long RETENTION_MILLIS = Duration.ofDays(30).toMillis();

  private final Map<ZoneId, Tombstone> zones = new LinkedHashMap<>();
  private long records;
  private long historyBytes;

  /// The data that is kept of one deleted zone.
  ///
  /// @param history the zone's history, in which the newest record is the deletion
  /// @param stamp the serial and digest of the last version
  /// @param content the last version, to which the tombstone holds a reference; null if not kept
  public record Tombstone(ZoneHistory history, VersionStamp stamp, @Nullable ZoneVersion content) {
    public HistoryRecord deletion() {
      return history.newest().orElseThrow();
    }

    private int records() {
      return content == null ? 0 : content.recordCount();
    }

    /// Returns a copy that another thread can read and must release.
    Tombstone copy() {
      if (content != null) {
        content.retain();
      }
      return new Tombstone(history.snapshot(), stamp, content);
    }

    public void release() {
      history.close();
      releaseContent();
    }

    void releaseContent() {
      if (content != null) {
        content.release();
      }
    }
  }

  /// Adds a deleted zone. If a limit is exceeded, the oldest deleted zones or their contents are
  /// dropped.
  public void add(ZoneId zone, Tombstone remains) {
    take(zone).ifPresent(Tombstone::release);
    zones.put(zone, remains);
    records += remains.records();
    historyBytes += remains.history().bytes();
    while (zones.size() > ZONES_MAX || (historyBytes > HISTORY_BYTES_MAX && zones.size() > 1)) {
      removeFirst();
    }
    if (records > RECORDS_MAX) {
      dropContents();
    }
  }

  private void removeFirst() {
    take(zones.keySet().iterator().next()).ifPresent(Tombstone::release);
  }

  private void dropContents() {
    Iterator<Map.Entry<ZoneId, Tombstone>> oldestFirst = zones.entrySet().iterator();
    while (records > RECORDS_MAX && oldestFirst.hasNext()) {
      var zone = oldestFirst.next();
      var whole = zone.getValue();
      if (whole.content() != null) {
        records -= whole.records();
        zone.setValue(new Tombstone(whole.history(), whole.stamp(), null));
        whole.releaseContent();
      }
    }
  }

  /// Drops the deleted zones for which the retention period has expired.
  ///
  /// @param nowMillis the timestamp of the newest log entry
  public void expire(long nowMillis) {
    while (!zones.isEmpty()
        && nowMillis - zones.values().iterator().next().deletion().getTimeMillis()
            > RETENTION_MILLIS) {
      removeFirst();
    }
  }

  /// Removes and returns the tombstone of a zone. The caller must release the tombstone.
  Optional<Tombstone> take(ZoneId zone) {
    var remains = Optional.ofNullable(zones.remove(zone));
    remains.ifPresent(left -> {
      records -= left.records();
      historyBytes -= left.history().bytes();
    });
    return remains;
  }

  public Optional<Tombstone> get(ZoneId zone) {
    return Optional.ofNullable(zones.get(zone));
  }

  /// Returns all tombstones, oldest deletion first.
  public Map<ZoneId, Tombstone> all() {
    return zones;
  }

  public void clear() {
    zones.values().forEach(Tombstone::release);
    zones.clear();
    records = 0;
    historyBytes = 0;
  }
}
