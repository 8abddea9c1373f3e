package io.swarmdns.routing.pheromone;

/// Measures a node's queue length and its service time per query. The node reports both values in
/// every reply to relayed queries and to scouts.
///
/// The answering node smooths the service time, because it sees all of its queries while each
/// relaying node sees only a few. All relaying nodes receive the same value, so a random
/// fluctuation would make them all choose the same peer. The value is therefore a long-term mean,
/// which is reset when recent queries show a clear change. Not thread-safe.
public final class LoadMeter {
  private static final int LONG_WINDOW = 256;
  private static final int SHORT_WINDOW = 32;

  /// The long-term mean is reset to the recent mean if the two differ by this factor in either
  /// direction. This rarely happens by chance, even with exponentially distributed service times.
  private static final double CHANGE_RATIO = 1.6;

  private int queue;
  private int counted;
  private double serviceNanos;
  private double recentNanos;

  /// Records the arrival of a query.
  public void arrived() {
    queue++;
  }

  /// Records that a query has been answered.
  ///
  /// @param tookNanos the query's processing time, excluding its time in the queue
  public void answered(long tookNanos) {
    queue--;
    counted = Math.min(counted + 1, LONG_WINDOW);
    serviceNanos += (tookNanos - serviceNanos) / counted;
    recentNanos += (tookNanos - recentNanos) / Math.min(counted, SHORT_WINDOW);
    if (recentNanos > CHANGE_RATIO * serviceNanos || recentNanos * CHANGE_RATIO < serviceNanos) {
      serviceNanos = recentNanos;
      counted = SHORT_WINDOW;
    }
  }

  /// Records that a queued query was dropped without an answer.
  public void dropped() {
    queue--;
  }

  /// Returns the number of queries that are waiting or in progress.
  public int queue() {
    return queue;
  }

  /// Returns the mean processing time per query, or 0 before the first query.
  public long serviceNanos() {
    return (long) serviceNanos;
  }
}
