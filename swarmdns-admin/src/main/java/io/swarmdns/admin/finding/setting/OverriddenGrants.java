package io.swarmdns.admin.finding.setting;

import io.swarmdns.authority.acl.ZoneSelection;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.GrantInfo;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.Prefix;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/// Detects grants that have no effect because of an exception.
///
/// An exception that removes a part of a network or a child zone from a grant is normal. A warning
/// is due only if the exception covers a whole zone, network or key that the grant lists.
final class OverriddenGrants {
  private OverriddenGrants() {}

  /// Returns a warning if a new grant is overridden, or if a new exception overrides a grant.
  static Optional<String> warning(Grant added, List<GrantInfo> acl) {
    if (added.getException()) {
      return acl.stream()
          .filter(other -> overrides(added, other.getGrant()))
          .findFirst()
          .map(other ->
              "this exception overrides grant " + other.getNumber() + "; see swarmctl grants");
    }
    return acl.stream()
        .filter(other -> overrides(other.getGrant(), added))
        .findFirst()
        .map(other ->
            ("exception %d overrides this grant, so matching requests are still denied; check it"
                    + " with swarmctl grants, and narrow it or remove it with: swarmctl revoke %1$d")
                .formatted(other.getNumber()));
  }

  private static boolean overrides(Grant exception, Grant grant) {
    return exception.getException()
        && !grant.getException()
        && covers(exception.getVerbsList(), grant.getVerbsList(), Object::equals)
        && covers(exception.getKeysList(), grant.getKeysList(), String::equals)
        && coversZone(exception, grant)
        && covers(
            exception.getNetworksList(), grant.getNetworksList(), OverriddenGrants::containsNetwork)
        && (exception.getTypesList().contains("ANY")
            || covers(exception.getTypesList(), grant.getTypesList(), String::equals))
        && coversOwners(exception, grant);
  }

  /// Returns whether an exception's condition covers one of a grant's values. An empty list stands
  /// for all values.
  private static <T> boolean covers(List<T> denied, List<T> granted, BiPredicate<T, T> contains) {
    return denied.isEmpty()
        || denied.stream()
            .anyMatch(outer -> granted.stream().anyMatch(inner -> contains.test(outer, inner)));
  }

  private static boolean coversOwners(Grant exception, Grant grant) {
    if (exception.getKeyName() || exception.getKeyTree()) {
      return grant.getKeyName() || (grant.getKeyTree() && exception.getKeyTree());
    }
    var trees = exception.getTreesList();
    return (exception.getNamesCount() == 0 && trees.isEmpty())
        || exception.getNamesList().stream().anyMatch(grant.getNamesList()::contains)
        || Stream.concat(grant.getNamesList().stream(), grant.getTreesList().stream())
            .anyMatch(name -> trees.stream().anyMatch(tree -> containsName(tree, name)));
  }

  private static boolean coversZone(Grant exception, Grant grant) {
    var denied = ZoneSelection.parse(exception.getZonesList(), exception.getIncludePrivate());
    var granted = ZoneSelection.parse(grant.getZonesList(), grant.getIncludePrivate());
    return granted.zones().stream().anyMatch(denied::coversPublic);
  }

  private static boolean containsName(String outer, String inner) {
    return DomainName.parse(inner).isAtOrBelow(DomainName.parse(outer));
  }

  private static boolean containsNetwork(String outer, String inner) {
    var denied = Prefix.parse(outer);
    var granted = Prefix.parse(inner);
    return denied.length() <= granted.length() && denied.contains(granted.address());
  }
}
