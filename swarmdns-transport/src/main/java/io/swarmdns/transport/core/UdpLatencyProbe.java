package io.swarmdns.transport.core;

import io.swarmdns.transport.core.FrontendCounters.Counter;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/// Samples the latency of one UDP socket, including the time that queries spend in the receive
/// queue, and counts the datagrams that the kernel dropped.
///
/// Every 256th datagram is sampled. The kernel reports the arrival time of only the last datagram
/// read, so the batch size is limited to make the sampled datagram the last of its batch. Sampling
/// the last datagram of arbitrary batches would be biased towards the shortest waits. Confined to
/// the socket's event loop; does not allocate.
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

  /// Returns the maximum number of datagrams for the next batch.
  public int batchMax(int capacity) {
    return Math.min(capacity, untilNextSample);
  }

  /// Records that the responses to a batch of this many datagrams have been sent.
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
