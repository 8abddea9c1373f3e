package io.swarmdns.authority.xfrout;

/// What a client was sent, for logs and counters.
///
/// @param complete false when the client left before the end
public record XfrResult(Kind kind, int messages, long records, long bytes, boolean complete) {
  /// What an answer is made of.
  public enum Kind {
    /// All records of the zone.
    AXFR,
    /// What has changed since the client's version.
    IXFR,
    /// The SOA alone: the client has the newest version, or is to ask again over TCP.
    SOA_ONLY
  }
}
