package io.swarmdns.routing.relay;

import java.util.concurrent.atomic.AtomicLong;

/// Rate-limits the relaying of queries from unverified source addresses, so that a spoofed flood
/// cannot overload the whole cluster. While peers report overload, the rate is halved every 100 ms.
/// The rate recovers fully within two seconds of the last report.
///
/// Thread-safe and lock-free: each query advances a single atomic timestamp by 1/rate seconds, and
/// further queries are allowed while that timestamp is in the past.
final class UnverifiedLimiter {
  /// The burst size, expressed as time at the current rate.
  private static final long BURST_NANOS = 20_000_000;

  private static final long REDUCTION_NANOS = 100_000_000;
  private static final double RECOVERY_NANOS = 2e9;
  private static final double SHARE_MIN = 0.01;

  private final double perNano;
  private final AtomicLong paidUntilNanos;
  private volatile Reduction reduction;

  /// @param share the fraction of the configured rate that remained after the reduction, from 0 to
  ///   1
  private record Reduction(double share, long atNanos) {}

  /// @param perSecond the maximum number of queries per second; at least 1
  UnverifiedLimiter(int perSecond, long nowNanos) {
    perNano = Math.max(1, perSecond) / 1e9;
    paidUntilNanos = new AtomicLong(nowNanos - BURST_NANOS);
    reduction = new Reduction(1, nowNanos);
  }

  int available(long nowNanos) {
    long savedNanos = Math.min(BURST_NANOS, nowNanos - paidUntilNanos.get());
    return savedNanos <= 0 ? 0 : (int) (savedNanos * rate(nowNanos));
  }

  /// Counts a relayed query. The allowance can be exceeded, because several threads check and use
  /// it concurrently.
  void acquire(long nowNanos) {
    long price = (long) (1 / rate(nowNanos));
    paidUntilNanos.updateAndGet(
        until -> (until - (nowNanos - BURST_NANOS) > 0 ? until : nowNanos - BURST_NANOS) + price);
  }

  /// Reduces the rate because a peer has reported overload. Must not be called concurrently.
  void overloaded(long nowNanos) {
    var last = reduction;
    if (last.share() == 1 || nowNanos - last.atNanos() >= REDUCTION_NANOS) {
      reduction = new Reduction(Math.max(SHARE_MIN, share(nowNanos) / 2), nowNanos);
    }
  }

  private double rate(long nowNanos) {
    return perNano * share(nowNanos);
  }

  private double share(long nowNanos) {
    var last = reduction;
    return Math.min(1, last.share() + (nowNanos - last.atNanos()) / RECOVERY_NANOS);
  }
}
