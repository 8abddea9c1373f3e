package io.swarmdns.authority.memory;

import io.swarmdns.proto.MemoryReport;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ProblemMarkers;
import io.swarmdns.zone.memory.Region;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneBuilder;
import io.swarmdns.zone.store.ZoneStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Measures how much of this node's memory limit is available, and stops local work that would
/// exceed the limit. The kernel kills a process at the limit instead of failing an allocation.
/// [MemoryAdmission] protects the other nodes. Thread-safe.
public final class MemoryMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(MemoryMonitor.class);

  /// Building a zone takes this multiple of its size: the collected records and the image.
  static final int BUILD_FACTOR = 2;

  /// One part in this many of the limit is left for small changes, buffers and the page cache.
  private static final int MARGIN_DIVISOR = 10;

  /// Smaller zones, and smaller changes of the usage, are covered by the margin.
  private static final long RESOLUTION_BYTES = 1 << 20;

  private static final long MEASURE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /// The guard for this process. The launcher finds the control group with the lowest limit,
  /// because the heap size also depends on that limit.
  public static final MemoryMonitor INSTANCE =
      new MemoryMonitor(
          Optional.ofNullable(System.getProperty("swarmdns.cgroup")).map(Path::of),
          () -> Runtime.getRuntime().maxMemory() - Runtime.getRuntime().totalMemory(),
          System::nanoTime);

  private record StoredZone(ZoneStore store, ZoneId id) {}

  private final Optional<Path> cgroup;
  private final LongSupplier heapGrowthBytes;
  private final LongSupplier nanos;
  private final Map<StoredZone, Long> zoneBytes = new ConcurrentHashMap<>();

  /// The total size of the images that running builds are going to allocate.
  private final AtomicLong reservedBytes = new AtomicLong();

  private Optional<MemoryReport> measured = Optional.empty();
  private long measuredNanos;
  private long measuredRegionBytes;

  /// @param heapGrowthBytes supplies the amount by which the Java heap can still grow
  MemoryMonitor(Optional<Path> cgroup, LongSupplier heapGrowthBytes, LongSupplier nanos) {
    this.cgroup = cgroup;
    this.heapGrowthBytes = heapGrowthBytes;
    this.nanos = nanos;
    measuredNanos = nanos.getAsLong() - MEASURE_NANOS;
  }

  /// Tracks the sizes of a store's zones, so that memory is kept for compacting the largest zone.
  public void watch(ZoneStore store) {
    if (cgroup.isPresent()) {
      store.addListener((id, _, after) -> {
        long bytes = after == null ? 0 : after.imageLength() + after.editedBytes();
        zoneBytes.compute(
            new StoredZone(store, id), (_, _) -> bytes < RESOLUTION_BYTES ? null : bytes);
      });
    }
  }

  /// Returns this node's memory figures, or empty if the node has no limit.
  public Optional<MemoryReport> report() {
    return cgroup.flatMap(this::measure);
  }

  private synchronized Optional<MemoryReport> measure(Path directory) {
    long now = nanos.getAsLong();
    if (now - measuredNanos >= MEASURE_NANOS
        || Math.abs(Region.bytesInUse() - measuredRegionBytes) >= RESOLUTION_BYTES) {
      measuredNanos = now;
      measuredRegionBytes = Region.bytesInUse();
      try {
        measured = Cgroup.read(directory).map(this::toReport);
      } catch (IOException | NumberFormatException e) {
        LOG.warn(
            ProblemMarkers.RECURRING,
            "cannot read the memory usage from {}: {}",
            directory,
            ExceptionText.of(e));
        measured = Optional.empty();
      }
    }
    return measured;
  }

  private MemoryReport toReport(Cgroup usage) {
    long limit = usage.limitBytes();
    long free = limit - limit / MARGIN_DIVISOR - usage.usedBytes() - heapGrowthBytes.getAsLong();
    long largest = zoneBytes.values().stream().reduce(0L, Math::max);
    return MemoryReport.newBuilder()
        .setLimitBytes(limit)
        .setFreeBytes(
            free & -RESOLUTION_BYTES) // rounded, because each change is sent to the leaders
        .setCompactionBytes(BUILD_FACTOR * largest)
        .build();
  }

  /// @throws MemoryLimitException if this much memory is not available
  public void require(long bytes) {
    require(bytes, 0);
  }

  /// @param takenBytes the memory that the operation already uses, which the message includes
  private void require(long bytes, long takenBytes) {
    report()
        .ifPresent(memory -> {
          long needed = bytes + reservedBytes.get();
          if (needed > memory.getFreeBytes()) {
            var before = memory.toBuilder().setFreeBytes(memory.getFreeBytes() + takenBytes);
            throw new MemoryLimitException("this node", before.build(), needed + takenBytes);
          }
        });
  }

  /// Compacts a zone. Compaction frees memory, so it may use half of the margin.
  ///
  /// @throws MemoryLimitException if the memory is not available, for example during an import
  public void compact(ZoneStore store, ZoneId zone) {
    long bytes = BUILD_FACTOR * zoneBytes.getOrDefault(new StoredZone(store, zone), 0L);
    reservedBytes.addAndGet(bytes);
    try {
      if (bytes > 0) {
        report().ifPresent(memory -> require(-memory.getLimitBytes() / MARGIN_DIVISOR / 2));
      }
      store.fold(zone);
    } finally {
      reservedBytes.addAndGet(-bytes);
    }
  }

  /// Runs work that builds zones of unknown size on the calling thread. Must not be used for
  /// committed data, which a node cannot reject.
  ///
  /// @throws MemoryLimitException as soon as a zone outgrows the available memory
  public <T, X extends Throwable> T build(ScopedValue.CallableOp<T, X> work) throws X {
    long regionBytes = Region.bytesInUse();
    var reserved = new AtomicLong();
    LongConsumer check =
        imageBytes -> {
          reservedBytes.addAndGet(imageBytes - reserved.getAndSet(imageBytes));
          require(0, Math.max(0, Region.bytesInUse() - regionBytes));
        };
    try {
      return ScopedValue.where(ZoneBuilder.SIZE_CHECK, check).call(work);
    } finally {
      reservedBytes.addAndGet(-reserved.get());
    }
  }
}
