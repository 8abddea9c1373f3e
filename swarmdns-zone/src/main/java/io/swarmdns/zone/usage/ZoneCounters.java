package io.swarmdns.zone.usage;

import io.swarmdns.zone.name.ZoneId;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// The queries of one zone that have not been collected yet, by [ResponseClass]. All event loops
/// share the counters, so that their memory does not grow with zones times cores. An event loop
/// adds consecutive queries of a zone at once. Lock-free.
public final class ZoneCounters {
  private static final VarHandle VALUES = MethodHandles.arrayElementVarHandle(int[].class);

  /// The index of the flag that is 1 from the first query until the next [#drain].
  private static final int IS_LISTED = ResponseClass.ALL.size();

  private final @Nullable ZoneId zone;
  private final int[] values = new int[IS_LISTED + 1];
  private @Nullable ZoneCounters next;

  /// @param zone null for the queries outside all zones
  public ZoneCounters(@Nullable ZoneId zone) {
    this.zone = zone;
  }

  void add(int index, int queries, AtomicReference<@Nullable ZoneCounters> changed) {
    int _ = (int) VALUES.getAndAdd(values, index, queries);
    if ((int) VALUES.getVolatile(values, IS_LISTED) == 0
        && VALUES.compareAndSet(values, IS_LISTED, 0, 1)) {
      do {
        next = changed.get();
      } while (!changed.compareAndSet(next, this));
    }
  }

  /// Returns the next element of the stack.
  @Nullable ZoneCounters unlink() {
    var following = next;
    next = null;
    return following;
  }

  public Optional<ZoneId> zone() {
    return Optional.ofNullable(zone);
  }

  public void addTo(long[] sums) {
    for (int i = 0; i < IS_LISTED; i++) {
      sums[i] += Integer.toUnsignedLong((int) VALUES.getVolatile(values, i));
    }
  }

  /// Returns the counts and resets them. Until then, [TrafficSink#takeChanged] does not return
  /// these counters again.
  public long[] drain() {
    // The flag is cleared first, so a concurrent query is either read below or lists the zone
    // again.
    VALUES.setVolatile(values, IS_LISTED, 0);
    long[] counts = new long[IS_LISTED];
    Arrays.setAll(
        counts, index -> Integer.toUnsignedLong((int) VALUES.getAndSet(values, index, 0)));
    return counts;
  }
}
