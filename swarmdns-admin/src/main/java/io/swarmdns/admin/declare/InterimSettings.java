package io.swarmdns.admin.declare;

import io.swarmdns.admin.declare.Draft.Phase;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.acl.ZoneSelection;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Divides a draft's changes of settings into those before and after the changes of zones. In
/// between, permissions are withheld if they could let a request reach the wrong zone.
final class InterimSettings {
  private final Draft draft;

  /// The zones that take requests away from more public zones, once they are created or published.
  final Set<String> shadowing;

  private final Map<DomainName, List<ZoneId>> shadowsBelow = new HashMap<>();

  final List<SettingsChange> first;
  final List<SettingsChange> last;

  InterimSettings(Draft draft) {
    this.draft = draft;
    shadowing =
        draft.newZones.entrySet().stream()
            .filter(zone -> zone.getValue() || !zone.getKey().isInDefaultView())
            .map(zone -> zone.getKey().toString())
            .collect(Collectors.toCollection(HashSet::new));
    draft.calls.stream()
        .filter(call -> call.phase() == Phase.PUBLISH)
        .forEach(call -> shadowing.add(call.subject()));
    var before = new ArrayList<SettingDifference>();
    var after = new ArrayList<SettingDifference>();
    for (var id : shadowing) {
      var zone = ZoneId.parse(id);
      zone.origin()
          .upwards()
          .forEach(name -> shadowsBelow.computeIfAbsent(name, _ -> new ArrayList<>()).add(zone));
    }
    var changes = differences();
    requireSafeMetadata(changes.stream().anyMatch(this::exposesGrants));
    var fallbacks = fallbackGrants(changes);
    fallbacks.forEach(grant -> changes.add(difference(grant)));
    for (var change : changes) {
      var interim = fallbacks.contains(change.after()) ? SettingDifference.ABSENT : interim(change);
      if (!interim.equals(change.before())) {
        before.add(new SettingDifference(change.key(), change.before(), interim));
      }
      if (!interim.equals(change.after())) {
        after.add(new SettingDifference(change.key(), interim, change.after()));
      }
    }
    first = SettingsBatches.of(draft.context, before);
    last = SettingsBatches.of(draft.context, after);
  }

  /// Includes the unchanged grants if other clients can now use them.
  private Set<SettingDifference> differences() {
    var all = new LinkedHashSet<>(draft.differences());
    boolean hasViews = !draft.before.views().isEmpty();
    if (all.stream()
        .anyMatch(each ->
            (each.kind() == Kind.VIEW && hasViews)
                || each.before().getGrant().getException()
                || exposesGrants(each))) {
      draft.before.all(Kind.GRANT).stream()
          .filter(grant -> draft.isDeclared(grant.getKey()))
          .forEach(grant -> all.add(new SettingDifference(grant.getKey(), grant, grant)));
    }
    if (all.stream().anyMatch(this::exposesGrants)) {
      requireDeclared(
          draft.now().all(Kind.GRANT).stream()
              .filter(grant -> fallsThrough(grant.getGrant(), this::isMorePublic))
              .toList(),
          "requests for a new internal zone reach a public zone while the views, grants or keys change",
          "create the zones in a separate run");
    }
    all.addAll(grantsOfEarlyZones());
    return all;
  }

  /// Returns the unchanged grants for a zone that may be created or published before the internal
  /// zone that shadows it.
  private List<SettingDifference> grantsOfEarlyZones() {
    var early =
        Stream.concat(draft.newZones.keySet().stream(), shadowing.stream().map(ZoneId::parse))
            .filter(this::isShadowed)
            .toList();
    if (early.isEmpty()) {
      return List.of();
    }
    var grants =
        draft.now().all(Kind.GRANT).stream()
            .filter(grant -> fallsThrough(grant.getGrant(), (_, _) -> true))
            .filter(grant -> coversAny(grant.getGrant(), early))
            .toList();
    requireDeclared(
        grants,
        "requests for an internal zone reach a new public zone",
        "change the two zones in separate runs");
    return grants.stream().map(this::difference).toList();
  }

  private boolean coversAny(Grant grant, List<ZoneId> zones) {
    var selection = ZoneSelection.parse(grant.getZonesList(), grant.getIncludePrivate());
    return zones.stream()
        .anyMatch(zone ->
            isNewPrivate(zone) ? selection.coversPrivate(zone) : selection.coversPublic(zone));
  }

  private SettingDifference difference(Setting setting) {
    return SettingDifference.of(setting.getKey(), draft.before, draft.now());
  }

  private boolean isShadowed(ZoneId zone) {
    return shadowsBelow.getOrDefault(zone.origin(), List.of()).stream()
        .anyMatch(shadow ->
            shadow.view().equals(zone.view())
                ? isNewPrivate(shadow) && !isNewPrivate(zone)
                : isMorePublic(zone, shadow));
  }

  private boolean isNewPrivate(ZoneId zone) {
    return draft.newZones.getOrDefault(zone, false);
  }

