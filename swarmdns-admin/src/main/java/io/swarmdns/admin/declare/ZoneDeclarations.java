package io.swarmdns.admin.declare;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.DeclaredZone;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.zone.name.ZoneId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Adds the declared settings of all zones to a draft.
final class ZoneDeclarations {
  final Draft draft;
  final ClusterExport cluster;
  final ZoneCalls calls;
  final Map<String, PlanSummary> files = new LinkedHashMap<>();
  private final Map<String, DeclaredZone> declared = new HashMap<>();

  /// Whether the members of a declared catalog are still unknown.
  final boolean awaitsMembers;

  ZoneDeclarations(Draft draft, ClusterExport cluster) {
    this.draft = draft;
    this.cluster = cluster;
    calls = new ZoneCalls(draft.context);
    draft.request.getZoneFilesList().forEach(file -> files.put(file.getOrigin(), file));
    awaitsMembers =
        draft.wanted().getZonesList().stream()
            .anyMatch(zone ->
                zone.getPrimaries().getCatalog()
                    && ZoneLocator.parseOrigin(zone.getName())
                        .flatMap(id -> draft.before.get(Kind.CATALOG_STANDING, id.toString()))
                        .isEmpty());
  }

  void add() {
    var zones = draft.wanted().getZonesList();
    zones.forEach(zone ->
        ZoneLocator.parseOrigin(zone.getName())
            .ifPresent(id -> declared.putIfAbsent(id.toString(), zone)));
    var seen = new HashSet<ZoneId>();
    draft.each(
        "zones",
        zones,
        zone -> {
          var id = Arguments.zone(zone.getName());
          if (!seen.add(id)) {
            throw Arguments.invalid("zone " + id + " is declared more than once");
          }
          new ZoneDeclaration(this, id, zone).add();
        });
    draft.each(
        "",
        files.keySet().stream().filter(id -> !declared.containsKey(id)).toList(),
        id ->
            new ZoneDeclaration(this, Arguments.zone(id), DeclaredZone.getDefaultInstance()).add());
    checkPrunedPolicies();
    if (draft.prunes("zones")) {
      cluster.zones().keySet().stream()
          .filter(id ->
              !files.containsKey(id)
                  && !declared.containsKey(id)
                  && (cluster.hasOwnRecords(id) || cluster.zone(id).hasPrimaries()))
          .forEach(id -> draft.reply.addKept("zone " + id));
    }
  }

  private void checkPrunedPolicies() {
    for (var setting : draft.before.all(Kind.SIGNED_ZONE)) {
      var id = setting.getKey().getName();
      var policy = setting.getSignedZone().getPolicy();
      if (draft.before.get(Kind.SIGNING_POLICY, policy).isPresent()
          && draft.now().get(Kind.SIGNING_POLICY, policy).isEmpty()
          && List.of("", policy).contains(wanted(id).getSigningPolicy())) {
        draft.error(
            "signing policy %s is not declared, but zone %s still uses it".formatted(policy, id));
      }
    }
  }

  private DeclaredZone wanted(String id) {
    return declared.getOrDefault(id, DeclaredZone.getDefaultInstance());
  }

  ZoneInfo info(ZoneId id) {
    return cluster.zones().getOrDefault(id.toString(), ZoneInfo.getDefaultInstance());
  }

  PlanSummary file(ZoneId id) {
    return files.getOrDefault(id.toString(), PlanSummary.getDefaultInstance());
  }

  boolean willExist(ZoneId id) {
    return Stream.of(cluster.zones(), files, declared)
        .anyMatch(zones -> zones.containsKey(id.toString()));
  }

  boolean willBePrivate(ZoneId id) {
    var zone = wanted(id.toString());
    return zone.hasPrivate()
        ? zone.getPrivate()
        : info(id).getPrivate()
            || file(id).getPrivate()
            || (file(id).getOverlay()
                && !id.isInDefaultView()
                && willBePrivate(ZoneId.of(id.origin())));
  }
}
