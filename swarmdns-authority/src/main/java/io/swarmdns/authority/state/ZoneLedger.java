package io.swarmdns.authority.state;

import io.swarmdns.authority.state.DeletedZoneStore.Tombstone;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.RRsetChange;
import io.swarmdns.proto.RRsetChanges;
import io.swarmdns.proto.ReplacedTtl;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.memory.Epochs;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.DigestSum;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.UnsignedZonemd;
import io.swarmdns.zone.store.VersionStamp;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Holds the metadata of a placement group's zones: serials, digests, histories and the tombstones
/// of deleted zones. A name has either a zone or a tombstone, never both. Modified by the thread
/// that applies log entries; thread-safe.
public final class ZoneLedger {
  /// How long to wait for the ledger to record a zone version that is already visible to queries.
  /// Applying a log entry takes less time than this.
  private static final long BEHIND_MILLIS_MAX = 1_000;

  private final Map<ZoneId, ReplicatedZone> zones = new HashMap<>();
  private final DeletedZoneStore deleted = new DeletedZoneStore();
  private final GroupDigest digest = new GroupDigest();
  private final IxfrJournal ixfrJournal;

  /// The history and the current serial and digest of an existing zone.
  static final class ReplicatedZone {
    final ZoneHistory history;
    VersionStamp stamp;

    ReplicatedZone(ZoneHistory history, VersionStamp stamp) {
      this.history = history;
      this.stamp = stamp;
    }

    void release() {
      history.close();
    }
  }

  /// Creates an empty ledger.
  ///
  /// @param recordCount returns the current number of resource records in a zone
  ZoneLedger(ToIntFunction<ZoneId> recordCount) {
    ixfrJournal = new IxfrJournal(recordCount);
  }

  /// Records a change in a zone's history. A new zone continues the history of the deleted zone
  /// with the same name, if any.
  ///
  /// @param before for a zone that has moved here, its history in the previous placement group,
  ///   oldest record first
  synchronized void recordChange(ZoneId id, List<HistoryRecord> before, HistoryRecord step) {
    var stamp = ZoneMessages.stamp(step.getAfter());
    var zone = zones.get(id);
    if (zone == null) {
      var remains = deleted.take(id);
      zone = new ReplicatedZone(remains.map(Tombstone::history).orElseGet(ZoneHistory::new), stamp);
      for (var former : before) {
        add(id, zone, former);
      }
      add(
          id,
          zone,
          remains
              .map(left -> stepAfterUndelete(left, step))
              .orElseGet(() -> before.isEmpty() ? step : stepAfterMove(before.getLast(), step)));
      zones.put(id, zone);
      remains.ifPresent(Tombstone::releaseContent);
    } else {
      digest.toggle(id, zone.stamp);
      zone.stamp = stamp;
      add(id, zone, step);
    }
    digest.toggle(id, stamp);
    notifyAll(); // wakes awaitSerial()
  }

  private void add(ZoneId id, ReplicatedZone zone, HistoryRecord step) {
    zone.history.add(step, dropped -> ixfrJournal.add(id, dropped));
  }

  /// Returns the history record for a zone that replaces a deleted zone. If the content is the same
  /// except for the serial, the record lists only the serial change, so that rollbacks and IXFR can
  /// reach versions from before the deletion.
  private static HistoryRecord stepAfterUndelete(Tombstone left, HistoryRecord step) {
    var after = ZoneMessages.stamp(step.getAfter());
    return Optional.ofNullable(left.content())
        .flatMap(version -> serialChanges(version, after))
        .map(changes ->
            step.toBuilder()
                .setBefore(ZoneMessages.state(left.stamp()))
                .setChanges(ZoneMessages.message(changes))
                .build())
        .orElse(step);
  }

  /// Returns the change of the serial, with that of a recomputed ZONEMD digest, if no other change
  /// is needed to reach `after`.
  private static Optional<List<io.swarmdns.zone.store.RRsetChange>> serialChanges(
      ZoneVersion version, VersionStamp after) {
    return Soa.change(version, after.serial()).map(List::of).stream()
        .flatMap(serial -> Stream.of(serial, UnsignedZonemd.completed(version, serial)))
        .filter(changes -> DigestSum.after(version.digest(), changes).equals(after.digest()))
        .findFirst();
  }

