package io.swarmdns.authority.catalog;

import io.swarmdns.authority.catalog.CatalogContent.Member;
import io.swarmdns.authority.catalog.CatalogContent.Valid;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// What has changed in a catalog since a version that all was done for: the work grows with that,
/// and not with the catalog.
///
/// @param zones whose entries have changed
/// @param members those of them that are listed
record CatalogChanges(Set<DomainName> zones, Map<DomainName, Member> members) {

  /// @param entryOf the label under which a zone was listed last; empty: not, as far as is known
  /// @return empty when all of the catalog has to be read
  static Optional<CatalogChanges> of(
      ZoneVersion catalog,
      OwnerLookup lookup,
      List<RRsetChange> changes,
      Function<DomainName, Optional<String>> entryOf) {
    var ids = new HashSet<String>();
    var zones = new HashSet<DomainName>();
    for (var change : changes) {
      var owner = CatalogReader.labels(change.owner(), catalog.origin());
      if (owner.equals(CatalogReader.VERSION_OWNER)) {
        return Optional.empty();
      }
      if (owner.size() >= 2 && owner.getFirst().equals(CatalogReader.ZONES_LABEL)) {
        ids.add(owner.get(1));
      }
      if (owner.size() == 2 && change.type() == RrType.PTR) {
        add(zones, change.before());
        add(zones, change.after());
      }
    }
    // Under its former label, too: no zone may be listed twice.
    zones.forEach(zone -> entryOf.apply(zone).ifPresent(ids::add));
    if (!(CatalogReader.read(catalog, lookup, ids) instanceof Valid(var members))) {
      return Optional.empty();
    }
    zones.addAll(members.keySet());
    return Optional.of(new CatalogChanges(zones, members));
  }

  private static void add(Set<DomainName> zones, @Nullable RRsetData names) {
    if (names != null) {
      names.records().forEach(data -> zones.add(DomainName.ofWire(data, 0, data.length)));
    }
  }
}
