package io.swarmdns.bench.availability;

import java.util.List;
import java.util.function.Function;

/// The statistics of one phase of several faults. Percentiles are computed over the slowest request
/// of each fault.
///
/// @param overTimeout the number of requests that took longer than common clients wait
record EffectSummary(
    int faults,
    int requests,
    int failed,
    long overTimeout,
    long medianMillis,
    long p95Millis,
    long maxMillis) {
  private static final long CLIENT_TIMEOUT_MILLIS = 2_000;
  private static final long LAN_MAX_MILLIS = 1_500;
  private static final long WAN_MEDIAN_MILLIS = 1_600;

  /// @param effects at least one effect
  /// @param phase selects the requests of an effect
  static EffectSummary of(List<FaultEffect> effects, Function<FaultEffect, List<Sample>> phase) {
    List<Sample> all = effects.stream().map(phase).flatMap(List::stream).toList();
    List<Long> slowest = effects.stream().map(phase).map(FaultEffect::slowestMillis).toList();
    return new EffectSummary(
        effects.size(),
        all.size(),
        FaultEffect.failures(all).size(),
        all.stream().filter(sample -> sample.millis() > CLIENT_TIMEOUT_MILLIS).count(),
        percentile(slowest, 50),
        percentile(slowest, 95),
        percentile(slowest, 100));
  }

  /// Returns the smallest value that is at least as large as the given percentage of the values.
  static long percentile(List<Long> values, int percent) {
    int rank = Math.ceilDiv(values.size() * percent, 100);
    return values.stream().sorted().toList().get(rank - 1);
  }

  /// Returns whether the figures meet the profile's aims. Those of `wan` assume a round trip of 100
  /// ms.
  boolean meetsAims(Profile profile) {
    boolean isFast =
        switch (profile) {
          case LAN -> maxMillis <= LAN_MAX_MILLIS;
          case WAN -> medianMillis <= WAN_MEDIAN_MILLIS && p95Millis < CLIENT_TIMEOUT_MILLIS;
        };
    return failed == 0 && isFast;
  }

  @Override
  public String toString() {
    return "faults=%d updates=%d failed=%d over_2s=%d slowest_p50_ms=%d slowest_p95_ms=%d slowest_max_ms=%d"
        .formatted(faults, requests, failed, overTimeout, medianMillis, p95Millis, maxMillis);
  }
}
