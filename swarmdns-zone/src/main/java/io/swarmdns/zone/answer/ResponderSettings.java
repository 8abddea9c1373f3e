package io.swarmdns.zone.answer;

import io.swarmdns.zone.cookie.CookieSecrets;
import io.swarmdns.zone.limit.RateLimiting;
import org.jspecify.annotations.Nullable;

/// The operator's settings for query responses. Immutable; the arrays must not be modified.
///
/// @param udpAnswerMaxBytes the maximum size of a UDP response, 512 to 65535, even if the client
///   advertises more
/// @param nsid the name server identifier (RFC 5001), or empty for none
/// @param version the answer to CH TXT queries for version.bind and version.server, or empty to
///   refuse them
/// @param identity the answer to CH TXT queries for id.server and hostname.bind (RFC 4892), or
///   empty to refuse them
/// @param anyInFull whether ANY queries over UDP are also answered with all RRsets
/// @param keepaliveTenths the idle timeout of connections, in units of 100 ms (RFC 7828)
/// @param cookies the secrets for server cookies, or null to ignore client cookies (RFC 7873)
/// @param leavesZone whether CNAME and DNAME records are followed into other local zones, for
///   queries without the DO bit
/// @param limiting the rate limits for UDP responses per client network, or null for no limit
/// @param rotatesAddresses whether the records of A and AAAA RRsets are rotated (round robin)
public record ResponderSettings(
    int udpAnswerMaxBytes,
    byte[] nsid,
    String version,
    String identity,
    boolean anyInFull,
    int keepaliveTenths,
    @Nullable CookieSecrets cookies,
    @Nullable RateLimiting limiting,
    boolean leavesZone,
    boolean rotatesAddresses) {
  /// The default settings. A UDP response of at most 1232 bytes avoids IP fragmentation (DNS Flag
  /// Day 2020).
  public static final ResponderSettings DEFAULT =
      new ResponderSettings(1232, new byte[0], "SwarmDNS", "", false, 100, null, null);

  /// Creates settings in which CNAME and DNAME records are followed only within their own zone.
  public ResponderSettings(
      int udpAnswerMaxBytes,
      byte[] nsid,
      String version,
      String identity,
      boolean anyInFull,
      int keepaliveTenths,
      @Nullable CookieSecrets cookies,
      @Nullable RateLimiting limiting) {
    this(
        udpAnswerMaxBytes,
        nsid,
        version,
        identity,
        anyInFull,
        keepaliveTenths,
        cookies,
        limiting,
        false);
  }

  /// Creates settings in which records are not rotated.
  public ResponderSettings(
      int udpAnswerMaxBytes,
      byte[] nsid,
      String version,
      String identity,
      boolean anyInFull,
      int keepaliveTenths,
      @Nullable CookieSecrets cookies,
      @Nullable RateLimiting limiting,
      boolean leavesZone) {
    this(
        udpAnswerMaxBytes,
        nsid,
        version,
        identity,
        anyInFull,
        keepaliveTenths,
        cookies,
        limiting,
        leavesZone,
        false);
  }
}
