package io.swarmdns.authority.dnssec.operator;

import io.swarmdns.authority.dnssec.LoweredTtls;
import io.swarmdns.authority.dnssec.SharedKeyOverlays;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRset;
import io.swarmdns.zone.store.ZoneVersion;

/// The TTL for which the leader waits before a step that affects all records of a zone. It is known
/// before the zone is signed, and before the leader has recorded it in the zone's setting.
///
/// @param seconds includes the TTLs of overlays, and lowered TTLs that a name server may still
///   serve
/// @param longest the RRset with the longest TTL in the zone itself
public record LongestTtl(int seconds, Example longest) {
  record Example(DomainName owner, int type, int ttlSeconds) {}

  /// Scans a zone and its overlays.
  ///
  /// @param zone a version on which the caller holds a lease
  public static LongestTtl of(
      ZoneVersion zone, GroupContext group, SignedZone signed, Settings cluster, long nowMillis) {
    var longest = longestIn(zone);
    try (var overlays = new SharedKeyOverlays(group, zone.id())) {
      int served = Math.max(longest.ttlSeconds(), overlays.ttlSeconds());
      var lowered = LoweredTtls.of(overlays.replacedTtls(), served, signed, cluster, nowMillis);
      return new LongestTtl(Math.max(served, lowered.dataSeconds()), longest);
    }
  }

  /// Skips glue, which is never signed, as the signer does.
  private static Example longestIn(ZoneVersion zone) {
    var longest = new Example(zone.origin(), RrType.SOA, 0);
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      int left = OwnerNode.isOccluded(node) ? 0 : OwnerNode.rrsetCount(node);
      for (long rrset = left == 0 ? 0 : OwnerNode.firstRRset(node); left > 0; left--) {
        if (RRset.ttl(rrset) > longest.ttlSeconds()) {
          var owner = NodeNames.absolute(node, zone.origin());
          longest = new Example(owner, RRset.type(rrset), RRset.ttl(rrset));
        }
        rrset += RRset.size(rrset);
      }
    }
    return longest;
  }
}
