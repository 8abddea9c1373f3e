package io.swarmdns.authority.ptr;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.HostAddress;
import io.swarmdns.zone.input.ReverseNames;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.Ownership;
import io.swarmdns.zone.store.ZoneVersion;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The addresses in one version of a forward zone. They are indexed once, however many reverse
/// zones follow the zone.
///
/// @param byReverseName the addresses, by their name below `in-addr.arpa` or `ip6.arpa`
record ForwardZone(
    ByteString digest,
    boolean isPrivate,
    NavigableMap<DomainName, List<HostAddress>> byReverseName) {

  /// Reads a zone, except for glue, wildcards and derived records, which name no host of the zone.
  ///
  /// @param zone the caller holds a lease
  static List<HostAddress> addresses(ZoneVersion zone) {
    var addresses = new ArrayList<HostAddress>();
    var rrsets = new NodeRRsets(zone.origin());
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      if (OwnerNode.has(node, OwnerNode.CUT | OwnerNode.OCCLUDED | OwnerNode.WILDCARD)) {
        continue;
      }
      rrsets.read(node);
      var owner = NodeNames.absolute(node, zone.origin());
      for (int type : List.of(RrType.A, RrType.AAAA)) {
        var rrset = rrsets.ofType(type);
        if (rrset != null && !Ownership.of(zone, owner, type).isDerived()) {
          var host =
              HostAddress.newBuilder()
                  .setOwner(ZoneMessages.name(owner))
                  .setTtlSeconds(rrset.ttlSeconds());
          rrset
              .records()
              .forEach(rdata -> addresses.add(host.setAddress(ByteString.copyFrom(rdata)).build()));
        }
      }
    }
    return addresses;
  }

  static ByteString digestOf(ZoneVersion zone) {
    return ByteString.copyFrom(zone.digest().bytes());
  }

  static ForwardZone of(ZoneVersion zone) {
    return of(digestOf(zone), zone.isPrivate(), addresses(zone));
  }

  static ForwardZone of(ByteString digest, boolean isPrivate, Collection<HostAddress> addresses) {
    var index = new TreeMap<DomainName, List<HostAddress>>();
    for (var host : addresses) {
      var address = address(host);
      // An IPv4-mapped AAAA record must not yield a PTR record for the IPv4 address.
      if (address.getAddress().length == host.getAddress().size()) {
        index
            .computeIfAbsent(DomainName.parse(ReverseNames.of(address)), _ -> new ArrayList<>(1))
            .add(host);
      }
    }
    return new ForwardZone(digest, isPrivate, index);
  }

  static InetAddress address(HostAddress host) {
    try {
      return InetAddress.getByAddress(host.getAddress().toByteArray());
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("an address has neither 4 nor 16 bytes", e);
    }
  }

  /// Returns the addresses whose reverse names are at or below a name.
  List<HostAddress> below(DomainName name) {
    return byReverseName.tailMap(name, true).entrySet().stream()
        .takeWhile(entry -> entry.getKey().isAtOrBelow(name))
        .flatMap(entry -> entry.getValue().stream())
        .toList();
  }
}
