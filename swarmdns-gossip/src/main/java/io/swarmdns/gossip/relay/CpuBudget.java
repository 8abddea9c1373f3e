package io.swarmdns.gossip.relay;

/// A share of one core, for work of one kind: what is worked is paid for by time. A burst may run
/// ahead of its share for a moment. Not thread-safe.
final class CpuBudget {
  /// How far: a hundredth of a second's work.
  private static final double DEBT_MAX_NANOS = 10_000_000;

  private final double share;
  private double debtNanos;
  private long paidNanos;

  /// @param share above 0, 1 is a whole core
  CpuBudget(double share, long nowNanos) {
    this.share = share;
    paidNanos = nowNanos;
  }

  void spend(long workedNanos, long nowNanos) {
    debtNanos = debtNanos(nowNanos) + workedNanos;
    paidNanos = nowNanos;
  }

  /// Work done that is not paid for.
  double debtNanos(long nowNanos) {
    return Math.max(0, debtNanos - share * Math.max(0, nowNanos - paidNanos));
  }

  /// Time until there is room for more work; 0: there is.
  long delayNanos(long nowNanos) {
    return (long) (Math.max(0, debtNanos(nowNanos) - DEBT_MAX_NANOS) / share);
  }
}
