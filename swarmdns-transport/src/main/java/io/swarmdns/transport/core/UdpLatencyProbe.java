package io.swarmdns.transport.core;

import io.swarmdns.transport.core.FrontendCounters.Counter;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/// Measures how long clients of one UDP socket wait, the time in its queue included, and counts
/// what the queue had no room for. The kernel tells only of the last datagram that was received, so
/// a batch is made to end with every 256th: the last of any batch would be the one that waited
/// least. Belongs to the socket's event loop, and allocates nothing.
public final class UdpLatencyProbe {

  private static final int SCRATCH_BYTES = 64;

  private final MemorySegment scratch = Arena.ofAuto().allocate(SCRATCH_BYTES, Long.BYTES);
  private final FrontendCounters counters;
  private final int fd;
  private int untilNextSample = FrontendCounters.SAMPLE_INTERVAL;
  private int drops;

  public UdpLatencyProbe(int fd, FrontendCounters counters) {
    this.fd = fd;
    this.counters = counters;
    var _ = LinuxSyscalls.sinceArrivalNanos(fd, scratch.address());
  }

  /// Datagrams that the next batch may have.
  public int batchMax() {
    return Math.min(MessageLimits.UDP_BATCH_MAX, untilNextSample);
  }

  /// The answers of a batch have left.
  public void answered(int datagrams) {
    untilNextSample -= datagrams;
    if (untilNextSample == 0) {
      untilNextSample = FrontendCounters.SAMPLE_INTERVAL;
      measure();
    }
  }

  private void measure() {
    long nanos = LinuxSyscalls.sinceArrivalNanos(fd, scratch.address());
    if (nanos >= 0) {
      counters.recordWait(nanos);
    }
    int before = drops;
    drops = LinuxSyscalls.drops(fd, scratch.address());
    counters.add(Counter.UDP_RECEIVE_FULL, Integer.toUnsignedLong(drops - before));
  }
}
