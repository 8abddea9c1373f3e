package io.swarmdns.gossip.route;

/// What a node tells of its load with every answer that it relays back, and to every scout: how
/// many queries it has, and how long it works on one.
///
/// The service time is smoothed here and not by those who hear of it: this node sees all of its
/// queries, each of them a few. All relaying nodes hear the same figure, so an error in it sends
/// all of them to the same peer: it is a mean over many queries, until a few show that it has
/// changed. Not thread-safe.
public final class LoadMeter {
  private static final int LONG_WINDOW = 256;
  private static final int SHORT_WINDOW = 32;

  /// The last few queries alone count when their mean is so many times that of many, or the other
  /// way round: by chance that is rare, even where times differ as much as exponential ones.
  private static final double CHANGE_RATIO = 1.6;

  private int queue;
  private int counted;
  private double serviceNanos;
  private double recentNanos;

  /// A query has arrived.
  public void arrived() {
    queue++;
  }

  /// A query has been answered.
  ///
  /// @param tookNanos the work on it, without its waiting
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

  /// A query that had arrived is dropped unanswered.
  public void dropped() {
    queue--;
  }

  /// Queries that wait or are worked on.
  public int queue() {
    return queue;
  }

  /// The time that this node works on a query, in nanoseconds; 0 before the first.
  public long serviceNanos() {
    return (long) serviceNanos;
  }
}
