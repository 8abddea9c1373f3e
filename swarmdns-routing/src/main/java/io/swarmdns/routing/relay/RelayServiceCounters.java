package io.swarmdns.routing.relay;

import java.util.concurrent.atomic.LongAdder;

/// Counts the queries that other nodes have relayed to this node, for metrics.
///
/// @param answered queries that were answered, or deliberately left without a response
/// @param notHere queries for zones that this node does not serve
/// @param overloaded queries rejected because the CPU share for relayed queries was exhausted
/// @param failed queries not answered because of an internal error
public record RelayServiceCounters(
    LongAdder answered, LongAdder notHere, LongAdder overloaded, LongAdder failed) {
  public RelayServiceCounters() {
    this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
  }
}
