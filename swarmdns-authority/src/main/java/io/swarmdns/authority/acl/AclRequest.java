package io.swarmdns.authority.acl;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.Prefix;
import java.util.List;
import java.util.Set;

/// Everything that a rule could name and that would fit a request.
///
/// @param zones the zone, and the names above it
/// @param keys the one that it is signed with, if it is signed
/// @param networks that the asker is in, of the sizes that rules have, the smallest first
/// @param names ranges that have the name to be changed; empty: it is about the whole zone
/// @param types of the records to be changed
record AclRequest(
    List<DomainName> zones,
    List<DomainName> keys,
    List<Prefix> networks,
    List<NameRange> names,
    Set<Integer> types) {
  /// One about a whole zone.
  ///
  /// @param lengths of networks' prefixes, of the asker's kind of address, the longest first
  static AclRequest of(DomainName zone, Requester requester, List<Integer> lengths) {
    return new AclRequest(
        zone.upwards().toList(),
        requester.key().stream().toList(),
        lengths.stream().map(length -> Prefix.around(requester.address(), length)).toList(),
        List.of(),
        Set.of(RrType.ANY));
  }

  /// The same for some records only.
  AclRequest forRecords(DomainName owner, Set<Integer> types) {
    var ranges = NameRange.containing(owner, keys.stream().findFirst());
    return new AclRequest(zones, keys, networks, ranges, types);
  }

  boolean isForWholeZone() {
    return names.isEmpty();
  }

  /// For people: what it is about.
  String describeTarget() {
    return isForWholeZone()
        ? zones.getFirst().toString()
        : RecordRange.describeTypes(types) + names.getFirst();
  }
}
