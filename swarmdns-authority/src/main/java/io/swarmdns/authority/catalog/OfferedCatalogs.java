package io.swarmdns.authority.catalog;

import io.swarmdns.authority.catalog.CatalogContent.Sound;
import io.swarmdns.authority.submit.GroupParts;
import io.swarmdns.authority.edit.Scope;
import io.swarmdns.authority.placement.GroupPlacement;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// Keeps the catalogs up to date that this swarm offers, those whose zones this node leads. Who
/// begins to lead one compares all of it; from then on only zones are looked at that come or go.
/// [#look] blocks, and belongs to one thread at a time.
final class OfferedCatalogs {
  private final Surroundings node;
  private final OfferedEdits edits;

  /// Zones that came or went.
  private final Set<DomainName> heard = ConcurrentHashMap.newKeySet();

  /// Catalogs that were right when the last of `heard` was taken out.
  private final Set<DomainName> right = new HashSet<>();

  OfferedCatalogs(Surroundings node) {
    this.node = node;
    edits = new OfferedEdits(node);
  }

  /// A zone may have come or gone. Thread-safe.
  void hear(DomainName zone) {
    if (!node.swarm().all(Kind.OFFERED_CATALOG).isEmpty()) {
      heard.add(zone);
    }
  }

  /// @param all whether what the catalogs should list may have changed
  void look(boolean all) throws InterruptedException {
    if (all) {
      right.clear();
    }
    var changed = Set.copyOf(heard);
    heard.removeAll(changed);
    for (var setting : node.swarm().all(Kind.OFFERED_CATALOG)) {
      var catalog = DomainName.parse(setting.getKey().getName());
      var group = node.led(group(catalog));
      boolean wasRight = right.remove(catalog); // until it is so again, whatever gets in between
      if (group.isPresent()
          && (wasRight && changed.isEmpty()
              || keep(catalog, group.get(), wanted(setting), wasRight ? changed : Set.of()))) {
        right.add(catalog);
      }
    }
  }

  private int group(DomainName catalog) {
    return node.places()
        .groupOf(catalog)
        .orElseGet(() -> GroupPlacement.groupFor(node.swarm(), catalog.toString()));
  }

  /// Whether a catalog should list a zone.
  private Predicate<DomainName> wanted(Setting setting) {
    var zones = setting.getOfferedCatalog().getZonesList().stream().map(DomainName::parse).toList();
    var scope = new Scope(zones.isEmpty(), zones);
    var swarm = node.swarm();
    var places = node.places();
    return zone ->
        scope.allows(zone)
            && places.groupOf(zone).isPresent()
            && swarm.placedZone(zone).getMaker().isEmpty()
            && swarm.get(Kind.OFFERED_CATALOG, zone.toString()).isEmpty()
            && swarm.get(Kind.FOLLOWED_CATALOG, zone.toString()).isEmpty();
  }

  /// Makes a catalog right.
  ///
  /// @param changed the zones that may differ; none: all of them
  /// @return whether it is right
  private boolean keep(
      DomainName catalog, GroupParts group, Predicate<DomainName> isWanted, Set<DomainName> changed)
      throws InterruptedException {
    List<Operation> steps;
    try (var held = group.store().lease(catalog).orElse(null)) {
      if (held == null) {
        edits.begin(group, catalog);
        return false;
      }
      var entries = new OfferedEntries(isWanted);
      if (!changed.isEmpty()) {
        steps = entries.steps(changed, zone -> isListed(group, held.get(), zone));
      } else if (CatalogReader.read(held.get()) instanceof Sound(var listed)) {
        steps = entries.steps(listed, node.places().names());
      } else {
        edits.beginAnew(group, held.get());
        return false;
      }
    }
    return edits.make(group, catalog, steps);
  }

  private static boolean isListed(GroupParts group, ZoneVersion catalog, DomainName zone) {
    long entry =
        new OwnerLookup(group.store().hasher())
            .find(catalog, OfferedContent.owner(catalog.origin(), zone));
    return entry != 0 && OwnerNode.rrsetCount(entry) > 0;
  }
}
