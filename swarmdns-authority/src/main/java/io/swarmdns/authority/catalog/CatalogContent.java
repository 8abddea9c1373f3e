package io.swarmdns.authority.catalog;

import io.swarmdns.zone.name.DomainName;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a version of a catalog zone says.
sealed interface CatalogContent {
  /// @param members by the names of their zones
  record Valid(Map<DomainName, Member> members) implements CatalogContent {}

  /// It must not be acted on (RFC 9432 §5.1).
  record Broken(String reason) implements CatalogContent {}

  /// A zone that the catalog lists.
  ///
  /// @param id the label of its entry: another one means that the zone begins anew
  /// @param groups values of the property `group`: how the zone is to be treated
  /// @param newOwner the catalog that may take it over (`coo`)
  record Member(DomainName zone, String id, List<String> groups, Optional<DomainName> newOwner) {
    public Member {
      groups = List.copyOf(groups);
    }
  }
}
