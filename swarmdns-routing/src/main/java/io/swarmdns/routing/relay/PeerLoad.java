package io.swarmdns.routing.relay;

import io.swarmdns.proto.LoadReport;

/// The load that a peer reports with its answers, clamped to plausible values.
///
/// @param roundTripNanos the time from sending the queries to receiving their answers
/// @param heldNanos the part of the round trip that the queries spent at the peer
/// @param serviceNanos the peer's processing time per query, or 0 if unknown
/// @param queue the number of queries waiting or in progress at the peer
record PeerLoad(long roundTripNanos, long heldNanos, long serviceNanos, int queue) {
  private static final long SERVICE_MAX_NANOS = 1_000_000_000;
  private static final int QUEUE_MAX = 100_000;

  static PeerLoad of(LoadReport load, long roundTripNanos) {
    return new PeerLoad(
        roundTripNanos,
        atMost(roundTripNanos, load.getHeldNanos()),
        atMost(SERVICE_MAX_NANOS, load.getServiceNanos()),
        (int) atMost(QUEUE_MAX, load.getQueue()));
  }

  /// Clamps an unsigned protobuf value. A negative `long` represents a very large number.
  private static long atMost(long most, long value) {
    return value < 0 ? most : Math.min(most, value);
  }

  long networkNanos() {
    return roundTripNanos - heldNanos;
  }
}
