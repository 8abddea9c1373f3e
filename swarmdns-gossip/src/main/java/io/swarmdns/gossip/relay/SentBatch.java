package io.swarmdns.gossip.relay;

import java.util.List;

/// A message on its way to a peer and back. Confined to the relaying thread.
final class SentBatch {
  private final List<PendingQuery> queries;
  private final long sentNanos;
  private boolean overdue;

  /// @param queries none: it is a scout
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

  /// Whether it has been counted as failed.
  boolean isOverdue() {
    return overdue;
  }
}
