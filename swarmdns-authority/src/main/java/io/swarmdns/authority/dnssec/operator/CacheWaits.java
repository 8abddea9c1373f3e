package io.swarmdns.authority.dnssec.operator;

import io.swarmdns.authority.dnssec.CacheExpiry;
import io.swarmdns.proto.CacheWait;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.Optional;

/// Explains the time of a rollover step to operators. Stateless.
final class CacheWaits {
  /// For a zone whose TTLs neither this node nor the settings have.
  static final CacheWait UNKNOWN =
      CacheWait.newBuilder()
          .setText("the zone's longest TTL, which this node does not know yet")
          .build();

  private CacheWaits() {}

  /// @param ttl empty if the zone was not scanned
  static CacheWait describe(CacheExpiry expiry, Optional<LongestTtl> ttl) {
    var wait =
        CacheWait.newBuilder()
            .setZoneTtlSeconds(expiry.zoneTtlSeconds())
            .setDnskeyTtlSeconds(expiry.dnskeyTtlSeconds())
            .setDsTtlSeconds(expiry.dsTtlSeconds())
            .setPropagationSeconds(expiry.propagationSeconds());
    var periods = new ArrayList<String>();
    if (expiry.zoneTtlSeconds() > 0) {
      ttl.map(LongestTtl::longest)
          .filter(rrset -> rrset.ttlSeconds() == expiry.zoneTtlSeconds())
          .ifPresent(rrset ->
              wait.setOwner(rrset.owner().toString()).setType(RecordTypes.name(rrset.type())));
      var name =
          wait.getOwner().isEmpty()
              ? "the longest TTL that resolvers may have cached"
              : "the TTL of " + wait.getOwner() + " " + wait.getType();
      periods.add(period(name, expiry.zoneTtlSeconds()));
    }
    if (expiry.dsTtlSeconds() > 0) {
      periods.add(period("the parent's DS TTL", expiry.dsTtlSeconds()));
    }
    if (expiry.dnskeyTtlSeconds() > 0) {
      periods.add(period("the DNSKEY TTL", expiry.dnskeyTtlSeconds()));
    }
    periods.add(period("the propagation delay", expiry.propagationSeconds()));
    return wait.setText(String.join(" plus ", periods)).build();
  }

  private static String period(String name, int seconds) {
    return name + " (" + seconds + " s)";
  }
}
