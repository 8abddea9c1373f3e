package io.swarmdns.bench.load;

/// Whether NSD answers DNS cookies (RFC 7873) in a benchmark. This setting does not affect the
/// other servers: SwarmDNS always answers cookies, and Knot DNS never does (the `knot.conf`
/// template gives the reason).
public enum CookieMode {
  /// NSD ignores cookies, as it does by default.
  IGNORED,
  ANSWERED
}
