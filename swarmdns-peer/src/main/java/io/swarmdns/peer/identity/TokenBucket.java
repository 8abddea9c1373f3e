package io.swarmdns.peer.identity;

/// A token bucket rate limiter with a burst size and a refill rate per second. Thread-safe.
public final class TokenBucket {
  private static final double NANOS_PER_SECOND = 1e9;

  private final double burst;
  private final double perSecond;
  private double tokens;
  private long lastNanos;

  /// @param nowNanos the current time of a monotonic clock such as [System#nanoTime]
  public TokenBucket(double burst, double perSecond, long nowNanos) {
    this.burst = burst;
    this.perSecond = perSecond;
    this.tokens = burst;
    this.lastNanos = nowNanos;
  }

  /// Consumes one token and returns true, or returns false if the bucket is empty.
  public synchronized boolean tryAcquire(long nowNanos) {
    double elapsed = Math.max(0, nowNanos - lastNanos) / NANOS_PER_SECOND;
    tokens = Math.min(burst, tokens + elapsed * perSecond);
    lastNanos = nowNanos;
    if (tokens < 1) {
      return false;
    }
    tokens--;
    return true;
  }
}
