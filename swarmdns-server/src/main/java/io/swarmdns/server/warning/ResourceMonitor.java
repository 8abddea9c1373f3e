package io.swarmdns.server.warning;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.proto.MemoryReport;
import io.swarmdns.system.SharedTimer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Watches the processor time, the Java heap and the memory limit of this process. Thread-safe, but
/// [#check] must not run concurrently with itself.
public final class ResourceMonitor implements MetricSource {
  private static final int HEAP_SAMPLES = 24;
  private static final Duration MEMORY_WARNING_HOLD = Duration.ofMinutes(1);

  private final Supplier<Optional<MemoryReport>> memory;
  private final LongSupplier diskReserveBytes;
  private final CpuStarvation starvation = new CpuStarvation(System::nanoTime);

  // The following fields are used only by check().
  private final long[] heapBytes = new long[HEAP_SAMPLES];
  private int nextHeapSample;
  private Optional<Problem> memoryProblem = Optional.empty();
  private long memoryProblemNanos;

  /// @param memory supplies empty if the process has no memory limit
  /// @param diskReserveBytes the free disk space below which the node rejects changes
  public ResourceMonitor(Supplier<Optional<MemoryReport>> memory, LongSupplier diskReserveBytes) {
    this.memory = memory;
    this.diskReserveBytes = diskReserveBytes;
  }

  public void start(SharedTimer timer) {
    timer.repeat("CPU check", CpuStarvation.INTERVAL, CpuStarvation.INTERVAL, starvation::sample);
  }

  public List<Problem> check() {
    return Stream.of(starvation.warning(), heapProblem(), memoryProblem())
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Problem> heapProblem() {
    var jvm = Runtime.getRuntime();
    heapBytes[nextHeapSample] = jvm.totalMemory() - jvm.freeMemory();
    nextHeapSample = (nextHeapSample + 1) % HEAP_SAMPLES;
    return NodeWarnings.ofHeap(LongStream.of(heapBytes).min().orElseThrow(), jvm.maxMemory());
  }

  /// Keeps a problem for some time, because the usage fluctuates around the threshold.
  private Optional<Problem> memoryProblem() {
    var current = memory.get().flatMap(NodeWarnings::ofMemory);
    if (current.isPresent()
        || System.nanoTime() - memoryProblemNanos > MEMORY_WARNING_HOLD.toNanos()) {
      memoryProblem = current;
      memoryProblemNanos = System.nanoTime();
    }
    return memoryProblem;
  }

  @Override
  public void collect(MetricSamples samples) {
    samples.add(
        Metric.SWARM_DISK_WARNING, NodeWarnings.diskWarningBytes(diskReserveBytes.getAsLong()));
    memory
        .get()
        .map(NodeWarnings::memorySpareRatio)
        .ifPresent(ratio -> samples.addFraction(Metric.MEMORY_SPARE, ratio));
  }
}
