package io.swarmdns.cluster.stats;

import io.swarmdns.proto.UsageChunk;
import io.swarmdns.system.NodeClock;
import io.swarmdns.system.TrustedTime;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRset;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.usage.TrafficSink;
import io.swarmdns.zone.usage.UsageKeys;
import io.swarmdns.zone.usage.UsageTable;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/// Owns the node's [UsageTable], and replaces it with a larger one before the query path can fill
/// it. Thread-safe.
final class LastQueryTimes implements AutoCloseable {
  private static final double LOAD_MAX = 0.8;
  private static final double SLOTS_PER_ENTRY = 1.6;

  /// The bounds of the room for RRsets that answer for the first time between two calls of
  /// [#makeRoom].
  private static final int HEADROOM_MIN = 20_000;

  private static final int HEADROOM_MAX = 1_000_000;

  /// The number of entries that are kept for RRsets that were deleted or have moved to other nodes.
  private static final int ABSENT_MAX = 500_000;

  private static final int SKEW_MAX_SECONDS = 60;
  private static final int CHUNK_ENTRIES = 250_000;
  private static final Duration BASE_AGE = Resolution.RETENTION.plusDays(50);
  private static final Duration BASE_DRIFT_MAX = Duration.ofDays(40);

  private final TrafficSink sink;
  private final ServedZones served;
  private final ObservationTracker observation;
  private final NodeClock clock;
  private final AtomicLong records = new AtomicLong();
  private long recordsPeak;

  /// The base time of the last table that was searched for expired entries.
  private long prunedBaseSeconds;

  LastQueryTimes(
      TrafficSink sink, ServedZones served, ObservationTracker observation, NodeClock clock) {
    this.sink = sink;
    this.served = served;
    this.observation = observation;
    this.clock = clock;
  }

  /// Starts the recording.
  void open() {
    sink.usage = newTable(0);
  }

  private UsageTable table() {
    return Objects.requireNonNull(sink.usage, "the statistics are closed");
  }

  private UsageTable newTable(long entries) {
    return new UsageTable((long) ((entries + headroom()) * SLOTS_PER_ENTRY), baseSeconds());
  }

  /// Earlier times are lost when the base moves, so it stays while the clock is in doubt.
  private long baseSeconds() {
    var table = sink.usage;
    long wanted = clock.instant().minus(BASE_AGE).getEpochSecond();
    if (table == null || !clock.isInDoubt()) {
      return wanted;
    }
    // Beyond this distance, the table could not store the current time.
    return wanted - table.baseSeconds() < BASE_AGE.toSeconds() ? table.baseSeconds() : wanted;
  }

  private long headroom() {
    return Math.clamp(records.get(), HEADROOM_MIN, HEADROOM_MAX);
  }

  /// Returns whether [#makeRoom] is urgent. Does not block.
  boolean addRecords(int difference) {
    records.addAndGet(difference);
    return difference > HEADROOM_MIN;
  }

  synchronized void makeRoom(long additionalEntries) {
    var old = table();
    long entries = old.size() + additionalEntries;
    recordsPeak = Math.max(recordsPeak, records.get());
    if (entries + headroom() > old.capacity() * LOAD_MAX
        || old.hasOverflowed()
        || Math.abs(baseSeconds() - old.baseSeconds()) > BASE_DRIFT_MAX.toSeconds()) {
      var next = replace(entries);
      old.entries()
          .forEach(entry ->
              next.merge(UsageTable.key(entry), UsageTable.seconds(entry, old.baseSeconds())));
      old.release();
    }
  }

  /// Drops the entries that have reached the base time of the table, also for deleted zones.
  synchronized void dropExpired(TrustedTime now) {
    var old = table();
    if (old.baseSeconds() == prunedBaseSeconds) {
      return;
    }
    long cutoff =
        Math.min(
            old.baseSeconds() + SKEW_MAX_SECONDS,
            TimeUnit.MILLISECONDS.toSeconds(now.millis()) - Resolution.RETENTION.toSeconds());
    long kept = entriesAfter(old, cutoff).count();
    if (old.entries().anyMatch(entry -> UsageTable.seconds(entry, old.baseSeconds()) <= cutoff)) {
      copyAfter(old, cutoff, replace(kept));
      old.release();
      observation.forgetBefore(TimeUnit.SECONDS.toMillis(cutoff));
    }
    prunedBaseSeconds = table().baseSeconds();
  }

  private static LongStream entriesAfter(UsageTable table, long seconds) {
    return table
        .entries()
        .filter(entry -> UsageTable.seconds(entry, table.baseSeconds()) > seconds);
  }

  private static void copyAfter(UsageTable from, long seconds, UsageTable to) {
    entriesAfter(from, seconds)
        .forEach(entry ->
            to.merge(UsageTable.key(entry), UsageTable.seconds(entry, from.baseSeconds())));
  }

  /// Moves the times that are in the future to the present.
  synchronized void limitTimes(TrustedTime now) {
    var old = table();
    long nowSeconds = TimeUnit.MILLISECONDS.toSeconds(now.millis());
    if (old.entries()
        .anyMatch(entry ->
            UsageTable.seconds(entry, old.baseSeconds()) > nowSeconds + SKEW_MAX_SECONDS)) {
      var next = replace(old.size());
      old.entries()
          .forEach(entry ->
              next.merge(
                  UsageTable.key(entry),
                  Math.min(nowSeconds + 1, UsageTable.seconds(entry, old.baseSeconds()))));
      old.release();
    }
  }

