package io.swarmdns.zone.usage;

import io.swarmdns.zone.memory.Counted;
import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.memory.Region;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/// The time of the last answer for each key of [UsageKeys]: an off-heap hash table with linear
/// probing and a fixed capacity. An entry has the key in its upper 40 bits, and the number of ticks
/// since the base time in the others. Lock-free and allocation-free.
///
/// The table is separate from the zone images, so that those stay immutable, and so that edits,
/// compaction and moves need not carry the times along.
public final class UsageTable extends Counted {
  private static final int TICK_SECONDS = 5;
  private static final int TICK_BITS = Long.SIZE - UsageKeys.BITS;
  private static final int TICK_MAX = (1 << TICK_BITS) - 1;
  private static final int PROBES_MAX = 4096;

  private final Region region;
  private final long address;
  private final long capacity;
  private final long baseSeconds;

  /// Differs between tables, because copying entries in the order of their slots would otherwise
  /// build long runs.
  private final long multiplier = ThreadLocalRandom.current().nextLong() | 1;

  private final AtomicLong size = new AtomicLong();
  private volatile boolean hasOverflowed;

  /// @param baseSeconds the earliest time that the table can store; the latest is 970 days later
  public UsageTable(long capacity, long baseSeconds) {
    this.capacity = capacity;
    this.baseSeconds = baseSeconds - Math.floorMod(baseSeconds, TICK_SECONDS);
    region = Region.allocate(capacity * Long.BYTES);
    address = region.address();
  }

  public static long key(long entry) {
    return entry >>> TICK_BITS;
  }

  public static long seconds(long entry, long baseSeconds) {
    return baseSeconds + (entry & TICK_MAX) * TICK_SECONDS;
  }

  /// Returns the next tick after the second, so that an answer never appears older than it is.
  public int tickAfter(long seconds) {
    return Math.clamp((seconds - baseSeconds) / TICK_SECONDS + 1, 1, TICK_MAX);
  }

  /// Prefetches the entry of a key, and returns a meaningless value.
  public long touch(long key) {
    return entry(firstSlot(key));
  }

  /// Records an answer. A busy RRset's entry is written only once per tick, so the cores can share
  /// its cache line.
  public void mark(long key, int tick) {
    long slot = firstSlot(key);
    for (int probe = 0; probe < PROBES_MAX; probe++) {
      long entry = entry(slot);
      if (entry != 0 && key(entry) != key) {
        slot = nextSlot(slot);
      } else if ((entry & TICK_MAX) >= tick) {
        return;
      } else if (Memory.compareAndSetLong(
          address + slot * Long.BYTES, entry, key << TICK_BITS | tick)) {
        if (entry == 0) {
          size.incrementAndGet();
        }
        return;
      }
    }
    hasOverflowed = true;
  }

  /// Records a time that was read from a table. Ignores 0.
  public void merge(long key, long seconds) {
    if (seconds != 0) {
      mark(key, tickAfter(seconds - 1));
    }
  }

  /// Returns the time of the last answer, or 0 if there was none.
  public long lastSeconds(long key) {
    long slot = firstSlot(key);
    for (int probe = 0; probe < PROBES_MAX && entry(slot) != 0; probe++) {
      if (key(entry(slot)) == key) {
        return seconds(entry(slot), baseSeconds);
      }
      slot = nextSlot(slot);
    }
    return 0;
  }

  public LongStream entries() {
    return LongStream.range(0, capacity).map(this::entry).filter(entry -> entry != 0);
  }

  public long size() {
    return size.get();
  }

  public long capacity() {
    return capacity;
  }

  public long baseSeconds() {
    return baseSeconds;
  }

  /// Whether an answer was lost because the table was full.
  public boolean hasOverflowed() {
    return hasOverflowed;
  }

  private long entry(long slot) {
    return Memory.getLong(address + slot * Long.BYTES);
  }

  private long firstSlot(long key) {
    return Math.unsignedMultiplyHigh(key * multiplier, capacity);
  }

  private long nextSlot(long slot) {
    return slot + 1 == capacity ? 0 : slot + 1;
  }

  @Override
  protected void free() {
    region.release();
  }
}
