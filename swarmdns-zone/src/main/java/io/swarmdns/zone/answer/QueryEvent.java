package io.swarmdns.zone.answer;

/// Events that are counted for queries, in addition to the responses.
///
/// A query can cause any number of these events.
public enum QueryEvent {
  /// The message was dropped because it is shorter than a DNS header or is itself a response.
  DROPPED_MALFORMED,
  /// The response was dropped because the client's address, which may be spoofed, exceeded the rate
  /// limit.
  DROPPED_RATE_LIMITED,
  /// The client exceeded the rate limit and got an empty response that makes it retry over TCP or
  /// with a cookie.
  SLIPPED_RATE_LIMITED,
  /// The response did not fit and was sent with the TC bit set (RFC 2181 §9).
  TRUNCATED,
  /// The query was marked for relaying to another node instead of being answered locally.
  RELAYED,
  /// The query needed relaying, but too many queries from unverified source addresses were already
  /// being relayed, or the holder was overloaded. The client got an empty response that makes it
  /// retry over TCP.
  SENT_TO_TCP,
  /// The query was dropped because this node is still starting and no other node answered.
  DROPPED_STARTING,
  /// The query used EDNS (RFC 6891).
  EDNS,
  /// The query had the DO bit set (RFC 3225).
  DNSSEC_OK,
  /// The query had a client cookie but no server cookie (RFC 7873 §5.2.3).
  COOKIE_CLIENT_ONLY,
  /// The query had a valid server cookie (RFC 7873 §5.2.5).
  COOKIE_VALID,
  /// The query had an invalid or expired server cookie (RFC 7873 §5.2.4).
  COOKIE_INVALID,
  /// The query had a cookie option of invalid length (RFC 7873 §5.2.2).
  COOKIE_MALFORMED,
  /// A TLS or QUIC connection was refused, because its network exceeded the limit on handshakes.
  HANDSHAKE_RATE_LIMITED,
  /// A response or handshake exceeded a rate limit, but the limits are only counted.
  WOULD_BE_RATE_LIMITED
}
