package io.swarmdns.authority.acl;

import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.Grant;
import io.swarmdns.zone.name.DomainName;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The zones and records that a key for HTTP is about. Immutable.
public final class KeyScope {

  private final List<DomainName> zones;
  private final RecordRange records;

  public KeyScope(ApiKey key) {
    zones = key.getZonesList().stream().map(DomainName::parse).toList();
    records = RecordRange.of(asGrant(key));
  }

  /// The grant for updates that says the same.
  public static Grant asGrant(ApiKey key) {
    return Grant.newBuilder()
        .addVerbs(Grant.Verb.UPDATE)
        .addAllZones(key.getZonesList())
        .addAllNames(key.getNamesList())
        .addAllTrees(key.getTreesList())
        .addAllTypes(key.getTypesList())
        .build();
  }

  public boolean hasEverything() {
    return zones.isEmpty() && records.isAll();
  }

  /// Whether it has all records of the zones that it sees.
  public boolean hasWholeZones() {
    return records.isAll();
  }

  /// Whether any of its records can be in the zone.
  public boolean sees(DomainName zone) {
    return (zones.isEmpty() || zones.stream().anyMatch(zone::isAtOrBelow))
        && (records.names().isEmpty()
            || records.names().stream().anyMatch(names -> meet(names, zone)));
  }

  private static boolean meet(NameRange names, DomainName zone) {
    return switch (names) {
      case NameRange.Exactly(var name) -> name.isAtOrBelow(zone);
      case NameRange.AtOrBelow(var name) -> name.isAtOrBelow(zone) || zone.isAtOrBelow(name);
      case NameRange.OfKey _ -> false;
    };
  }

  /// Whether it has an RRset of a zone that it sees.
  public boolean has(DomainName owner, int type) {
    return records.isAll()
        || records.hasAllOf(
            new Request(
                List.of(),
                List.of(),
                List.of(),
                NameRange.around(owner, Optional.empty()),
                Set.of(type)));
  }
}
