package io.swarmdns.gossip.relay;

import io.swarmdns.proto.LoadReport;

/// What a peer tells of its load with an answer, as far as it is believed.
///
/// @param roundTripNanos from the queries to their answers
/// @param heldNanos the part of it that the peer had them
/// @param serviceNanos the work on one query; 0: unknown
/// @param queue queries that wait there or are worked on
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

  /// Numbers on the wire have no sign: what is negative here is larger than any.
  private static long atMost(long most, long value) {
    return value < 0 ? most : Math.min(most, value);
  }

  long networkNanos() {
    return roundTripNanos - heldNanos;
  }
}
