package io.swarmdns.cluster.backup;

import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.backup.archive.Journal;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.SerialArithmetic;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// What a journal is about, found before any of it is applied: which zones it changes up to a
/// moment, and which serials they had later.
final class JournalScan implements Journal.Sink {
  private final Limit limit;
  private final Set<DomainName> touched = new HashSet<>();

  /// Zones that were changed at once with others, and those others.
  private final Map<DomainName, Set<DomainName>> changedTogether = new HashMap<>();

  private final Map<DomainName, Integer> serials = new HashMap<>();
  private boolean pastLimit;
  private long lastIndex;
  private long newestMillis;

  /// Which entries are wanted: those before the first that is beyond.
  ///
  /// @param timeMillis by the leader's clock
  record Limit(long index, long timeMillis) {
    static final Limit NONE = new Limit(Long.MAX_VALUE, Long.MAX_VALUE);

    boolean allows(long entryIndex, long entryMillis) {
      return entryIndex <= index && entryMillis <= timeMillis;
    }
  }

  /// @param begin the index before the first entry
  JournalScan(Limit limit, long begin) {
    this.limit = limit;
    lastIndex = begin;
  }

  @Override
  public void take(JournalEntry entry) throws IOException {
    pastLimit |= !limit.allows(entry.getIndex(), entry.getTimeMillis());
    newestMillis = Math.max(newestMillis, entry.getTimeMillis());
    if (!pastLimit) {
      lastIndex = entry.getIndex();
    }
    try {
      for (var changeset :
          LogEntry.parseFrom(entry.getEntry()).getChangesets().getChangesetsList()) {
        var origins = new HashSet<DomainName>();
        for (var zone : changeset.getZonesList()) {
          var origin = ZoneMessages.name(zone.getOrigin());
          origins.add(origin);
          if (!pastLimit) {
            touched.add(origin);
          }
          if (zone.hasAfter()) {
            serials.merge(origin, zone.getAfter().getSerial(), SerialArithmetic::higher);
          }
        }
        if (!pastLimit && origins.size() > 1) {
          origins.forEach(
              one -> changedTogether.computeIfAbsent(one, _ -> new HashSet<>()).addAll(origins));
        }
      }
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      // Whoever applied it ignored it, too.
    }
  }

  Set<DomainName> touched() {
    return touched;
  }

  /// Those that decide about one: changed at once with it, or with another of them.
  Set<DomainName> relatedZones(DomainName one) {
    var around = new HashSet<DomainName>();
    var left = new ArrayDeque<DomainName>(List.of(one));
    while (!left.isEmpty()) {
      var next = left.remove();
      if (around.add(next)) {
        left.addAll(changedTogether.getOrDefault(next, Set.of()));
      }
    }
    return around;
  }

  /// The highest serial that each changed zone had, at whatever time.
  Map<DomainName, Integer> serials() {
    return serials;
  }

  /// Whether there are entries that are not wanted.
  boolean isPastLimit() {
    return pastLimit;
  }

  /// The last entry that is wanted.
  long lastIndex() {
    return lastIndex;
  }

  /// When the newest entry was made, wanted or not.
  long newestMillis() {
    return newestMillis;
  }
}