  /// Returns the history record for a zone that has moved here from another placement group. If the
  /// zone is unchanged, the record has no changes and continues the earlier history.
  private static HistoryRecord stepAfterMove(HistoryRecord last, HistoryRecord step) {
    return last.getAfter().equals(step.getAfter())
        ? step.toBuilder()
            .setBefore(last.getAfter())
            .setChanges(RRsetChanges.getDefaultInstance())
            .build()
        : step;
  }

  /// Records the deletion of a zone, and keeps its tombstone.
  ///
  /// @param content the zone's last version, with a reference that the ledger takes over; null if
  ///   the version is unavailable or too large to keep
  /// @return whether the content is kept
  synchronized boolean deleted(ZoneId id, HistoryRecord deletion, @Nullable ZoneVersion content) {
    var zone = zones.remove(id);
    if (zone == null) {
      if (content != null) {
        content.release();
      }
      return false;
    }
    digest.toggle(id, zone.stamp);
    zone.history.add(deletion);
    deleted.add(id, new Tombstone(zone.history, zone.stamp, content));
    return content != null;
  }

  /// Returns all serialized history records of a zone on this node, including the IXFR journal,
  /// oldest first.
  synchronized List<byte[]> packedSteps(ZoneId id) {
    var zone = zones.get(id);
    return zone == null
        ? List.of()
        : Stream.concat(ixfrJournal.of(id).stream(), zone.history.packed().stream()).toList();
  }

  /// Discards all data about a zone name: the history, the tombstone and the IXFR journal.
  synchronized void forget(ZoneId id) {
    var zone = zones.remove(id);
    if (zone != null) {
      digest.toggle(id, zone.stamp);
      zone.release();
    }
    forgetDeleted(id);
    ixfrJournal.forget(id);
  }

  /// Discards the tombstone of a deleted zone, so that the next zone with that name starts a new
  /// history.
  synchronized void forgetDeleted(ZoneId zone) {
    deleted.take(zone).ifPresent(Tombstone::release);
  }

  /// Discards the tombstones that have expired.
  ///
  /// @param nowMillis the timestamp of the newest log entry
  synchronized void expire(long nowMillis) {
    deleted.expire(nowMillis);
  }

  /// Discards the tombstone of one deletion.
  synchronized void expire(SettingsChange.ExpiredZone expired) {
    var zone = ZoneMessages.zone(expired.getOrigin());
    if (deleted
        .get(zone)
        .filter(left -> left.deletion().getRequestId().equals(expired.getRequestId()))
        .isPresent()) {
      forget(zone);
    }
  }

  /// Returns the history of an existing or deleted zone, newest record first.
  synchronized Optional<List<HistoryRecord>> history(ZoneId zone) {
    return find(zone).map(ZoneHistory::newestFirst);
  }

  private Optional<ZoneHistory> find(ZoneId id) {
    return Optional.ofNullable(zones.get(id))
        .map(zone -> zone.history)
        .or(() -> deleted.get(id).map(Tombstone::history));
  }

  synchronized List<ReplacedTtl> carriedTtls(ZoneId zone) {
    return find(zone).map(ZoneHistory::carriedTtls).orElse(List.of());
  }

  synchronized RecentDeletions recentDeletions(ZoneId id) {
    var zone = zones.get(id);
    return zone == null ? RecentDeletions.NONE : zone.history.recentDeletions();
  }

  synchronized List<ReplacedTtl> replacedTtls(ZoneId zone) {
    return find(zone).map(ZoneHistory::replacedTtls).orElse(List.of());
  }

  synchronized ReusedSerials reusedSerials(ZoneId zone) {
    return find(zone).map(ZoneHistory::reusedSerials).orElse(ReusedSerials.NONE);
  }

  synchronized boolean has(ZoneId zone) {
    return zones.containsKey(zone);
  }

  synchronized Optional<HistoryRecord> lastChange(ZoneId id) {
    return Optional.ofNullable(zones.get(id)).flatMap(zone -> zone.history.newest());
  }

