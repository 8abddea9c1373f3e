package io.swarmdns.authority.acl;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Prefix;
import java.util.List;
import java.util.Set;

/// A request prepared for ACL matching. Each list holds the values that the request satisfies, so a
/// condition of a rule matches if the condition contains one of these values.
///
/// @param zones the zone and its ancestors in the same view
/// @param keys the TSIG key of the request; empty if the request is unsigned
/// @param networks the networks that contain the requester's address, one for each prefix length
///   used in the rules, longest prefix first
/// @param names the name ranges that contain the name to be changed; empty if the request applies
///   to the whole zone
/// @param types the types of the records to be changed
/// @param isPrivate whether the zone is private
record AclRequest(
    List<ZoneId> zones,
    List<DomainName> keys,
    List<Prefix> networks,
    List<NameRange> names,
    Set<Integer> types,
    boolean isPrivate) {
  /// Creates a request for a public zone.
  AclRequest(
      List<ZoneId> zones,
      List<DomainName> keys,
      List<Prefix> networks,
      List<NameRange> names,
      Set<Integer> types) {
    this(zones, keys, networks, names, types, /* isPrivate= */ false);
  }

  /// Creates a request that applies to a whole zone.
  ///
  /// @param lengths the prefix lengths that the rules use for the requester's address family,
  ///   longest first
  static AclRequest of(ZoneId zone, Requester requester, List<Integer> lengths) {
    return new AclRequest(
        zone.origin().upwards().map(zone::withOrigin).toList(),
        requester.key().stream().toList(),
        lengths.stream().map(length -> Prefix.around(requester.address(), length)).toList(),
        List.of(),
        Set.of(RrType.ANY));
  }

  AclRequest forPrivateZone() {
    return new AclRequest(zones, keys, networks, names, types, /* isPrivate= */ true);
  }

  /// Returns a copy of this request that applies only to the given name and record types.
  AclRequest forRecords(DomainName owner, Set<Integer> types) {
    var ranges = NameRange.containing(owner, keys.stream().findFirst());
    return new AclRequest(zones, keys, networks, ranges, types, isPrivate);
  }

  boolean isForWholeZone() {
    return names.isEmpty();
  }

  /// Describes the zone or the records that the request applies to, for use in messages.
  String describeTarget() {
    return isForWholeZone()
        ? zones.getFirst().toString()
        : RecordRange.describeTypes(types)
            + names.getFirst()
            + (zones.getFirst().isInDefaultView() ? "" : " in zone " + zones.getFirst());
  }
}
