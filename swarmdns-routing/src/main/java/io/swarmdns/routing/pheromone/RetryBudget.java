package io.swarmdns.routing.pheromone;

/// Limits retries to a fraction of the queries sent, like the retry budget of Finagle. Unused
/// retries accumulate up to a maximum. Not thread-safe.
public final class RetryBudget {
  private final double share;
  private final double savedMax;
  private double saved;

  /// @param share the retries earned per query sent, from 0 to 1
  /// @param savedMax the maximum and initial balance of retries
  public RetryBudget(double share, double savedMax) {
    this.share = share;
    this.savedMax = savedMax;
    this.saved = savedMax;
  }

  /// Credits the budget for one query sent.
  public void deposit() {
    saved = Math.min(savedMax, saved + share);
  }

  /// Consumes one retry and returns true, or returns false if the budget is exhausted.
  public boolean tryWithdraw() {
    if (saved < 1) {
      return false;
    }
    saved--;
    return true;
  }
}
