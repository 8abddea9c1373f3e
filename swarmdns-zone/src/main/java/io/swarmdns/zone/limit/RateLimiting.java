package io.swarmdns.zone.limit;

/// The configured response rate limits and the table of token buckets that enforces them. All event
/// loops share the table.
public record RateLimiting(RateLimits limits, RatePolicy policy, RateTable table) {

  // The other accounts of a network are hashes of names.
  private static final long TOTAL_ACCOUNT = -1;
  private static final long HANDSHAKE_ACCOUNT = -2;

  private static final long MAPPED_V4 = 0x0000_ffffL;

  /// Charges a response to the client's network, and returns whether it is within the total.
  public boolean takeResponse(long addressHigh, long addressLow, long nowMillis) {
    return take(TOTAL_ACCOUNT, policy.responsesPerNetwork(), addressHigh, addressLow, nowMillis);
  }

  /// Charges a handshake to the client's network, and returns whether it is within the limit.
  public boolean takeHandshake(long addressHigh, long addressLow, long nowMillis) {
    return take(
        HANDSHAKE_ACCOUNT, policy.handshakesPerNetwork(), addressHigh, addressLow, nowMillis);
  }

  /// An exempt client must not use up the tokens of its network.
  private boolean take(long account, int rate, long high, long low, long nowMillis) {
    return rate == 0
        || limits.isExempt(high, low)
        || table.take(table.hash(network(high, low), account), rate, nowMillis);
  }

  /// Returns a number that identifies the client's network: its address truncated to the configured
  /// prefix length.
  public long network(long addressHigh, long addressLow) {
    if (addressHigh == 0 && addressLow >>> 32 == MAPPED_V4) {
      return (addressLow & 0xffff_ffffL) >>> (32 - limits.ipv4Prefix());
    }
    // Set the top bit so that an IPv6 network never equals an IPv4 network, which has at most 32
    // bits.
    return addressHigh >>> (64 - limits.ipv6Prefix()) | Long.MIN_VALUE;
  }
}
