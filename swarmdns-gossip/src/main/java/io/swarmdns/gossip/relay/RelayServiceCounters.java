package io.swarmdns.gossip.relay;

import java.util.concurrent.atomic.LongAdder;

/// What a node has done with others' queries, for metrics.
///
/// @param answered answered, or found that no answer is due
/// @param notHere of zones that this node has not got
/// @param overloaded declined, because others' queries had taken their share of this node
/// @param failed not answered because of a fault of this program
public record RelayServiceCounters(
    LongAdder answered, LongAdder notHere, LongAdder overloaded, LongAdder failed) {
  public RelayServiceCounters() {
    this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
  }
}
