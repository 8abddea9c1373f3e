package io.swarmdns.transport.xdp;

import io.swarmdns.zone.memory.Memory;
import java.lang.invoke.VarHandle;

/// One of the four rings that an AF_XDP socket shares with the kernel. This process is either the
/// ring's only producer or its only consumer. The indexes wrap at 2^32.
final class XdpRing {
  private static final int NEED_WAKEUP = 1;

  private final long producer;
  private final long consumer;
  private final long entries;
  private final long flags;
  private final int mask;
  private final long entryBytes;

  /// This side's index, which the kernel sees after [#submit] or [#release].
  private int index;

  /// The positions of a ring's parts in its mapping (`struct xdp_ring_offset`).
  record Offsets(long producer, long consumer, long entries, long flags) {}

  XdpRing(long address, Offsets offsets, int size, int entryBytes) {
    this.producer = address + offsets.producer;
    this.consumer = address + offsets.consumer;
    this.entries = address + offsets.entries;
    this.flags = address + offsets.flags;
    this.mask = size - 1;
    this.entryBytes = entryBytes;
  }

  /// Returns the address of the next entry to read or write, and advances.
  long next() {
    return entries + (index++ & mask) * entryBytes;
  }

  /// Returns the number of entries that the kernel has produced and this side has not read.
  int available() {
    return acquire(producer) - index;
  }

  /// Returns the number of entries that this side has written and the kernel has not consumed.
  int pending() {
    return index - acquire(consumer);
  }

  void submit() {
    publish(producer);
  }

  void release() {
    publish(consumer);
  }

  /// Returns whether the kernel reads the ring only after a system call.
  boolean needsWakeup() {
    return (acquire(flags) & NEED_WAKEUP) != 0;
  }

  private static int acquire(long address) {
    int value = Integer.reverseBytes(Memory.getInt(address));
    VarHandle.acquireFence();
    return value;
  }

  private void publish(long address) {
    VarHandle.releaseFence();
    Memory.putInt(address, Integer.reverseBytes(index));
  }
}
