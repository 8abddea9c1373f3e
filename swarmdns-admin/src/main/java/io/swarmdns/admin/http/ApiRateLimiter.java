package io.swarmdns.admin.http;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/// Lets each of many have so many requests within a second of the clock. Thread-safe.
final class ApiRateLimiter {

  /// Further ones within that second get none.
  private static final int TRACKED_MAX = 100_000;

  private final int max;
  private final InstantSource clock;
  private final Map<Object, Integer> counts = new HashMap<>();
  private long second;

  ApiRateLimiter(int max, InstantSource clock) {
    this.max = max;
    this.clock = clock;
  }

  synchronized boolean tryAcquire(Object who) {
    long now = clock.millis() / 1_000;
    if (now != second) {
      second = now;
      counts.clear();
    }
    return counts.size() < TRACKED_MAX && counts.merge(who, 1, Integer::sum) <= max;
  }
}
