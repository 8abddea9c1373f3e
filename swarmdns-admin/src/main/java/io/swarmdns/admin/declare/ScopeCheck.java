package io.swarmdns.admin.declare;

import io.swarmdns.admin.steer.SteeringUsesHandler;
import io.swarmdns.authority.settings.SettingReferences;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Keeps the draft of a directory that manages only some zones from affecting other zones.
///
/// @param zones the IDs of all existing zones
record ScopeCheck(Draft draft, Set<String> zones, SteeringUsesHandler uses) {
  private static final String WHOLE_CLUSTER = "other zones";

  void run() {
    if (!draft.scope.isLimited()) {
      return;
    }
    ClusterExport.exported(draft.now())
        .filter(setting -> draft.isDeclared(setting.getKey()))
        .forEach(this::checkDeclaration);
    for (var change : draft.differences()) {
      if (changesSharedSetting(change)) {
        var user = change.isCreation() ? Optional.<String>empty() : outsideUser(change.before());
        user.or(() -> outsideUser(change.after()))
            .ifPresent(name ->
                draft.error(
                    change.key(),
                    "the change of %s would affect %s, which 'manages' does not cover; leave it as it is, or declare an object that serves only your zones"
                        .formatted(SettingDifference.subject(change.key()), name)));
      }
    }
  }

  private void checkDeclaration(Setting setting) {
    var key = setting.getKey();
    var zone = ClusterExport.owningZone(key);
    if (setting.hasGrant() && !draft.scope.covers(setting)) {
      draft.error(key, "the grant must list only zones that 'manages' covers");
    } else if (!zone.isEmpty() && !draft.scope.covers(ZoneId.parse(zone))) {
      draft.error(
          key, SettingDifference.subject(key) + " is outside the zones that 'manages' lists");
    }
  }

  private boolean changesSharedSetting(SettingDifference change) {
    boolean isShared =
        ClusterExport.owningZone(change.key()).isEmpty() || change.after().hasOfferedCatalog();
    if (!isShared || change.isRemoval()) {
      return false;
    }
    if (change.isCreation()) {
      // Two kinds have defaults, which other zones already use, and a catalog reveals the names of
      // its members.
      return change.kind() == Kind.OFFERED_CATALOG
          || change.kind() == Kind.SWARM
          || change.kind() == Kind.SIGNING_POLICY;
    }
    return change.replacesSecret()
        || !ClusterExport.of(change.before()).equals(ClusterExport.of(change.after()))
        || isMovedView(change);
  }

  private boolean isMovedView(SettingDifference change) {
    var before = AccessDeclarations.names(draft.before.views());
    var after =
        AccessDeclarations.names(draft.now().views()).stream().filter(before::contains).toList();
    return change.kind() == Kind.VIEW
        && before.indexOf(change.key().getName()) != after.indexOf(change.key().getName());
  }

  /// Names something outside the scope that depends on a setting. A kind without known users
  /// concerns the zones that it lists, or else all zones.
  private Optional<String> outsideUser(Setting setting) {
    var key = setting.getKey();
    if (draft.scope.covers(setting)) {
      return Optional.empty();
    }
    return switch (key.getKind()) {
      case TSIG_KEY -> outsideReferrer(key);
      case VIEW ->
          outsideZone(
                  Stream.concat(
                      zones.stream().filter(zone -> ZoneId.viewOf(zone).equals(key.getName())),
                      setting.getView().getReferencesList().stream()))
              .or(() -> outsideReferrer(key));
      case SIGNING_POLICY ->
          outsideZone(zonesSignedWith(key.getName())).or(() -> outsideReferrer(key));
      case POOL, STEERING_POLICY -> outsideSteeringUser(key);
      default -> Optional.of(WHOLE_CLUSTER);
    };
  }

  private Optional<String> outsideZone(Stream<String> ids) {
    return ids.map(ZoneId::parse)
        .filter(zone -> !draft.scope.covers(zone))
        .findFirst()
        .map(zone -> "zone " + zone);
  }

  private Optional<String> outsideReferrer(SettingKey key) {
    for (var user : draft.before.all()) {
      if (SettingReferences.of(user).anyMatch(key::equals) && outsideUser(user).isPresent()) {
        return Optional.of(SettingDifference.storedSubject(user.getKey()));
      }
    }
    return Optional.empty();
  }

  private Stream<String> zonesSignedWith(String policy) {
    var names = policy.equals(Settings.DEFAULT_POLICY) ? List.of(policy, "") : List.of(policy);
    return draft.before.all(Kind.SIGNED_ZONE).stream()
        .filter(zone -> names.contains(zone.getSignedZone().getPolicy()))
        .map(zone -> zone.getKey().getName());
  }

  private Optional<String> outsideSteeringUser(SettingKey key) {
    var found = uses.find(key);
    var policies =
        new SteeringSettings(draft.before)
            .all(Kind.STEERING_POLICY).stream()
                .filter(policy ->
                    found.getPoliciesList().contains(SteeringSettings.describe(policy.getKey())));
    return outsideZone(found.getZonesList().stream())
        .or(() -> policies.flatMap(policy -> outsideUser(policy).stream()).findFirst());
  }
}
