package io.swarmdns.server.daemon;

import java.security.Security;
import java.util.List;

/// Shortens the caching of host name lookups. A peer in a container returns with a new address, and
/// by default the JVM and gRPC would each keep the old address for 30 seconds.
public final class HostNameCache {
  private static final String TTL = "networkaddress.cache.ttl";
  private static final String NEGATIVE_TTL = "networkaddress.cache.negative.ttl";
  private static final String SECONDS = "2";

  private HostNameCache() {}

  /// Must be called before the first lookup. System properties of the same names take precedence.
  public static void shorten() {
    for (var key : List.of(TTL, NEGATIVE_TTL)) {
      var seconds = System.getProperty(key, SECONDS);
      Security.setProperty(key, seconds); // for the JVM
      System.setProperty(key, seconds); // for gRPC
    }
  }
}
