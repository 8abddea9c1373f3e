package io.swarmdns.testkit.cost;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// The CPU time and the heap allocation that a parser may spend on each byte of its input.
///
/// Both are measured for the calling thread, so neither load nor a pause of the machine counts. A
/// run above the limit is repeated until one is within it. The first runs also load classes and are
/// interpreted, so the check fails only after the JIT compiler has had seconds to catch up.
public enum LinearCost {
  /// For binary messages, which any client can send.
  WIRE(1_000, 1_000),

  /// For text. A few bytes can cause an exception and a message with advice.
  TEXT(10_000, 4_000);

  private static final long FIXED_NANOS = Duration.ofMillis(10).toNanos();
  private static final long FIXED_BYTES = 4 << 20;

  /// While Jazzer searches for inputs, its instrumentation makes a tight loop about 20 times
  /// slower.
  private static final int SLOWDOWN = Boolean.getBoolean("jazzer.hooks") ? 25 : 1;

  private static final int RUNS_MIN = 3;
  private static final long WARM_UP_NANOS = Duration.ofSeconds(10).toNanos();
  private static final int SHOWN_BYTES_MAX = 60;
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private final long nanosPerByte;
  private final long allocationPerByte;

  /// Parses an input on the calling thread. It must be repeatable.
  @FunctionalInterface
  public interface Parser {
    void run() throws Exception;
  }

  LinearCost(long nanosPerByte, long allocationPerByte) {
    this.nanosPerByte = nanosPerByte;
    this.allocationPerByte = allocationPerByte;
  }

  /// Asserts that a parser accepts or rejects an input within the limits. The caller checks the
  /// parser's results and exceptions separately.
  public void check(byte[] input, Parser parser) {
    check(input, parser, WARM_UP_NANOS);
  }

  void check(byte[] input, Parser parser, long warmUpNanos) {
    long nanosMax = SLOWDOWN * (FIXED_NANOS + nanosPerByte * input.length);
    long bytesMax = FIXED_BYTES + allocationPerByte * input.length;
    long leastNanos = Long.MAX_VALUE;
    long leastBytes = Long.MAX_VALUE;
    long firstNanos = cpuNanos();
    for (int runs = 0; runs < RUNS_MIN || cpuNanos() - firstNanos < warmUpNanos; runs++) {
      long startNanos = cpuNanos();
      long startBytes = THREADS.getCurrentThreadAllocatedBytes();
      try {
        parser.run();
      } catch (Exception _) {
        // A rejection has the same limits.
      }
      leastBytes = Math.min(leastBytes, THREADS.getCurrentThreadAllocatedBytes() - startBytes);
      leastNanos = Math.min(leastNanos, cpuNanos() - startNanos);
      if (leastNanos <= nanosMax && leastBytes <= bytesMax) {
        return;
      }
    }
    throw new AssertionError(
        "parsing %d bytes took %d µs of CPU time (limit: %d) and allocated %d bytes (limit: %d); the input starts with: %s"
            .formatted(
                input.length,
                leastNanos / 1_000,
                nanosMax / 1_000,
                leastBytes,
                bytesMax,
                start(input)));
  }

  private static long cpuNanos() {
    long nanos = THREADS.getCurrentThreadCpuTime();
    if (nanos < 0) {
      throw new IllegalStateException("the JVM does not measure the CPU time of this thread");
    }
    return nanos;
  }

  private static String start(byte[] input) {
    int length = Math.min(input.length, SHOWN_BYTES_MAX);
    return new String(input, 0, length, StandardCharsets.ISO_8859_1).replaceAll("[^ -~]", "?");
  }
}
