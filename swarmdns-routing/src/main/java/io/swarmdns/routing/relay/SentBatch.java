package io.swarmdns.routing.relay;

import java.util.List;

/// A message of queries that was sent to a peer and awaits its reply. Confined to the relay thread.
final class SentBatch {
  private final List<PendingQuery> queries;
  private final long sentNanos;
  private boolean overdue;

  /// @param queries empty for a scout, which requests only the peer's load
  SentBatch(List<PendingQuery> queries, long sentNanos) {
    this.queries = queries;
    this.sentNanos = sentNanos;
  }

  List<PendingQuery> queries() {
    return queries;
  }

  boolean isScout() {
    return queries.isEmpty();
  }

  long sentNanos() {
    return sentNanos;
  }

  void markOverdue() {
    overdue = true;
  }

  /// Returns whether the message has already been counted as timed out.
  boolean isOverdue() {
    return overdue;
  }
}
