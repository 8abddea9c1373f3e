package io.swarmdns.cluster.clock;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

/// Determines the time that more than half of the reachable nodes' clocks have reached. The clocks
/// are read on demand, and then continued for a few seconds with the monotonic clock, so a step of
/// this node's clock counts as only one vote. Thread-safe.
final class MajorityClock {
  private static final Duration READING_AGE_MAX = Duration.ofSeconds(5);

  private final InstantSource calendar;
  private final InstantSource monotonic;
  private final Supplier<List<Long>> otherOffsets;

  // Guarded by this.
  private List<Long> offsetsMillis = List.of();
  private long readMillis;

  /// @param otherOffsets returns by how many milliseconds the clock of each other reachable node is
  ///   ahead of `monotonic`; blocks
  MajorityClock(
      InstantSource calendar, InstantSource monotonic, Supplier<List<Long>> otherOffsets) {
    this.calendar = calendar;
    this.monotonic = monotonic;
    this.otherOffsets = otherOffsets;
  }

  /// See [io.swarmdns.system.NodeClock#majorityMillis].
  synchronized OptionalLong millis(int clocksMin) {
    if (offsetsMillis.isEmpty() || monotonic.millis() - readMillis > READING_AGE_MAX.toMillis()) {
      var offsets = new ArrayList<>(otherOffsets.get());
      readMillis = monotonic.millis();
      offsets.add(calendar.millis() - readMillis);
      offsets.sort(Comparator.reverseOrder());
      offsetsMillis = offsets;
    }
    return offsetsMillis.size() < clocksMin
        ? OptionalLong.empty()
        : OptionalLong.of(monotonic.millis() + offsetsMillis.get(offsetsMillis.size() / 2));
  }
}
