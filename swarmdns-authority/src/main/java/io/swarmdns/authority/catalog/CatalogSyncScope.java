package io.swarmdns.authority.catalog;

import io.swarmdns.authority.catalog.CatalogContent.Member;
import io.swarmdns.authority.catalog.CatalogPlan.Step;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.CatalogStanding;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// What of a catalog is compared with the swarm: all of it, or what has changed.
///
/// @param members that the catalog lists
/// @param sources what it has brought
/// @param previousStatus how it stands but for these
record CatalogSyncScope(
    Map<DomainName, Member> members,
    Map<DomainName, PrimarySource> sources,
    CatalogStanding previousStatus) {

  /// All of it.
  static CatalogSyncScope all(
      Settings cluster, DomainName catalog, Map<DomainName, Member> members) {
    var sources =
        cluster.all(Kind.PRIMARY_SOURCE).stream()
            .filter(setting -> belongsTo(setting.getPrimarySource(), catalog))
            .collect(
                Collectors.toMap(
                    setting -> DomainName.parse(setting.getKey().getName()),
                    Setting::getPrimarySource));
    long count = sources.values().stream().filter(source -> isMember(source, catalog)).count();
    return new CatalogSyncScope(
        members, sources, CatalogStanding.newBuilder().setMembers(Math.toIntExact(count)).build());
  }

  /// What has changed since all was done; empty when all has to be looked at.
  static Optional<CatalogSyncScope> changed(
      Settings cluster,
      ZoneVersion zone,
      OwnerLookup lookup,
      List<RRsetChange> changes,
      CatalogStanding before) {
    return CatalogChanges.of(
            zone,
            lookup,
            changes,
            name -> sources(cluster, zone.origin(), name).map(source -> source.getMember().getId()))
        .map(changed -> {
          var sources = new HashMap<DomainName, PrimarySource>();
          for (var name : changed.zones()) {
            sources(cluster, zone.origin(), name).ifPresent(source -> sources.put(name, source));
          }
          return new CatalogSyncScope(changed.members(), sources, before);
        });
  }

  private static Optional<PrimarySource> sources(
      Settings cluster, DomainName catalog, DomainName zone) {
    return cluster.primarySource(zone).filter(source -> belongsTo(source, catalog));
  }

  private static boolean belongsTo(PrimarySource source, DomainName catalog) {
    return source.getMember().getCatalog().equals(catalog.toString());
  }

  /// Whether the catalog has brought the zone, and it stays.
  private static boolean isMember(PrimarySource source, DomainName catalog) {
    var entry = source.getMember();
    return belongsTo(source, catalog) && (!entry.getLeaving() || entry.getReturning());
  }

  /// How the catalog stands after a plan.
  CatalogStanding.Builder statusAfter(DomainName catalog, CatalogPlan plan) {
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
