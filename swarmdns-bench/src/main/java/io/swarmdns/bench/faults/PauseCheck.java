package io.swarmdns.bench.faults;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;

/// Measures for how long a placement group accepted no change, although it had a healthy majority.
///
/// @param eventNanos the start of each fault, followed by the times of the repair and of the
///   round's end
record PauseCheck(List<ActiveFault> faults, List<Long> eventNanos) {
  /// Returns the longest pause. Each new fault starts a new measurement, and so does the repair.
  ///
  /// @param acknowledged returns the times of the changes that count, given the nodes that belong
  ///   to a majority
  long longestNanos(List<SoakNode> voters, Function<Set<SoakNode>, LongStream> acknowledged) {
    long longest = 0;
    for (int i = 0; i <= faults.size(); i++) {
      var majority =
          ActiveFault.inMajority(voters, i < faults.size() ? faults.subList(0, i + 1) : List.of());
      if (!majority.isEmpty()) {
        longest =
            Math.max(
                longest,
                longestGap(acknowledged.apply(majority), eventNanos.get(i), eventNanos.get(i + 1)));
      }
    }
    return longest;
  }

  static long longestGap(LongStream times, long start, long end) {
    long longest = 0;
    long previous = start;
    for (long time : times.filter(each -> each > start && each < end).sorted().toArray()) {
      longest = Math.max(longest, time - previous);
      previous = time;
    }
    return Math.max(longest, end - previous);
  }
}
