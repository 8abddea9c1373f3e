package io.swarmdns.authority.leader;

import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Rejects new zones and bulk edits when the Java heap of a voter is nearly full. All voters keep
/// the same data for each zone, so without this check they would all run out of memory at the same
/// time, and again after every restart. Thread-safe.
final class HeapCheck {
  /// The fraction of the heap in use at which the guard forces a full garbage collection. At this
  /// level the JVM is about to run one anyway.
  private static final double GC_THRESHOLD = 0.88;

  /// The heap counts as full if its usage is at least this fraction after a full garbage
  /// collection.
  private static final double FULL_THRESHOLD = 0.84;

  private static final String ADVICE = "raise -Xmx in SWARMDNS_JAVA_OPTS, or delete zones";

  /// How long heap usage must stay above the threshold before a garbage collection is forced. If
  /// the usage is due only to garbage, the JVM's own collections reduce it within this time.
  static final long GC_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

  /// The minimum interval between heap measurements. Each measurement forces a garbage collection,
  /// which pauses the node.
  static final long MEASURE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /// The minimum interval between measurements of a heap that was found full, when no edit is
  /// waiting for the result.
  static final long IDLE_MEASURE_NANOS = TimeUnit.MINUTES.toNanos(5);

  /// The guard for this process, shared by all placement groups.
  static final HeapCheck INSTANCE = new HeapCheck(oldGenUsage(), System::gc, System::nanoTime);

  private static final Logger LOG = LoggerFactory.getLogger(HeapCheck.class);

  private final DoubleSupplier used;
  private final Runnable collector;
  private final LongSupplier nanos;
  private long aboveSinceNanos;
  private long measuredNanos;
  private boolean aboveThreshold;
  private boolean full;

  HeapCheck(DoubleSupplier used, Runnable collector, LongSupplier nanos) {
    this.used = used;
    this.collector = collector;
    this.nanos = nanos;
    measuredNanos = nanos.getAsLong() - IDLE_MEASURE_NANOS;
  }

  /// Returns a supplier of the old generation's usage, as a fraction. The young generation is
  /// ignored because it is mostly garbage. The old generation is identified as the only heap pool
  /// that supports usage thresholds.
  private static DoubleSupplier oldGenUsage() {
    for (var pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported()) {
        return () -> {
          var usage = pool.getUsage();
          return (double) usage.getUsed() / usage.getMax();
        };
      }
    }
    return () -> 0;
  }

  /// Returns a rejection if a voter's heap is nearly full and the request is a zone creation or a
  /// bulk edit. Zone deletions and ordinary edits are always accepted.
  ///
  /// @param fullVoter supplies the name of another voter that has reported a full heap, if any
  Optional<Refused> rejection(SubmitRequest request, Supplier<Optional<String>> fullVoter) {
    for (var zone : request.getChangeset().getZonesList()) {
      if (zone.hasCreate() || zone.hasOverlay() || (request.getBulk() && !zone.hasRemove())) {
        var node = isFull(MEASURE_NANOS) ? Optional.of("the leader") : fullVoter.get();
        return node.map(name -> "the Java heap of " + name + " is nearly full")
            .map(problem ->
                ZoneMessages.refused(Refused.Kind.HEAP_FULL, zone.getOrigin(), problem, ADVICE));
      }
    }
    return Optional.empty();
  }

  /// Whether this node's heap is nearly full. A follower reports this value to its leader.
  boolean isFull() {
    return isFull(IDLE_MEASURE_NANOS);
  }

  private synchronized boolean isFull(long measureNanos) {
    long now = nanos.getAsLong();
    if (used.getAsDouble() < (full ? FULL_THRESHOLD : GC_THRESHOLD)) {
      aboveThreshold = false;
      setFull(false);
    } else if (!aboveThreshold) {
      aboveThreshold = true;
      aboveSinceNanos = now;
    } else if (now - aboveSinceNanos >= GC_DELAY_NANOS
        && now - measuredNanos >= (full ? measureNanos : MEASURE_NANOS)) {
      collector.run();
      measuredNanos = now;
      setFull(used.getAsDouble() >= FULL_THRESHOLD);
    }
    return full;
  }

  private void setFull(boolean nowFull) {
    if (nowFull && !full) {
      LOG.warn(
          "the Java heap of {} MiB is nearly full, so new"
              + " zones and bulk changes are rejected: {}",
          Runtime.getRuntime().maxMemory() >> 20,
          ADVICE);
    } else if (full && !nowFull) {
      LOG.info("the Java heap is no longer nearly full");
    }
    full = nowFull;
  }
}