  /// Returns the transfer grants to withhold while existing zones are hidden. An unchanged grant
  /// counts only if a client can lose sight of a zone.
  private Set<Setting> fallbackGrants(Set<SettingDifference> changes) {
    if (shadowing.isEmpty()) {
      return Set.of();
    }
    var changed = changes.stream().map(SettingDifference::after).filter(Setting::hasGrant).toList();
    var withheld =
        changed.stream().filter(grant -> fallsThrough(grant.getGrant(), (_, _) -> true)).toList();
    var candidates =
        changes.stream().anyMatch(this::canHideZone) ? draft.now().all(Kind.GRANT) : changed;
    var grants = new TransferFallbacks(draft, shadowing).find(withheld, candidates);
    requireDeclared(
        grants,
        "transfer requests for a private zone reach another view's zone during this run",
        "create and publish zones in a separate run");
    return grants;
  }

  private boolean canHideZone(SettingDifference change) {
    return change.kind() == Kind.PRIVATE_ZONE
        || exposesGrants(change)
        || (change.isCreation() && change.after().getGrant().getException())
        || (change.before().hasGrant() && !interim(change).hasGrant());
  }

  /// Clients gain no public zone through an additional reference, or through a view that is added
  /// at the end.
  private boolean exposesGrants(SettingDifference change) {
    if (change.kind() == Kind.TSIG_KEY) {
      return change.replacesSecret(); // The new secret may have other holders.
    }
    if (change.kind() != Kind.VIEW) {
      return change.isRemoval() && change.before().getGrant().getException();
    }
    var before = change.before().getView();
    var after = change.after().getView();
    if (change.isCreation()) {
      return draft.before.views().stream()
          .anyMatch(view -> view.getPosition() >= after.getPosition());
    }
    return !after.getReferencesList().containsAll(before.getReferencesList())
        || !before.toBuilder()
            .clearReferences()
            .addAllReferences(after.getReferencesList())
            .build()
            .equals(after);
  }

  /// An undeclared grant cannot be withheld, because a repeated run could not restore it.
  private void requireDeclared(Collection<Setting> grants, String risk, String alternative) {
    for (var grant : grants) {
      if (!draft.isDeclared(grant.getKey())) {
        throw Arguments.failedPrecondition(
            "grant %s could let %s; declare that grant too, or %s"
                .formatted(grant.getKey().getName(), risk, alternative));
      }
    }
  }

  /// The old update permissions in metadata cannot be withheld, because they are also restrictions.
  ///
  /// @param gainsClients whether other clients can now use those permissions
  private void requireSafeMetadata(boolean gainsClients) {
    for (var old : draft.before.all(Kind.ZONE_METADATA)) {
      if (!awaitsInternalZone(old.getKey())) {
        continue;
      }
      var interim = new MetadataEntries(InterimMetadata.of(difference(old)).getZoneMetadata());
      boolean lacksKey =
          interim.keys(MetadataEntries.UPDATE_KEYS).stream()
              .anyMatch(key ->
                  draft.before.get(Kind.TSIG_KEY, key).isEmpty()
                      || draft.now().get(Kind.TSIG_KEY, key).isEmpty());
      if (lacksKey || (gainsClients && interim.allowsUpdates())) {
        throw Arguments.failedPrecondition(
            "the metadata of %s could let updates for a new internal zone reach that zone while the views, grants or keys change; create the zones in a separate run"
                .formatted(old.getKey().getName()));
      }
    }
  }

  private boolean awaitsInternalZone(SettingKey metadata) {
    var zone = ZoneId.parse(metadata.getName());
    return shadowsBelow.getOrDefault(zone.origin(), List.of()).stream()
        .anyMatch(shadow -> draft.newZones.containsKey(shadow) && isMorePublic(zone, shadow));
  }

  /// Whether the clients of a new zone see the granted zone too, and that zone has a wider
  /// audience.
  private boolean isMorePublic(ZoneId granted, ZoneId created) {
    if (granted.view().equals(created.view())) {
      return isNewPrivate(created) && !draft.now().isPrivate(granted);
    }
    var view = ViewSettings.views(draft.now()).named(created.view());
    return granted.isInDefaultView() && view != null && view.serves(granted);
  }

  /// Returns the state of a setting while the zones are being changed.
  private Setting interim(SettingDifference change) {
    if (change.kind() == Kind.SIGNING_POLICY && change.isRemoval()) {
      return change.before();
    }
    if (change.kind() == Kind.ZONE_METADATA && awaitsInternalZone(change.key())) {
      return InterimMetadata.of(change);
    }
    return fallsThrough(change.after().getGrant(), (_, _) -> true)
        ? SettingDifference.ABSENT
        : change.after();
  }

  /// Whether an UPDATE or a transfer request for a zone that does not exist yet could reach a more
  /// public zone.
  ///
  /// @param applies selects pairs of a granted zone and a new zone
  private boolean fallsThrough(Grant grant, BiPredicate<ZoneId, ZoneId> applies) {
    boolean updates = grant.getVerbsList().contains(Grant.Verb.UPDATE);
    boolean transfers = grant.getVerbsList().contains(Grant.Verb.TRANSFER);
    return !grant.getException()
        && (updates || transfers)
        && ZoneSelection.parse(grant.getZonesList(), grant.getIncludePrivate()).zones().stream()
            .anyMatch(granted ->
                shadowsBelow.getOrDefault(granted.origin(), List.of()).stream()
                    .filter(zone -> applies.test(granted, zone))
                    .anyMatch(zone ->
                        updates
                            ? !zone.equals(granted)
                            : granted.isInDefaultView() && !zone.isInDefaultView()));
  }
}
