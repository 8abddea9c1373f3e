package io.swarmdns.admin.backup;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SourcePlans;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.proto.ApplySteeringRequest;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SteeringDefinitions;
import io.swarmdns.proto.SteeringSetting;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;

/// Finds the pools and steering policies that must be created again to restore a zone.
///
/// @param saved the settings in the backup
/// @param now the current settings
record DeletedSteering(Settings saved, Settings now) {
  /// @param as the ID of the restored zone, which gets its own copies of the zone's definitions
  ApplySteeringRequest neededBy(ZoneVersion zone, ZoneId as) {
    var missing = missing(zone, as);
    var open = definitions(missing, as, value -> !value.getRestricted());
    var request =
        ApplySteeringRequest.newBuilder()
            .addAllPools(open.getPoolsList())
            .addAllPolicies(open.getPoliciesList());
    var restricted = definitions(missing, as, SteeringSetting::getRestricted);
    return (restricted.getSerializedSize() == 0 ? request : request.setRestricted(restricted))
        .build();
  }

  /// Like [#neededBy], for clients that cannot create restricted definitions.
  SteeringDefinitions withoutRestrictions(ZoneVersion zone, ZoneId as) {
    return definitions(missing(zone, as), as, value -> !needsRestriction(value));
  }

  private Set<Setting> missing(ZoneVersion zone, ZoneId as) {
    var then = new SteeringSettings(saved);
    var missing = new LinkedHashSet<Setting>();
    for (var source : SourceRecord.in(zone)) {
      SourcePlans.kind(source)
          .flatMap(kind -> then.resolve(kind, zone.steeringScopes(), source.name()))
          .ifPresent(setting -> addIfMissing(setting, as, missing));
    }
    return missing;
  }

  private static SteeringDefinitions definitions(
      Set<Setting> settings, ZoneId as, Predicate<SteeringSetting> wanted) {
    var definitions = SteeringDefinitions.newBuilder();
    for (var setting : settings.stream().filter(it -> wanted.test(it.getSteering())).toList()) {
      var value = setting.getSteering();
      if (value.hasPolicy()) {
        definitions.addPolicies(value.getPolicy().toBuilder().setZone(owner(setting, as)));
      } else {
        definitions.addPools(value.getPool().toBuilder().setZone(owner(setting, as)));
      }
    }
    return definitions.build();
  }

  private void addIfMissing(Setting setting, ZoneId as, Set<Setting> missing) {
    var kind = setting.getKey().getKind();
    var key =
        SteeringSettings.key(kind, owner(setting, as), SteeringSettings.name(setting.getKey()));
    var current = now.get(kind, key.getName());
    if (current.filter(SteeringSettings::isLive).isPresent()) {
      return;
    }
    // The disabled settings of a deleted zone return with that zone, but may name deleted pools.
    if (current.isEmpty() || !key.equals(setting.getKey())) {
      missing.add(setting);
    }
    var policy = setting.getSteering().getPolicy();
    for (var name : SteeringSettings.poolNames(policy)) {
      new SteeringSettings(saved)
          .resolve(Kind.POOL, policy.getZone(), name)
          .ifPresent(pool -> addIfMissing(pool, as, missing));
    }
  }

  private static String owner(Setting setting, ZoneId as) {
    return SteeringSettings.zone(setting.getKey()).isEmpty() ? "" : as.toString();
  }

  /// A pool that an administrator creates may check private addresses. A host name that a
  /// zone-scoped credential chose could resolve to one, so such a pool is not created again.
  private static boolean needsRestriction(SteeringSetting value) {
    return value.getRestricted()
        && value.getPool().hasCheck()
        && value.getPool().getTargetsList().stream()
            .anyMatch(it ->
                !it.getCheckAddress().isEmpty() || new Target(it.getAddress()).address().isEmpty());
  }
}