  synchronized Optional<List<RRsetChange>> changesBackTo(ZoneId id, int serial) {
    return Optional.ofNullable(zones.get(id)).flatMap(zone -> zone.history.backTo(serial));
  }

  /// Returns the net changes between the zone versions with two serials. Returns empty if the
  /// history does not cover both versions, if `fromSerial` may identify several versions, or if
  /// more than `changesMax` RRsets differ.
  Optional<List<RRsetChange>> changesBetween(
      ZoneId id, int fromSerial, int toSerial, int changesMax) throws InterruptedException {
    ZoneHistory frozen;
    List<byte[]> before;
    synchronized (this) {
      awaitSerial(id, toSerial);
      var zone = zones.get(id);
      if (zone == null || zone.history.reusedSerials().contains(fromSerial)) {
        return Optional.empty();
      }
      before = ixfrJournal.of(id);
      frozen = zone.history.snapshot();
    }
    try (frozen) {
      return HistoryMerger.between(frozen.backwards(before), fromSerial, toSerial, changesMax);
    }
  }

  /// Waits briefly until the given serial is recorded, because a version is published shortly
  /// before the ledger records it.
  private synchronized void awaitSerial(ZoneId zone, int serial) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BEHIND_MILLIS_MAX);
    long left = BEHIND_MILLIS_MAX;
    while (left > 0 && isBehind(zone, serial)) {
      wait(left);
      left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
    }
  }

  private boolean isBehind(ZoneId id, int serial) {
    var zone = zones.get(id);
    return zone != null && SerialArithmetic.isAbove(serial, zone.stamp.serial());
  }

  /// Returns the deleted zones, most recently deleted first.
  synchronized List<DeletedZone> deletedZones() {
    return deleted.all().entrySet().stream()
        .map(zone -> DeletedZone.of(zone.getKey(), zone.getValue()))
        .toList()
        .reversed();
  }

  synchronized Optional<DeletedZone> deletedZone(ZoneId zone) {
    return deleted.get(zone).map(left -> DeletedZone.of(zone, left));
  }

  /// Leases the last content of a deleted zone, if the content is kept.
  synchronized Optional<Lease<ZoneVersion>> leaseDeleted(ZoneId zone, Epochs epochs) {
    return deleted.get(zone).flatMap(left -> epochs.lease(left::content));
  }

  synchronized byte[] digest() {
    return digest.bytes();
  }

  /// Returns the map of existing zones. The caller must hold this object's lock while accessing the
  /// map.
  Map<ZoneId, ReplicatedZone> zones() {
    return zones;
  }

  /// Returns copies of the tombstones, oldest deletion first. The caller must release each copy.
  public synchronized Map<ZoneId, Tombstone> copyTombstones() {
    var copies = new LinkedHashMap<>(deleted.all());
    copies.replaceAll((_, tombstone) -> tombstone.copy());
    return copies;
  }

  /// Replaces the ledger's content with the given zones and tombstones from a snapshot, and takes
  /// ownership of them.
  ///
  /// @param remains the tombstones, oldest deletion first
  synchronized void replaceBy(
      Map<ZoneId, ReplicatedZone> restored, Map<ZoneId, Tombstone> remains) {
    clear();
    zones.putAll(restored);
    zones.forEach((id, zone) -> digest.toggle(id, zone.stamp));
    remains.forEach(deleted::add);
  }

  /// Returns the content of the IXFR journal: for each zone, the records that no longer fit into
  /// its history, oldest first.
  synchronized Map<ZoneId, List<byte[]>> journalSteps() {
    return ixfrJournal.all();
  }

  /// Adds older history records to the IXFR journal. A zone's records are added only if the zone's
  /// current history continues them without a gap.
  synchronized void restoreJournal(Map<ZoneId, List<byte[]>> steps) {
    steps.forEach((id, before) -> {
      var zone = zones.get(id);
      if (zone != null && ixfrJournal.of(id).isEmpty()) {
        zone.history.contiguousPrefix(before).forEach(step -> ixfrJournal.add(id, step));
      }
    });
  }

  synchronized void clear() {
    zones.values().forEach(ReplicatedZone::release);
    zones.clear();
    deleted.clear();
    ixfrJournal.clear();
    digest.clear();
  }
}
