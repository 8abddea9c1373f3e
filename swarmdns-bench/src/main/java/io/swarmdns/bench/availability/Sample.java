package io.swarmdns.bench.availability;

import java.util.Optional;

/// A request that has ended. The times are values of [System#nanoTime].
///
/// @param failure the reason why the request failed, or empty if it was acknowledged
record Sample(long sentNanos, long endedNanos, Optional<String> failure) {
  long millis() {
    return (endedNanos - sentNanos) / 1_000_000;
  }
}
