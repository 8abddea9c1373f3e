package io.swarmdns.authority.catalog;

import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The result of parsing one version of a catalog zone.
sealed interface CatalogContent {
  /// @param members the member zones, which are in the catalog's view
  record Valid(Map<ZoneId, Member> members) implements CatalogContent {}

  /// A broken catalog, which consumers must not process (RFC 9432 §5.1).
  record Broken(String reason) implements CatalogContent {}

  /// A member zone of a catalog.
  ///
  /// @param id the unique label of the member node; a change of label resets the zone
  /// @param groups the values of the `group` property, which select the zone's configuration
  /// @param newOwner the catalog that may take over the zone (the `coo` property)
  record Member(ZoneId zone, String id, List<String> groups, Optional<ZoneId> newOwner) {
    public Member {
      groups = List.copyOf(groups);
    }
  }
}
