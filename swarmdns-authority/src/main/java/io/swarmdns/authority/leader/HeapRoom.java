package io.swarmdns.authority.leader;

import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.TextProblem;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps new zones and bulk work from filling the leader's heap. Every node keeps of each zone what
/// the leader keeps, so that all would run out of memory together, and again when they start.
/// Thread-safe.
final class HeapRoom {
  /// From this share on the JVM is about to collect the whole heap anyhow.
  private static final double TIGHT = 0.88;

  /// What is left after that.
  private static final double FULL = 0.84;

  /// Mere garbage is gone sooner.
  static final long TIGHT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /// How long a measure holds: taking it stops the node.
  static final long MEASURE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final Logger LOG = LoggerFactory.getLogger(HeapRoom.class);

  private final DoubleSupplier used;
  private final Runnable collector;
  private final LongSupplier nanos;
  private long dueNanos;
  private boolean tight;
  private boolean full;

  HeapRoom() {
    this(HeapRoom::usedShare, System::gc, System::nanoTime);
  }

  HeapRoom(DoubleSupplier used, Runnable collector, LongSupplier nanos) {
    this.used = used;
    this.collector = collector;
    this.nanos = nanos;
  }

  /// Without the young objects, which are mostly garbage: only the pool of old ones has thresholds.
  private static double usedShare() {
    for (var pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported()) {
        var usage = pool.getUsage();
        return (double) usage.getUsed() / usage.getMax();
      }
    }
    return 0;
  }

  /// Why there is no room for an edit. There always is for deletions and single changes.
  Optional<Refused> obstacle(SubmitRequest request) {
    for (var zone : request.getChangeset().getZonesList()) {
      if (zone.hasCreate() || (request.getBulk() && !zone.hasRemove())) {
        return isFull()
            ? Optional.of(
                Refused.newBuilder()
                    .setKind(Refused.Kind.HEAP_FULL)
                    .setOrigin(zone.getOrigin())
                    .addProblems(TextProblem.newBuilder().setMessage(problem()))
                    .build())
            : Optional.empty();
      }
    }
    return Optional.empty();
  }

  private static String problem() {
    return "the leader's heap of "
        + (Runtime.getRuntime().maxMemory() >> 20)
        + " MiB is nearly full: raise -Xmx in SWARMDNS_JAVA_OPTS at every node, or delete zones";
  }

  private synchronized boolean isFull() {
    long now = nanos.getAsLong();
    if (!full && used.getAsDouble() < TIGHT) {
      tight = false;
    } else if (!tight) {
      tight = true;
      dueNanos = now + TIGHT_NANOS;
    } else if (now - dueNanos >= 0) {
      collector.run();
      boolean was = full;
      full = used.getAsDouble() > FULL;
      dueNanos = now + MEASURE_NANOS;
      if (full && !was) {
        LOG.warn("new zones and changes of many are refused: {}", problem());
      }
    }
    return full;
  }
}
