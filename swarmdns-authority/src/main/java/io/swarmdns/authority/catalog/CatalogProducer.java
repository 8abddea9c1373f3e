package io.swarmdns.authority.catalog;

import io.swarmdns.authority.acl.ZoneSelection;
import io.swarmdns.authority.catalog.CatalogContent.Valid;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.placement.GroupPlacement;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.system.ProblemMarkers;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The catalog producer (RFC 9432). Updates each catalog zone that the cluster offers, provided
/// that this node leads the catalog zone's placement group. A new leader compares the whole catalog
/// with the cluster's zones once, and then checks only zones that are created or deleted. A member
/// that is missing but was not deleted stays listed; see [ZoneDeletions]. [#sync] blocks and is not
/// thread-safe.
final class CatalogProducer {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogProducer.class);
  private static final int NAMES_SHOWN = 10;

  private final JobContext context;
  private final CatalogSubmitter submitter;
  private final ZoneDeletions deletions;

  /// Zones whose membership may have changed since the last synchronization.
  private final Set<ZoneId> changedZones = ConcurrentHashMap.newKeySet();

  /// The catalogs that are up to date except for the zones in `changedZones`, each with its missing
  /// members.
  private final Map<ZoneId, Set<ZoneId>> upToDate = new HashMap<>();

  CatalogProducer(JobContext context) {
    this.context = context;
    submitter = new CatalogSubmitter(context);
    deletions = new ZoneDeletions(context);
  }

  /// Records that a zone may have been created, or may name another catalog. Thread-safe.
  void onZoneChanged(ZoneId zone) {
    if (hasCatalogs()) {
      changedZones.add(zone);
    }
  }

  /// Records that an existing zone has been deleted, or has left placement group 0. Thread-safe.
  void onZoneRemoved(ZoneId zone) {
    if (hasCatalogs()) {
      deletions.onRemoved(zone);
      changedZones.add(zone);
    }
  }

  private boolean hasCatalogs() {
    return !context.cluster().all(Kind.OFFERED_CATALOG).isEmpty();
  }

  /// @param all whether to check all members of every catalog, because an operator may have changed
  ///   which zones a catalog lists
  void sync(boolean all) throws InterruptedException {
    if (all) {
      upToDate.clear();
    }
    var changed = Set.copyOf(changedZones);
    changedZones.removeAll(changed);
    for (var catalog : context.zonesWith(Kind.OFFERED_CATALOG)) {
      var group = context.ledGroup(group(catalog));
      // The catalog is added back only if this run succeeds.
      var before = upToDate.remove(catalog);
      var missing = before == null ? new HashSet<ZoneId>() : before;
      if (group.isPresent()
          && (before != null && changed.isEmpty()
              || reconcile(catalog, group.get(), before == null ? Set.of() : changed, missing))) {
        upToDate.put(catalog, missing);
      }
    }
    if (!changed.isEmpty()) {
      deletions.expire();
    }
  }

  private int group(ZoneId catalog) {
    return context
        .locator()
        .groupOf(catalog)
        .orElseGet(() -> GroupPlacement.groupFor(context.cluster(), catalog.toString()));
  }

  /// Returns a predicate that accepts the zones that the catalog is configured to list.
  private Predicate<ZoneId> selection(Settings cluster, ZoneId catalog, Setting offered) {
    var options = offered.getOfferedCatalog();
    var zones =
        options.getZonesCount() == 0
            ? List.of(catalog.withOrigin(DomainName.ROOT).toString())
            : options.getZonesList();
    var scope = ZoneSelection.parse(zones, options.getIncludePrivate());
    Predicate<ZoneId> byName =
        zone ->
            scope.coversPublic(zone)
                && cluster.get(Kind.OFFERED_CATALOG, zone).isEmpty()
                && cluster.get(Kind.FOLLOWED_CATALOG, zone).isEmpty();
    Predicate<ZoneId> byMetadata =
        zone ->
            MetadataEntries.of(cluster, zone.toString())
                .values(MetadataEntries.CATALOG)
                .contains(offered.getKey().getName());
    var isChosen = options.getByMetadata() ? byMetadata : byName.or(byMetadata);
    // Metadata cannot add a private zone, because the catalog's consumers are not that zone's
    // choice.
    return zone ->
        canList(catalog, zone)
            && isChosen.test(zone)
            && (options.getIncludePrivate()
                || scope.coversPrivate(zone)
                || !context.isPrivate(zone));
  }

  /// A member's PTR record has no view, so a catalog can list only the zones of its own view.
  private static boolean canList(ZoneId catalog, ZoneId zone) {
    return zone.view().equals(catalog.view());
  }

  private boolean exists(ZoneId zone) {
    return context.locator().groupOf(zone).isPresent()
        && context.cluster().placedZone(zone).getMaker().isEmpty();
  }

  /// Adds the new zones to a catalog and removes the deleted ones.
  ///
  /// @param changed the zones to check; empty to check all zones
  /// @param missing the members that are absent but not deleted; updated by this method
  /// @return whether the catalog is now up to date
  private boolean reconcile(
      ZoneId catalog, GroupContext group, Set<ZoneId> changed, Set<ZoneId> missing)
      throws InterruptedException {
    // The leader of another placement group can have an outdated list of zones.
    context.rootGroup().catchUp();
    var cluster = context.cluster();
    var offered = cluster.get(Kind.OFFERED_CATALOG, catalog.toString());
    if (offered.isEmpty()) {
      return false;
    }
    var isSelected = selection(cluster, catalog, offered.get());
    var entries = new CatalogMemberDiff(isSelected.and(it -> missing.contains(it) || exists(it)));
    List<Operation> steps;
    try (var held = group.store().lease(catalog).orElse(null)) {
      if (held == null) {
        return submitter.create(
            group, catalog, entries.operationsForNew(context.locator().names()));
      }
      if (!changed.isEmpty()) {
        Predicate<ZoneId> isListed = zone -> isListed(group, held.get(), zone);
        changed.forEach(missing::remove);
        findMissing(group, catalog, changed.stream().filter(isListed.and(isSelected)), missing);
        steps = entries.operations(changed, isListed);
      } else if (CatalogReader.read(held.get()) instanceof Valid(var listed)) {
        findMissing(group, catalog, listed.keySet().stream().filter(isSelected), missing);
        steps = entries.operations(listed, context.locator().names());
      } else if (offered.get().getOfferedCatalog().getByMetadata()) {
        // An API client has created the zone, and expects its own SOA and NS records to remain.
        steps = entries.operationsForNew(context.locator().names());
      } else {
        return submitter.reset(
            group, held.get(), entries.operationsForNew(context.locator().names()));
      }
    }
    return submitter.apply(group, catalog, steps);
  }

  private void findMissing(
      GroupContext group, ZoneId catalog, Stream<ZoneId> members, Set<ZoneId> missing) {
    long listedMillis =
        group.state().lastChange(catalog).map(HistoryRecord::getTimeMillis).orElse(0L);
    var found =
        members.filter(zone -> !exists(zone) && !deletions.isDeleted(zone, listedMillis)).toList();
    missing.addAll(found);
    if (!found.isEmpty()) {
      LOG.warn(
          ProblemMarkers.RECURRING,
          "catalog {} still lists {} zones that are not loaded but were not deleted, so that"
              + " secondary servers keep their copies: {}; correct their zone files or restore"
              + " them, or drop a zone without a file with swarmctl zone create and zone delete",
          catalog,
          found.size(),
          found.stream().sorted().limit(NAMES_SHOWN).toList());
    }
  }

  private static boolean isListed(GroupContext group, ZoneVersion catalog, ZoneId zone) {
    if (!canList(catalog.id(), zone)) {
      return false;
    }
    long entry =
        new OwnerLookup(group.store().hasher())
            .find(catalog, CatalogRecords.owner(catalog.origin(), zone.origin()));
    return entry != 0 && OwnerNode.rrsetCount(entry) > 0;
  }
}
