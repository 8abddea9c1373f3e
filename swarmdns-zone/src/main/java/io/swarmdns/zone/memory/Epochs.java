package io.swarmdns.zone.memory;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Epoch-based memory reclamation: delays freeing unpublished memory until no reader can still
/// access it.
///
/// Readers (event loops) follow published pointers without locks or reference counts, but only
/// between [Reader#enter] and [Reader#exit]. During that time, a reader is "inside an epoch". A
/// writer first replaces the pointer, and then calls [#retire] with an action that frees the old
/// memory. The action runs after every reader that was inside at that moment has exited. A reader
/// that is outside, for example asleep in `epoll_wait`, delays nothing.
///
/// This is the simplest form of the scheme (Fraser, Practical lock freedom, 2004). There is one
/// global counter and one slot per reader. The slot holds the counter's value while the reader is
/// inside, and 0 otherwise.
///
/// **A reader that might hold the old pointer is never missed.** The reader stores its slot and
/// then loads the pointer. The writer stores the pointer and then loads the slots. Each executes a
/// full fence between its two accesses, because no weaker fence orders a store before a later load
/// (StoreLoad). As in Dekker's algorithm, at least one of them sees the other's store: either the
/// reader loads the new pointer, or the writer finds the slot occupied.
///
/// **A reader that entered after the retirement can be ignored.** [#retire] tags the action with
/// the counter's value and increments the counter atomically. The increment has release semantics,
/// so it also makes the new pointer visible. A slot value above the tag comes from a reader whose
/// acquiring load saw the incremented counter, so that reader sees the new pointer. A reader that
/// is delayed between loading the counter and storing its slot stores an older value, which only
/// postpones freeing.
///
/// **Memory is never freed while it is being read.** [Reader#exit] stores 0 with release semantics.
/// All the reader's loads therefore happen before a writer acquires this 0, or any value stored
/// after it.
///
/// The published pointer should be a volatile field. Thread-safe, and readers never block. This
/// class has no thread of its own: the callers of [#retire] and [#collect] free the memory.
public final class Epochs {
  private static final VarHandle LONGS = MethodHandles.arrayElementVarHandle(long[].class);

  private record Retired(long tag, Runnable free) {}

  /// The epoch counter. It starts at 1, because a slot value of 0 marks a reader that is outside an
  /// epoch.
  private final AtomicLong counter = new AtomicLong(1);

  /// Guards `readers` and `limbo`, and prevents [#lease] from running at the same time as
  /// [#retire].
  private final Object lock = new Object();

  private final List<Reader> readers = new ArrayList<>();
  private final ArrayDeque<Retired> limbo = new ArrayDeque<>();

  /// Registers a reader for one thread. The reader starts outside an epoch and must be closed when
  /// the thread ends.
  public Reader register() {
    synchronized (lock) {
      var reader = new Reader();
      readers.add(reader);
      return reader;
    }
  }

  /// Runs `free` once no reader can still access the memory that the caller has just unpublished.
  /// The action runs either during this call or during a later call to [#retire] or [#collect] on
  /// any thread. Actions run in the order in which they were retired.
  ///
  /// @param free the action that frees the memory; it runs under this object's lock and must not
  ///   throw
  public void retire(Runnable free) {
    synchronized (lock) {
      limbo.add(new Retired(counter.getAndIncrement(), free));
    }
    collect();
  }

  /// Blocks until every reader that is now inside an epoch has exited.
  public void awaitReaders() {
    var isDone = new AtomicBoolean();
    retire(() -> isDone.set(true));
    while (!isDone.get()) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
      collect();
    }
  }

  /// Frees all retired memory that no reader can still access. Never waits for a reader.
  ///
  /// @return the number of retired objects that cannot be freed yet
  public int collect() {
    synchronized (lock) {
      VarHandle.fullFence();
      long oldest = oldestInside();
      while (!limbo.isEmpty() && limbo.peek().tag < oldest) {
        limbo.remove().free.run();
      }
      return limbo.size();
    }
  }

  /// Leases the currently published object, for a caller that reads for a long time or has no
  /// [Reader]. Returns empty if nothing is published.
  ///
  /// The object cannot be freed between loading the pointer and retaining the object. The publisher
  /// releases its own reference only through [#retire], which needs the lock that this method
  /// holds.
  ///
  /// @param published loads the published object. It must start from the root pointer, because a
  ///   pointer that was loaded before this call might refer to freed memory
  public <T extends Counted> Optional<Lease<T>> lease(Supplier<? extends @Nullable T> published) {
    synchronized (lock) {
      T pinned = published.get();
      if (pinned == null) {
        return Optional.empty();
      }
      pinned.retain();
      return Optional.of(new Lease<>(pinned));
    }
  }

  /// Returns the lowest epoch that any reader is inside, or `Long.MAX_VALUE` if all readers are
  /// outside.
  private long oldestInside() {
    long oldest = Long.MAX_VALUE;
    for (Reader reader : readers) {
      long slot = (long) LONGS.getAcquire(reader.padded, Reader.SLOT);
      if (slot != Reader.OUTSIDE) {
        oldest = Math.min(oldest, slot);
      }
    }
    return oldest;
  }

  /// One thread's handle for entering and exiting epochs. Not thread-safe.
  public final class Reader implements AutoCloseable {
    private static final long OUTSIDE = 0;

    /// The index of the reader's slot in the padded array. The slot is written for every batch, so
    /// 128 bytes of padding on each side prevent false sharing. Processors fetch cache lines in
    /// pairs.
    private static final int SLOT = 16;

    private final long[] padded = new long[2 * SLOT + 1];

    private Reader() {}

    /// Enters an epoch for one batch of work. Pointers loaded afterwards remain valid until
    /// [#exit]. Calls must not be nested.
    public void enter() {
      assert padded[SLOT] == OUTSIDE : "the reader is already inside an epoch";
      LONGS.setOpaque(padded, SLOT, counter.getAcquire());
      VarHandle.fullFence();
    }

    /// Exits the epoch. Pointers loaded since [#enter] must no longer be used.
    public void exit() {
      assert padded[SLOT] != OUTSIDE : "exit() called without a matching enter()";
      LONGS.setRelease(padded, SLOT, OUTSIDE);
    }

    /// Unregisters the reader, which must be outside an epoch and must not be used again.
    @Override
    public void close() {
      synchronized (lock) {
        assert padded[SLOT] == OUTSIDE : "the reader was closed while inside an epoch";
        readers.remove(this);
      }
    }
  }
}
