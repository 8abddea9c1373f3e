package io.swarmdns.cluster.backup.restore;

import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.backup.archive.Journal;
import io.swarmdns.backup.archive.TimeLimit;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.SerialArithmetic;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Scans a journal before it is applied. The scan finds the zones that are changed by the entries
/// within the restore's time limit. It also finds the highest zone serials in the whole journal,
/// including the entries after the limit.
final class JournalScan implements Journal.Sink {
  private final TimeLimit limit;

  /// The zones of each changeset after the limit, which a later entry can still bring within the
  /// limit.
  private final Set<Set<ZoneId>> pending = new HashSet<>();

  private final Set<ZoneId> touched = new HashSet<>();

  /// Maps each zone to the zones that were changed in the same changeset.
  private final Map<ZoneId, Set<ZoneId>> changedTogether = new HashMap<>();

  private final Map<ZoneId, Integer> serials = new HashMap<>();
  private boolean pastLimit;
  private long lastIndex;
  private long newestMillis;

  /// @param limitMillis see [TimeLimit]
  /// @param begin the backup that the journal continues
  JournalScan(long limitMillis, BackupPoint begin) {
    limit = new TimeLimit(limitMillis);
    var _ = limit.includes(begin.getTimeMillis());
    lastIndex = begin.getIndex();
    newestMillis = begin.getTimeMillis();
  }

  @Override
  public void take(JournalEntry entry) throws IOException {
    pastLimit = !limit.includes(entry.getTimeMillis());
    newestMillis = entry.getTimeMillis();
    if (!pastLimit) {
      lastIndex = entry.getIndex();
    }
    try {
      for (var changeset :
          LogEntry.parseFrom(entry.getEntry()).getChangesets().getChangesetsList()) {
        var zones = new HashSet<ZoneId>();
        for (var zone : changeset.getZonesList()) {
          var id = ZoneMessages.zone(zone.getOrigin());
          zones.add(id);

          if (zone.hasAfter()) {
            serials.merge(id, zone.getAfter().getSerial(), SerialArithmetic::higher);
          }
        }
        pending.add(zones);
      }
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      // The nodes also ignored this malformed entry when they applied the log.
    }
    if (!pastLimit) {
      pending.forEach(this::include);
      pending.clear();
    }
  }

  private void include(Set<ZoneId> zones) {
    touched.addAll(zones);
    if (zones.size() > 1) {
      zones.forEach(
          one -> changedTogether.computeIfAbsent(one, _ -> new HashSet<>()).addAll(zones));
    }
  }

  boolean isAmbiguous() {
    return limit.isAmbiguous();
  }

  Set<ZoneId> touched() {
    return touched;
  }

  /// Returns the zones that are needed to replay the changes of one zone: the zone itself and,
  /// transitively, all zones that share a changeset with it.
  Set<ZoneId> relatedZones(ZoneId one) {
    var around = new HashSet<ZoneId>();
    var left = new ArrayDeque<ZoneId>(List.of(one));
    while (!left.isEmpty()) {
      var next = left.remove();
      if (around.add(next)) {
        left.addAll(changedTogether.getOrDefault(next, Set.of()));
      }
    }
    return around;
  }

  /// Returns the highest serial of each changed zone, including changes after the limit.
  Map<ZoneId, Integer> serials() {
    return serials;
  }

  /// Returns whether the journal has entries after the limit.
  boolean isPastLimit() {
    return pastLimit;
  }

  /// Returns the index of the last entry within the limit.
  long lastIndex() {
    return lastIndex;
  }

  /// Returns the time of the newest entry, including entries after the limit.
  long newestMillis() {
    return newestMillis;
  }
}
