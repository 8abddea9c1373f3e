package io.swarmdns.gossip.relay;

import java.util.concurrent.atomic.AtomicLong;

/// How many queries of clients whose address is not proven may be relayed: a flood with forged
/// addresses is not to become the whole swarm's. So many a second, and fewer while peers say that
/// they have too much to do: half of it each tenth of a second, and all of it again two seconds
/// after they have ceased.
///
/// Thread-safe, without locks: the queries taken are paid for by time, and one number says until
/// when that is.
final class UnverifiedLimiter {
  /// What a quiet time saves up.
  private static final long BURST_NANOS = 20_000_000;

  private static final long REDUCTION_NANOS = 100_000_000;
  private static final double RECOVERY_NANOS = 2e9;
  private static final double SHARE_MIN = 0.01;

  private final double perNano;
  private final AtomicLong paidUntilNanos;
  private volatile Reduction reduction;

  /// @param share what was left of the rate then; from 0 to 1
  private record Reduction(double share, long atNanos) {}

  /// @param perSecond at least 1
  UnverifiedLimiter(int perSecond, long nowNanos) {
    perNano = Math.max(1, perSecond) / 1e9;
    paidUntilNanos = new AtomicLong(nowNanos - BURST_NANOS);
    reduction = new Reduction(1, nowNanos);
  }

  int available(long nowNanos) {
    long savedNanos = Math.min(BURST_NANOS, nowNanos - paidUntilNanos.get());
    return savedNanos <= 0 ? 0 : (int) (savedNanos * rate(nowNanos));
  }

  /// Counts a query that is relayed. It may be more than was left: several threads share that.
  void acquire(long nowNanos) {
    long price = (long) (1 / rate(nowNanos));
    paidUntilNanos.updateAndGet(
        until -> (until - (nowNanos - BURST_NANOS) > 0 ? until : nowNanos - BURST_NANOS) + price);
  }

  /// A peer has said that it has too much to do. By one thread at a time.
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
