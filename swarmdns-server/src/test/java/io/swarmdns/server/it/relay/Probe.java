package io.swarmdns.server.it.relay;

import java.util.random.RandomGenerator;
import org.xbill.DNS.Type;

/// A legitimate query, which is sent to both the relaying node and the holder.
///
/// @param source the client's address
record Probe(String source, Transport transport, String name, int type, boolean isDnssecOk) {
  /// The number of ordinary host names in each zone.
  static final int HOSTS = 300;

  /// Like a resolver, the client retries a truncated response over TCP.
  enum Transport {
    UDP,
    UDP_WITH_COOKIE,
    TCP
  }

  enum Kind {
    HOST,
    MISSING_TYPE,
    EMPTY_NON_TERMINAL,
    WILDCARD,
    REFERRAL,
    /// A CNAME record whose target is modified by every change.
    CHANGED_ADDRESS,
    /// A name below the wildcard that the latest change has added.
    ADDED_WILDCARD,
    /// A response that is too large for UDP.
    LARGE,
    MISSING_NAME
  }

  /// A client and the zone that it queries.
  record Target(String source, String zone) {}

  /// Returns the records that the probes expect in a zone before the first change.
  ///
  /// @param network the first three octets of all addresses, which identify the zone
  static String records(String network) {
    var text = new StringBuilder();
    for (int i = 0; i < HOSTS; i++) {
      text.append("host%d A %s.%d\n".formatted(i, network, i % 250 + 1));
    }
    text.append(
        """
        *.wild A %1$s.251
        *.added0 A %1$s.252
        www A %1$s.253
        below.empty A %1$s.254
        alias CNAME www
        child NS ns.example.net.
        """
            .formatted(network));
    return text + "large TXT " + ("x".repeat(250) + " ").repeat(6) + "\n";
  }

  /// @param changes the number of changes so far
  static Probe draw(
      RandomGenerator random, Target target, Transport transport, Kind kind, int changes) {
    String unused = "r" + random.nextInt(1_000_000);
    String owner =
        switch (kind) {
          case HOST, MISSING_TYPE -> "host" + random.nextInt(HOSTS);
          case EMPTY_NON_TERMINAL -> "empty";
          case WILDCARD -> unused + ".wild";
          case REFERRAL -> unused + ".child";
          case CHANGED_ADDRESS -> "alias";
          case ADDED_WILDCARD -> unused + ".added" + changes;
          case LARGE -> "large";
          case MISSING_NAME -> unused;
        };
    int type =
        switch (kind) {
          case MISSING_TYPE -> Type.AAAA;
          case LARGE -> Type.TXT;
          default -> Type.A;
        };
    String name = owner + "." + target.zone();
    return new Probe(target.source(), transport, name, type, random.nextBoolean());
  }
}
