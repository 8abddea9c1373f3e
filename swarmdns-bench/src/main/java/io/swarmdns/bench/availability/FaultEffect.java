package io.swarmdns.bench.availability;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The effect of one fault on one [RequestStream].
///
/// @param during the requests that were outstanding at some time while the node was lost
/// @param recovery the other requests: those after the node's return, and the few before the fault
/// @param pauseMillis the longest time during the fault in which no request was acknowledged
record FaultEffect(List<Sample> during, List<Sample> recovery, long pauseMillis) {
  /// @param faultNanos the time at which the node was killed or frozen
  /// @param returnNanos the time at which the node was started or thawed
  static FaultEffect of(List<Sample> samples, long faultNanos, long returnNanos) {
    var during = new ArrayList<Sample>();
    var recovery = new ArrayList<Sample>();
    for (Sample sample : samples) {
      boolean overlaps =
          sample.endedNanos() - faultNanos >= 0 && sample.sentNanos() - returnNanos < 0;
      (overlaps ? during : recovery).add(sample);
    }
    during.sort(Comparator.comparingLong(sample -> sample.endedNanos() - faultNanos));
    long pauseNanos = 0;
    long previousNanos = faultNanos;
    for (Sample sample : during) {
      if (sample.failure().isEmpty()) {
        pauseNanos = Math.max(pauseNanos, sample.endedNanos() - previousNanos);
        previousNanos = sample.endedNanos();
      }
    }
    pauseNanos = Math.max(pauseNanos, returnNanos - previousNanos);
    return new FaultEffect(during, recovery, pauseNanos / 1_000_000);
  }

  /// Combines the effects of one fault on two streams.
  FaultEffect plus(FaultEffect other) {
    return new FaultEffect(
        concat(during, other.during),
        concat(recovery, other.recovery),
        Math.max(pauseMillis, other.pauseMillis));
  }

  private static List<Sample> concat(List<Sample> first, List<Sample> second) {
    var all = new ArrayList<>(first);
    all.addAll(second);
    return all;
  }

  static long slowestMillis(List<Sample> samples) {
    return samples.stream().mapToLong(Sample::millis).max().orElse(0);
  }

  static List<String> failures(List<Sample> samples) {
    return samples.stream().flatMap(sample -> sample.failure().stream()).toList();
  }

  @Override
  public String toString() {
    return "%s, recovery %s".formatted(describe(during), describe(recovery));
  }

  private static String describe(List<Sample> samples) {
    var failures = failures(samples);
    String slowest = slowestMillis(samples) + " ms";
    if (failures.isEmpty()) {
      return slowest;
    }
    return "%s with %d FAILED %s"
        .formatted(slowest, failures.size(), failures.stream().distinct().toList());
  }
}
