package io.swarmdns.transport.core;

import io.swarmdns.transport.core.FrontendCounters.Counter;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/// Measures how long clients of one UDP socket wait, the time in its queue included, and counts
/// what the queue had no room for. The kernel tells only of the last datagram that was received, so
/// a batch is made to end with every 256th: the last of any batch would be the one that waited
/// least. Belongs to the socket's event loop, and allocates nothing.
public final class WaitProbe {

  private static final int SCRATCH_BYTES = 64;

  private final MemorySegment scratch = Arena.ofAuto().allocate(SCRATCH_BYTES, Long.BYTES);
  private final FrontendCounters counters;
  private final int fd;
  private int untilNext = FrontendCounters.MEASURED_EVERY;
  private int drops;

  public WaitProbe(int fd, FrontendCounters counters) {
    this.fd = fd;
    this.counters = counters;
    var _ = LinuxCalls.sinceArrivalNanos(fd, scratch.address());
  }

  /// Datagrams that the next batch may have.
  public int batchMax() {
    return Math.min(MessageLimits.UDP_BATCH_MAX, untilNext);
  }

  /// The answers of a batch have left.
  public void answered(int datagrams) {
    untilNext -= datagrams;
    if (untilNext == 0) {
      untilNext = FrontendCounters.MEASURED_EVERY;
      measure();
    }
  }

  private void measure() {
    long nanos = LinuxCalls.sinceArrivalNanos(fd, scratch.address());
    if (nanos >= 0) {
      counters.waited(nanos);
    }
    int before = drops;
    drops = LinuxCalls.drops(fd, scratch.address());
    counters.add(Counter.UDP_RECEIVE_FULL, Integer.toUnsignedLong(drops - before));
  }
}
