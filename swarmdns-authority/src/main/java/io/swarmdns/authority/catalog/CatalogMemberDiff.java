package io.swarmdns.authority.catalog;

import io.swarmdns.authority.catalog.CatalogContent.Member;
import io.swarmdns.proto.Operation;
import io.swarmdns.zone.name.DomainName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What makes a catalog list the zones that it should.
///
/// @param isWanted whether it should list a zone
record CatalogMemberDiff(Predicate<DomainName> isWanted) {

  /// For all of it.
  ///
  /// @param listed what it lists
  /// @param zones all that there are
  List<Operation> operations(Map<DomainName, Member> listed, Stream<DomainName> zones) {
    var steps = new ArrayList<Operation>();
    listed.values().stream()
        .filter(entry -> !isWanted.test(entry.zone()) || !hasExpectedId(entry))
        .forEach(entry -> steps.add(CatalogRecords.removeMember(entry.id())));
    zones
        .filter(zone -> !listed.containsKey(zone) || !hasExpectedId(listed.get(zone)))
        .filter(isWanted)
        .forEach(zone -> steps.add(CatalogRecords.addMember(zone)));
    return steps;
  }

  private static boolean hasExpectedId(Member entry) {
    return entry.id().equals(CatalogRecords.id(entry.zone()));
  }

  /// For zones that may have come or gone.
  ///
  /// @param isListed whether it lists a zone
  List<Operation> operations(Collection<DomainName> zones, Predicate<DomainName> isListed) {
    var steps = new ArrayList<Operation>();
    for (var zone : zones) {
      boolean wanted = isWanted.test(zone);
      if (wanted != isListed.test(zone)) {
        steps.add(
            wanted
                ? CatalogRecords.addMember(zone)
                : CatalogRecords.removeMember(CatalogRecords.id(zone)));
      }
    }
    return steps;
  }
}
