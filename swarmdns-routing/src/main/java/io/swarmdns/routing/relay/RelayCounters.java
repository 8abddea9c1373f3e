package io.swarmdns.routing.relay;

import java.util.concurrent.atomic.LongAdder;

/// Counts the queries that this node has relayed to peers, for metrics.
///
/// @param answered queries that a peer answered, or for which a peer decided to send no response
/// @param retried queries that were sent to an additional peer
/// @param failed queries that no peer answered in time
/// @param refused queries not relayed because too many were pending; also counted in `failed`
/// @param lateAnswers answers or reply messages that arrived after their query had completed
/// @param wrongAnswers answers or reply messages that match no query of this node
public record RelayCounters(
    LongAdder answered,
    LongAdder retried,
    LongAdder failed,
    LongAdder refused,
    LongAdder lateAnswers,
    LongAdder wrongAnswers) {
  public RelayCounters() {
    this(
        new LongAdder(),
        new LongAdder(),
        new LongAdder(),
        new LongAdder(),
        new LongAdder(),
        new LongAdder());
  }
}
