package io.swarmdns.admin.zone.edit;

import io.swarmdns.admin.protection.DeclaredProtection;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.GrantValidator;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.admin.view.ViewValidator;
import io.swarmdns.authority.notify.NotifySet;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.GrantNumbers;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.authority.settings.SteeringSpecs;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.PlannedGuards;
import io.swarmdns.proto.PoolSpec;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SteeringPolicySpec;
import io.swarmdns.proto.SteeringSetting;
import io.swarmdns.proto.SteeringSetting.Lifetime;
import io.swarmdns.proto.TargetSpec;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ZoneDefaults;
import io.swarmdns.zone.name.ZoneId;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Turns the `planned` fields of imports into the settings that will exist when the imports are
/// committed; see [AssumedSettings]. Access control ignores these settings. Not thread-safe.
public final class ImportAssumptions {

  /// The kinds that a client may plan as complete settings.
  public static final Set<Kind> KINDS =
      Set.of(Kind.POOL, Kind.STEERING_POLICY, Kind.VIEW, Kind.GRANT, Kind.SECONDARY, Kind.SWARM);

  /// Stands in for a pool of which only the name is known.
  private static final PoolSpec ANY_POOL =
      PoolSpec.newBuilder()
          .setName("planned")
          .addTargets(TargetSpec.newBuilder().setAddress("192.0.2.1"))
          .build();

  private final Settings stored;
  private final Actor actor;
  private final Map<SettingKey, Setting> added = new LinkedHashMap<>();
  private final Set<SettingKey> removed = new HashSet<>();

  public ImportAssumptions(Settings stored, Actor actor) {
    this.stored = stored;
    this.actor = actor;
  }

  public Settings settings() {
    return added.isEmpty() && removed.isEmpty()
        ? stored
        : stored.with(
            SettingsChange.newBuilder().addAllSet(added.values()).addAllRemove(removed).build());
  }

  public ImportAssumptions addAll(List<Setting> planned) {
    try {
      planned.forEach(this::add);
      if (planned.stream().anyMatch(Setting::hasSecondary)) {
        var _ = NotifySet.of(settings());
      }
    } catch (IllegalArgumentException e) {
      throw Arguments.invalid("the planned settings are invalid: " + e.getMessage());
    }
    return this;
  }

  private void add(Setting setting) {
    if (setting.hasSteering()) {
      addSteering(setting.getSteering());
      return;
    }
    actor.requireAllZones();
    switch (setting.getValueCase()) {
      case VIEW -> {
        var view = ViewValidator.validate(setting.getView()).toBuilder();
        put(
            SettingsChanges.setting(Kind.VIEW, view.getName())
                .setView(view.setPosition(setting.getView().getPosition())));
      }
      case GRANT -> {
        var number = Integer.toString(GrantNumbers.number(setting.getKey()));
        put(
            SettingsChanges.setting(Kind.GRANT, number)
                .setGrant(GrantValidator.validate(setting.getGrant())));
      }
      case SECONDARY ->
          put(
              SettingsChanges.setting(Kind.SECONDARY, setting.getKey().getName())
                  .setSecondary(setting.getSecondary()));
      case SWARM -> changeDefaults(_ -> setting.getSwarm().getZoneDefaults().toBuilder());
      default -> throw new IllegalArgumentException("a setting of this kind cannot be planned");
    }
  }

  private void addSteering(SteeringSetting steering) {
    SettingKey key;
    if (steering.hasPool()) {
      var _ = SteeringSpecs.pool(steering);
      key =
          SteeringSettings.key(
              Kind.POOL, steering.getPool().getZone(), steering.getPool().getName());
    } else {
      var policy = steering.getPolicy();
      var _ = SteeringSpecs.rules(policy);
      key = SteeringSettings.key(Kind.STEERING_POLICY, policy.getZone(), policy.getName());
    }
    put(
        Setting.newBuilder()
            .setKey(key)
            .setSteering(steering.toBuilder().setLifetime(Lifetime.ZONE_EXISTS)));
  }

