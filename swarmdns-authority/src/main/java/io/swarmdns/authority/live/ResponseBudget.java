package io.swarmdns.authority.live;

import java.time.Duration;

/// The time that is left to respond to an UPDATE or to a change by HTTP. Common clients, such as
/// cert-manager and Terraform, give up two seconds after sending. The budget limits only the final
/// wait for the other nodes, so it never turns a slow commit into an error.
///
/// @param endNanos the end of the budget, by `System.nanoTime`
public record ResponseBudget(long endNanos) {
  private static final Duration TOTAL = Duration.ofMillis(1_200);

  /// After a slow commit, the nodes still get this long to apply the change. Tests raise the value,
  /// because their nodes share an overloaded machine.
  public static final long FINAL_WAIT_MILLIS_MIN = Long.getLong("swarmdns.final-wait-millis", 150);

  /// Returns the budget of a request that has just arrived from a client.
  public static ResponseBudget start() {
    return remaining(TOTAL);
  }

  /// Returns the rest of a budget that has started elsewhere; `left` may be negative.
  public static ResponseBudget remaining(Duration left) {
    return new ResponseBudget(System.nanoTime() + left.toNanos());
  }

  /// Returns the time that is left, or 0.
  public int leftMillis() {
    return Math.clamp(
        Duration.ofNanos(endNanos - System.nanoTime()).toMillis(), 0, Integer.MAX_VALUE);
  }

  /// Returns how long to wait for the other nodes, if the change has been committed just now.
  public long finalWaitMillis() {
    return Math.max(leftMillis(), FINAL_WAIT_MILLIS_MIN);
  }
}
