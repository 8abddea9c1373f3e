package io.swarmdns.authority.catalog;

import io.swarmdns.authority.catalog.CatalogContent.Member;
import io.swarmdns.proto.Operation;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Computes the operations that add missing members to an offered catalog and remove obsolete ones.
///
/// @param isWanted whether the catalog should list a zone
record CatalogMemberDiff(Predicate<ZoneId> isWanted) {

  /// Returns the operations that reconcile the whole catalog.
  ///
  /// @param listed the current members of the catalog
  /// @param zones all zones of the cluster
  List<Operation> operations(Map<ZoneId, Member> listed, Stream<ZoneId> zones) {
    var steps = new ArrayList<Operation>();
    listed.values().stream()
        .filter(entry -> !isWanted.test(entry.zone()) || !hasExpectedId(entry))
        .forEach(entry -> steps.add(CatalogRecords.removeMember(entry.id())));
    zones
        .filter(zone -> !listed.containsKey(zone) || !hasExpectedId(listed.get(zone)))
        .filter(isWanted)
        .forEach(zone -> steps.add(CatalogRecords.addMember(zone.origin())));
    return steps;
  }

  /// Returns the operations that complete a new catalog. The schema version is added last, because
  /// consumers ignore a catalog without a version (RFC 9432 §4.2.1), whereas a valid but partial
  /// catalog would make them delete zones.
  List<Operation> operationsForNew(Stream<ZoneId> zones) {
    var steps = new ArrayList<>(operations(Map.of(), zones));
    steps.add(CatalogRecords.addVersion());
    return steps;
  }

  private static boolean hasExpectedId(Member entry) {
    return entry.id().equals(CatalogRecords.id(entry.zone().origin()));
  }

  /// Returns the operations for the given zones only, which may have been created or deleted.
  ///
  /// @param isListed whether the catalog currently lists a zone
  List<Operation> operations(Collection<ZoneId> zones, Predicate<ZoneId> isListed) {
    var steps = new ArrayList<Operation>();
    for (var zone : zones) {
      boolean wanted = isWanted.test(zone);
      if (wanted != isListed.test(zone)) {
        steps.add(
            wanted
                ? CatalogRecords.addMember(zone.origin())
                : CatalogRecords.removeMember(CatalogRecords.id(zone.origin())));
      }
    }
    return steps;
  }
}