  private void changeDefaults(UnaryOperator<ZoneDefaults.Builder> change) {
    var key = Settings.key(Kind.SWARM, Settings.SINGLETON);
    var policy =
        added
            .getOrDefault(key, stored.byKey().getOrDefault(key, Setting.getDefaultInstance()))
            .getSwarm();
    var defaults = change.apply(policy.getZoneDefaults().toBuilder());
    put(Setting.newBuilder().setKey(key).setSwarm(policy.toBuilder().setZoneDefaults(defaults)));
  }

  private void put(Setting.Builder setting) {
    if (!setting.build().equals(stored.byKey().get(setting.getKey()))) {
      added.put(setting.getKey(), setting.build());
    }
  }

  /// @param isNew whether the import creates its zone
  public ImportAssumptions add(ZoneId zone, ImportHeader header, boolean isNew) {
    if (isNew && header.getRestoreKeys()) {
      // The pools and policies of a deleted zone return with the zone.
      new SteeringSettings(stored).ownedBy(zone).forEach(it -> addSteering(it.getSteering()));
    }
    addAll(header.getPlannedSettingsList());
    addStandIns(zone, header);
    header
        .getPlannedDelegationsMap()
        .forEach((child, isManaged) ->
            ZoneLocator.parseOrigin(child)
                .filter(_ -> !isManaged)
                .ifPresent(id -> removed.add(DelegationSettings.key(id))));
    addProtection(header.getPlannedGuards());
    return this;
  }

  private void addStandIns(ZoneId zone, ImportHeader header) {
    var view = SettingsChanges.setting(Kind.VIEW, zone.view());
    if (header.getPlannedView() && !zone.isInDefaultView() && !exists(view.getKey())) {
      put(view.setView(View.newBuilder().setName(zone.view()).setPosition(Integer.MAX_VALUE)));
    }
    for (var record : header.getPlannedSteeringList()) {
      var kind = record.startsWith("POOL ") ? Kind.POOL : Kind.STEERING_POLICY;
      var name = record.substring(record.indexOf(' ') + 1);
      boolean isDefined =
          Stream.of("", zone.toString(), zone.origin().toString())
              .anyMatch(owner -> exists(SteeringSettings.key(kind, owner, name)));
      if (!isDefined) {
        addStandIn(kind, name);
      }
    }
  }

  private void addStandIn(Kind kind, String name) {
    try {
      if (kind == Kind.POOL) {
        addSteering(
            SteeringSetting.newBuilder().setPool(ANY_POOL.toBuilder().setName(name)).build());
        return;
      }
      addSteering(SteeringSetting.newBuilder().setPool(ANY_POOL).build());
      var policy =
          SteeringPolicySpec.newBuilder().setName(name).addDefaultPools(ANY_POOL.getName());
      addSteering(SteeringSetting.newBuilder().setPolicy(policy).build());
    } catch (IllegalArgumentException _) {
      // No record can have this name, and the preview of the settings reports it.
    }
  }

  private boolean exists(SettingKey key) {
    return added.containsKey(key) || new SteeringSettings(stored).get(key).isPresent();
  }

  private void addProtection(PlannedGuards planned) {
    if (planned.hasProtectByDefault()) {
      changeDefaults(defaults -> defaults.setProtect(planned.getProtectByDefault()));
    }
    for (var declared : planned.getZonesList()) {
      var zone = ZoneLocator.parseOrigin(declared.getName()).orElse(null);
      if (zone != null) {
        var old = Protection.of(stored, zone).own();
        var kept = planned.getPrune() ? DeclaredProtection.pruned(old) : old;
        var next =
            DeclaredProtection.duringImport(
                stored, zone, DeclaredProtection.merged(kept, declared.getProtection()));
        if (!next.equals(old)) {
          put(
              SettingsChanges.setting(Kind.ZONE_PROTECTION, zone.toString())
                  .setZoneProtection(next));
        }
      }
    }
  }
}
