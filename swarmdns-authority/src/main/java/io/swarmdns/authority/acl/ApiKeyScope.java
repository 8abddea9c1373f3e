package io.swarmdns.authority.acl;

import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.Grant;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The zones and records that an HTTP API key may access. Immutable.
public final class ApiKeyScope {

  private final boolean listsZones;
  private final ZoneSelection zones;
  private final RecordRange records;
  private final boolean isForAcme;

  public ApiKeyScope(ApiKey key) {
    listsZones = key.getZonesCount() > 0;
    zones = ZoneSelection.parse(key.getZonesList(), key.getIncludePrivate());
    records = RecordRange.of(asGrant(key));
    isForAcme = isLimitedToChallenges(key);
  }

  /// Returns an UPDATE grant with the same zones, names and types as the API key.
  public static Grant asGrant(ApiKey key) {
    return Grant.newBuilder()
        .addVerbs(Grant.Verb.UPDATE)
        .addAllZones(key.getZonesList())
        .addAllNames(key.getNamesList())
        .addAllTrees(key.getTreesList())
        .addAllTypes(key.getTypesList())
        .build();
  }

  /// Whether a key can write only the records of ACME challenges (RFC 8555 §8.4).
  public static boolean isLimitedToChallenges(ApiKey key) {
    var names = Stream.concat(key.getNamesList().stream(), key.getTreesList().stream()).toList();
    return !names.isEmpty()
        && names.stream().allMatch(name -> ("." + name).contains("._acme-challenge."));
  }

  public boolean isUnrestricted() {
    return !listsZones && records.isAll();
  }

  /// Whether the API key may access every record of the zones in its scope.
  public boolean coversWholeZones() {
    return records.isAll();
  }

  /// Returns the zones of a key that is not unrestricted. A key that lists only names or types
  /// covers the default view.
  public ZoneSelection zones() {
    return zones;
  }

  /// Whether the zone can contain a record that the API key may access.
  public boolean coversZone(ZoneId zone, Predicate<ZoneId> isPrivate) {
    return isUnrestricted()
        || ((isPrivate.test(zone) ? zones.coversPrivate(zone) : zones.coversPublic(zone))
            && (records.names().isEmpty()
                || records.names().stream().anyMatch(names -> overlaps(names, zone.origin()))));
  }

  private static boolean overlaps(NameRange names, DomainName zone) {
    return switch (names) {
      case NameRange.Exactly(var name) -> name.isAtOrBelow(zone);
      case NameRange.AtOrBelow(var name) -> name.isAtOrBelow(zone) || zone.isAtOrBelow(name);
      case NameRange.KeyRelative _ -> false;
    };
  }

  /// Whether the API key may access an RRset. The caller must check the zone separately.
  ///
  /// A key for the DNS-01 challenge of a host also covers its dns-account-01 challenges, which
  /// prove the same control. It never covers `_validation-persist`, because that record would
  /// authorize an account even after the key is revoked.
  public boolean covers(DomainName owner, int type) {
    return lists(owner, type)
        || (isForAcme
            && type == RrType.TXT
            && ChallengeNames.asDns01(owner).filter(name -> lists(name, type)).isPresent());
  }

  private boolean lists(DomainName owner, int type) {
    return records.isAll()
        || records.coversAll(
            new AclRequest(
                List.of(),
                List.of(),
                List.of(),
                NameRange.containing(owner, Optional.empty()),
                Set.of(type)));
  }
}
