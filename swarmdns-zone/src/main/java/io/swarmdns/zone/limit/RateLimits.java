package io.swarmdns.zone.limit;

import java.util.List;

/// The maximum numbers of responses per second for one client network. Each rate is at most
/// [#RATE_MAX], and 0 means unlimited. Immutable.
///
/// @param positive the rate of positive answers per name
/// @param referral the rate of referrals per delegation
/// @param nodata the rate of NODATA responses per zone
/// @param nxdomain the rate of NXDOMAIN responses per zone
/// @param error the rate of error responses, such as REFUSED
/// @param slip one in this many rate-limited responses is sent without records instead of being
///   dropped; 0 drops them all
/// @param ipv4Prefix the prefix length that groups IPv4 clients into a network, 1 to 32
/// @param ipv6Prefix the prefix length that groups IPv6 clients into a network, 1 to 64
/// @param exempt the networks that are never rate-limited
public record RateLimits(
    int positive,
    int referral,
    int nodata,
    int nxdomain,
    int error,
    int slip,
    int ipv4Prefix,
    int ipv6Prefix,
    List<Network> exempt) {
  public static final int RATE_MAX = 1_000_000;

  public RateLimits {
    exempt = List.copyOf(exempt);
  }

  /// Returns whether the client is exempt from rate limiting. Does not allocate.
  public boolean isExempt(long addressHigh, long addressLow) {
    for (int i = 0; i < exempt.size(); i++) {
      if (exempt.get(i).contains(addressHigh, addressLow)) {
        return true;
      }
    }
    return false;
  }
}
