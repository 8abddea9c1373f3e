package io.swarmdns.authority.catalog;

import io.swarmdns.authority.catalog.CatalogContent.Member;
import io.swarmdns.authority.catalog.CatalogContent.Valid;
import io.swarmdns.authority.catalog.CatalogPlan.Step;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.CatalogStanding;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The part of a followed catalog that one synchronization compares with the cluster's settings:
/// either all members or only the changed ones.
///
/// @param members the members in scope, as the catalog lists them
/// @param sources the primary sources of the existing member zones in scope
/// @param previousStatus the catalog's status before this synchronization
record CatalogSyncScope(
    Map<ZoneId, Member> members,
    Map<ZoneId, PrimarySource> sources,
    CatalogStanding previousStatus) {

  /// Returns a scope that covers the whole catalog.
  static CatalogSyncScope all(Settings cluster, ZoneId catalog, Map<ZoneId, Member> members) {
    var sources =
        cluster.all(Kind.PRIMARY_SOURCE).stream()
            .filter(setting -> belongsTo(setting.getPrimarySource(), catalog))
            .collect(
                Collectors.toMap(
                    setting -> ZoneId.parse(setting.getKey().getName()),
                    Setting::getPrimarySource));
    long count = sources.values().stream().filter(source -> isMember(source, catalog)).count();
    return new CatalogSyncScope(
        members, sources, CatalogStanding.newBuilder().setMembers(Math.toIntExact(count)).build());
  }

  /// Returns a scope with only the members that have changed since the last successful
  /// synchronization, so that the cost does not depend on the size of the catalog. Returns empty if
  /// the whole catalog must be read.
  static Optional<CatalogSyncScope> changed(
      Settings cluster,
      ZoneVersion catalog,
      OwnerLookup lookup,
      List<RRsetChange> changes,
      CatalogStanding before) {
    var ids = new HashSet<String>();
    var zones = new HashSet<ZoneId>();
    for (var change : changes) {
      var owner = CatalogReader.labels(change.owner(), catalog.origin());
      if (owner.equals(CatalogReader.VERSION_OWNER)) {
        return Optional.empty();
      }
      if (owner.size() >= 2 && owner.getFirst().equals(CatalogReader.ZONES_LABEL)) {
        ids.add(owner.get(1));
      }
      if (owner.size() == 2 && change.type() == RrType.PTR) {
        Stream.concat(Stream.ofNullable(change.before()), Stream.ofNullable(change.after()))
            .flatMap(ptr -> ptr.records().stream())
            .forEach(data ->
                zones.add(catalog.id().withOrigin(DomainName.ofWire(data, 0, data.length))));
      }
    }
    // Also read each zone's former label, to detect a zone that is listed twice.
    for (var zone : zones) {
      source(cluster, catalog.id(), zone).ifPresent(it -> ids.add(it.getMember().getId()));
    }
    if (!(CatalogReader.read(catalog, lookup, ids) instanceof Valid(var members))) {
      return Optional.empty();
    }
    zones.addAll(members.keySet());
    var sources = new HashMap<ZoneId, PrimarySource>();
    for (var zone : zones) {
      source(cluster, catalog.id(), zone).ifPresent(it -> sources.put(zone, it));
    }
    return Optional.of(new CatalogSyncScope(members, sources, before));
  }

  private static Optional<PrimarySource> source(Settings cluster, ZoneId catalog, ZoneId zone) {
    return cluster.primarySource(zone).filter(source -> belongsTo(source, catalog));
  }

  private static boolean belongsTo(PrimarySource source, ZoneId catalog) {
    return source.getMember().getCatalog().equals(catalog.toString());
  }

  /// Whether the zone belongs to the catalog and is not being deleted permanently.
  private static boolean isMember(PrimarySource source, ZoneId catalog) {
    var entry = source.getMember();
    return belongsTo(source, catalog) && (!entry.getLeaving() || entry.getReturning());
  }

  /// Returns the status that the catalog has after the plan is applied.
  CatalogStanding.Builder statusAfter(ZoneId catalog, CatalogPlan plan) {
    int members = previousStatus.getMembers();
    for (Step step : plan.steps()) {
      members += isMember(step.after(), catalog) ? 1 : 0;
      members -= step.before().filter(source -> isMember(source, catalog)).isPresent() ? 1 : 0;
    }
    return CatalogStanding.newBuilder()
        .setMembers(members)
        .setRemovalsWaiting(plan.removalsWaiting())
        .addAllWarnings(plan.warnings(previousStatus.getWarningsList()))
        .setWarningCount(previousStatus.getWarningCount() + plan.warningCount());
  }
}
