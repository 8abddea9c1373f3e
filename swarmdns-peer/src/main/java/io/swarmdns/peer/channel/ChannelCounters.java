package io.swarmdns.peer.channel;

import java.util.concurrent.atomic.LongAdder;

/// Counts the calls and connections that a gRPC server rejected, for metrics.
///
/// @param anonymousCalls calls that lacked a required client certificate
/// @param revokedCalls new calls rejected and streams aborted because the caller was revoked
/// @param excessConnections connections beyond the limit per certificate subject
public record ChannelCounters(
    LongAdder anonymousCalls, LongAdder revokedCalls, LongAdder excessConnections) {
  public ChannelCounters() {
    this(new LongAdder(), new LongAdder(), new LongAdder());
  }
}
