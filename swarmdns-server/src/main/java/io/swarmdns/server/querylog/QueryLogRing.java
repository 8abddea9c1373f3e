package io.swarmdns.server.querylog;

import io.swarmdns.zone.memory.Memory;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/// A ring buffer of fixed-size records that passes queries from one event loop to the query log's
/// writer thread.
///
/// There is one producer thread and one consumer thread. The memory is off-heap and allocated once,
/// so passing a record neither allocates nor blocks. (JCTools queues hold objects, which would need
/// a pool to achieve the same.) When the ring is full, records are dropped and counted.
final class QueryLogRing {
  /// The size of one record, in bytes.
  static final int SLOT_BYTES = 384;

  /// The number of records that the ring holds. Must be a power of two.
  static final int CAPACITY = 4096;

  private static final VarHandle PUBLISHED = handle("published");
  private static final VarHandle TAKEN = handle("taken");
  private static final VarHandle DROPPED = handle("dropped");

  // The garbage collector frees this memory once neither thread references the ring.
  private final MemorySegment memory =
      Arena.ofAuto().allocate((long) SLOT_BYTES * CAPACITY + Memory.SLACK_BYTES, 64);
  private final long base = memory.address();

  @SuppressWarnings("UnusedVariable") // accessed through a VarHandle
  private long published;

  private long dropped;
  private long takenSeen;

  @SuppressWarnings("UnusedVariable") // accessed through a VarHandle
  private volatile long taken;

  private static VarHandle handle(String field) {
    try {
      return MethodHandles.lookup().findVarHandle(QueryLogRing.class, field, long.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  /// Returns the address of a record to fill and then [#publish], or 0 if the ring is full. Called
  /// by the event loop.
  long claim() {
    if (published - takenSeen == CAPACITY) {
      takenSeen = (long) TAKEN.getAcquire(this);
      if (published - takenSeen == CAPACITY) {
        DROPPED.setOpaque(this, dropped + 1);
        return 0;
      }
    }
    return slot(published);
  }

  /// Makes the claimed record visible to the writer thread. Called by the event loop.
  void publish() {
    PUBLISHED.setRelease(this, published + 1);
  }

  /// Returns the address of the oldest record, to read and then [#release], or 0 if the ring is
  /// empty. Called by the writer thread.
  long peek() {
    long next = taken;
    return next == (long) PUBLISHED.getAcquire(this) ? 0 : slot(next);
  }

  /// Frees the slot of the oldest record. Called by the writer thread.
  void release() {
    TAKEN.setRelease(this, taken + 1);
  }

  private long slot(long number) {
    return base + (number & (CAPACITY - 1)) * SLOT_BYTES;
  }

  /// Returns the total number of records dropped because the ring was full. May be called from any
  /// thread.
  long dropped() {
    return (long) DROPPED.getOpaque(this);
  }
}
