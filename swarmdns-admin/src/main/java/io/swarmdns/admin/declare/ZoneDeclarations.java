package io.swarmdns.admin.declare;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.settings.DefaultSigning;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.ZoneReservations;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.DeclaredZone;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.zone.name.ZoneId;
import java.util.HashSet;
import java.util.List;

/// Adds the declared settings of all zones to a draft.
final class ZoneDeclarations {
  final Draft draft;
  final ClusterExport cluster;
  final ZoneCalls calls;

  /// Whether the members of a declared catalog are still unknown.
  final boolean awaitsMembers;

  ZoneDeclarations(Draft draft, ClusterExport cluster) {
    this.draft = draft;
    this.cluster = cluster;
    calls = new ZoneCalls(draft.context);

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
        draft.files.keySet().stream().filter(id -> draft.wanted(id).getName().isEmpty()).toList(),
        id ->
            new ZoneDeclaration(this, Arguments.zone(id), DeclaredZone.getDefaultInstance()).add());
    checkPrunedPolicies();
    reportReservations();
    if (draft.pruning.covers("zones")) {
      cluster.zones().keySet().stream()
          .filter(id ->
              !draft.declaresZone(id)
                  && draft.scope.covers(ZoneId.parse(id))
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
          && !policy.equals(Settings.DEFAULT_POLICY)
          && List.of("", policy).contains(signingPolicy(draft.wanted(id)))) {
        draft.error(
            "signing policy %s is not declared, but zone %s still uses it".formatted(policy, id));
      }
    }
  }

  /// Returns the name of a zone's signing policy, or an empty string if the zone keeps its policy.
  String signingPolicy(DeclaredZone zone) {
    return zone.getSigningPolicy().isEmpty() && zone.getSigned() && draft.scope.isStated()
        ? Settings.DEFAULT_POLICY
        : zone.getSigningPolicy();
  }

  /// The reservation of an undeclared zone stays, because another directory may be applied right
  /// now.
  private void reportReservations() {
    for (var reservation : draft.before.all(Kind.RESERVED_ZONE)) {
      var id = ZoneId.parse(reservation.getKey().getName());
      if (draft.declaresZone(id.toString())) {
        var zone =
            Declarations.newBuilder()
                .addZones(DeclaredZone.newBuilder().setName(id.toString()))
                .build();
        draft
            .reply
            .addChangesBuilder()
            .setSubject("zone " + id)
            .setBefore(zone)
            .setAfter(zone)
            .setNote("the reservation of an unfinished run ends");
      } else if (draft.scope.covers(id)) {
        draft.pruning.keepForSafety(ZoneReservations.reason(id));
      }
    }
  }

  ZoneInfo info(ZoneId id) {
    return cluster.zones().getOrDefault(id.toString(), ZoneInfo.getDefaultInstance());
  }

  PlanSummary file(ZoneId id) {
    return draft.files.getOrDefault(id.toString(), PlanSummary.getDefaultInstance());
  }

  boolean willExist(ZoneId id) {
    return cluster.zones().containsKey(id.toString()) || draft.declaresZone(id.toString());
  }

  /// Whether this run enables the default signing that covers a new public zone. The plan of the
  /// zone's file knows only the stored defaults.
  boolean getsDeclaredDefaultSigning(ZoneId id) {
    return !draft.before.zoneDefaults().getSign()
        && new DefaultSigning(draft.now(), id).policyOfDefaults().isPresent()
        && file(id).getZoneIsNew()
        && !file(id).getIsSigned()
        && !draft.wanted(id.toString()).hasSigned();
  }

  boolean willBePrivate(ZoneId id) {
    var zone = draft.wanted(id.toString());
    return zone.hasPrivate()
        ? zone.getPrivate()
        : info(id).getPrivate()
            || file(id).getPrivate()
            || (file(id).getOverlay()
                && !id.isInDefaultView()
                && willBePrivate(ZoneId.of(id.origin())));
  }
}
