package io.swarmdns.authority.dnssec;

/// The time at which replaced records have expired from resolver caches, and the periods that cause
/// the wait. A TTL that does not contribute to it is 0.
public record CacheExpiry(
    long millis,
    int zoneTtlSeconds,
    int dnskeyTtlSeconds,
    int dsTtlSeconds,
    int propagationSeconds) {
  /// The end of a wait that does not take place.
  static final CacheExpiry PASSED = new CacheExpiry(0, 0, 0, 0, 0);

  /// Returns the later expiry, or this one if the times are equal.
  CacheExpiry orLater(CacheExpiry other) {
    return other.millis > millis ? other : this;
  }
}