  /// Drops the oldest entries of absent RRsets if there are too many. The node's zones must be
  /// complete.
  synchronized void dropAbsent() {
    var old = table();
    if (old.size() <= recordsPeak + 2 * ABSENT_MAX) {
      return;
    }
    var next = replace(Math.max(recordsPeak, records.get()) + ABSENT_MAX);
    copyHeld(old, sink.keys, next::merge);
    long[] absent =
        old.entries()
            .filter(entry -> next.lastSeconds(UsageTable.key(entry)) == 0)
            .map(entry -> UsageTable.seconds(entry, old.baseSeconds()))
            .sorted()
            .toArray();
    long cutoff = absent.length > ABSENT_MAX ? absent[absent.length - ABSENT_MAX] : 0;
    copyAfter(old, cutoff, next);
    old.release();
    if (served.current().zones().stream().anyMatch(zone -> zone.held() == null)) {
      // The dropped RRsets may still exist at other nodes.
      observation.forgetBefore(TimeUnit.SECONDS.toMillis(cutoff));
    }
  }

  /// Publishes an empty table, and waits until no event loop writes to the old one.
  private UsageTable replace(long entries) {
    var old = table();
    var next = newTable(entries);
    sink.usage = next;
    served.epochs().awaitReaders();
    if (old.hasOverflowed()) {
      observation.addGap(observation.get().getUntilMillis(), clock.millis());
    }
    return next;
  }

  private interface TimeSink {
    void merge(long key, long seconds);
  }

  /// Passes on the times that a table has for the RRsets of this node's zones, with this node's
  /// keys.
  private void copyHeld(UsageTable from, UsageKeys keys, TimeSink to) {
    for (var zone : served.current().zones()) {
      try (var lease = served.lease(zone.id()).orElse(null)) {
        if (lease != null) {
          copyZone(lease.get(), from, keys, to);
        }
      }
    }
  }

  private void copyZone(ZoneVersion zone, UsageTable from, UsageKeys keys, TimeSink to) {
    long fromHash = zone.usageHash(keys);
    long ownHash = zone.usageHash(sink.keys);
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      long name = OwnerNode.name(node);
      int length = OwnerNode.nameLength(node);
      long rrset = 0;
      for (int i = 0; i < OwnerNode.rrsetCount(node); i++) {
        rrset = i == 0 ? OwnerNode.firstRRset(node) : rrset + RRset.size(rrset);
        long seconds = from.lastSeconds(UsageKeys.of(fromHash, name, length, RRset.type(rrset)));
        if (seconds != 0) {
          to.merge(UsageKeys.of(ownHash, name, length, RRset.type(rrset)), seconds);
        }
      }
    }
  }

  /// Merges another node's times for the zones that this node holds.
  void adopt(UsageKeys keys, List<UsageChunk> chunks) {
    long entries = chunks.stream().mapToLong(UsageChunk::getEntriesCount).sum();
    if (entries == 0) {
      return;
    }
    makeRoom(Math.clamp(records.get() - size(), 0, entries));
    var theirs = new UsageTable(2 * entries, baseSeconds());
    long nowSeconds = clock.instant().getEpochSecond();
    try {
      chunks.forEach(chunk -> addAll(chunk, theirs));
      copyHeld(theirs, keys, (key, seconds) -> merge(key, Math.min(seconds, nowSeconds + 1)));
    } finally {
      theirs.release();
    }
  }

  synchronized void restore(UsageChunk chunk) {
    makeRoom(chunk.getEntriesCount());
    addAll(chunk, table());
  }

  private static void addAll(UsageChunk chunk, UsageTable to) {
    for (int i = 0; i < chunk.getEntriesCount(); i++) {
      to.merge(
          UsageTable.key(chunk.getEntries(i)),
          UsageTable.seconds(chunk.getEntries(i), chunk.getBaseSeconds()));
    }
  }

  synchronized void merge(long key, long seconds) {
    table().merge(key, seconds);
  }

  synchronized long lastSeconds(long key) {
    return table().lastSeconds(key);
  }

  long size() {
    var table = sink.usage;
    return table == null ? 0 : table.size();
  }

  long bytes() {
    var table = sink.usage;
    return table == null ? 0 : table.capacity() * Long.BYTES;
  }

  /// Passes all entries to a consumer, which may block.
  void export(Consumer<UsageChunk> to) {
    UsageTable table;
    synchronized (this) {
      table = table();
      table.retain();
    }
    try {
      var chunk = UsageChunk.newBuilder().setBaseSeconds(table.baseSeconds());
      table
          .entries()
          .forEach(entry -> {
            if (chunk.addEntries(entry).getEntriesCount() == CHUNK_ENTRIES) {
              to.accept(chunk.build());
              chunk.clearEntries();
            }
          });
      to.accept(chunk.build());
    } finally {
      table.release();
    }
  }

  @Override
  public synchronized void close() {
    var table = sink.usage;
    sink.usage = null;
    if (table != null) {
      served.epochs().retire(table::release);
    }
  }
}
