package io.swarmdns.routing.relay;

/// Limits one kind of work to a share of one CPU core. The time spent working is added to a debt,
/// and the debt decreases by `share` nanoseconds for each nanosecond that passes. Work must pause
/// while the debt exceeds 10 ms, so short bursts can exceed the share. Not thread-safe.
final class CpuBudget {
  /// The permitted burst: 10 ms of work.
  private static final double DEBT_MAX_NANOS = 10_000_000;

  private final double share;
  private double debtNanos;
  private long paidNanos;

  /// @param share the share of one core; must be positive, and 1 is a whole core
  CpuBudget(double share, long nowNanos) {
    this.share = share;
    paidNanos = nowNanos;
  }

  void spend(long workedNanos, long nowNanos) {
    debtNanos = debtNanos(nowNanos) + workedNanos;
    paidNanos = nowNanos;
  }

  /// Returns the current debt: the work time in excess of the allowed share.
  double debtNanos(long nowNanos) {
    return Math.max(0, debtNanos - share * Math.max(0, nowNanos - paidNanos));
  }

  /// Returns the time until more work is allowed, or 0 if work is allowed now.
  long delayNanos(long nowNanos) {
    return (long) (Math.max(0, debtNanos(nowNanos) - DEBT_MAX_NANOS) / share);
  }
}
