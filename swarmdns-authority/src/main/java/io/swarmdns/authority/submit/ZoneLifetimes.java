package io.swarmdns.authority.submit;

import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.DeletedZoneKeys;
import io.swarmdns.authority.settings.Feature;
import io.swarmdns.authority.settings.SettingKind;
import io.swarmdns.authority.settings.SettingKinds;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.proto.ManagedDelegation.Stage;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SteeringSetting.Lifetime;
import io.swarmdns.zone.name.ZoneId;
import java.util.Optional;
import java.util.function.Function;

/// Prevents a new zone from inheriting the DNSSEC keys, metadata, pools and steering policies of a
/// deleted zone of the same name. The keys are retained as [DeletedZoneKeys], the pools and
/// policies are disabled until the zone is restored or its name is reused, and the metadata is
/// removed.
///
/// A zone and its settings can be in different logs, so they cannot change atomically. The settings
/// are therefore reconciled after a deletion, and again before a creation, which fails unless that
/// step succeeds. Thread-safe; the methods that change settings block.
///
/// @param rootGroup placement group 0
/// @param settings the writer for the cluster-wide settings
public record ZoneLifetimes(GroupContext rootGroup, SettingsWriter settings) {
  /// Whether the name has settings that depend on the existence of its zone.
  boolean hasSettings(ZoneId zone) {
    var now = rootGroup.state().settings();
    return SettingKinds.dependingOn(now, zone).findAny().isPresent()
        || !new DelegationSettings(now).in(zone).isEmpty();
  }

  /// Gives a deleted zone its keys back, so that the zone is signed from its first version on.
  /// Returns the reason for a failure.
  Optional<Refused> prepareRestore(String author, ZoneId zone) throws InterruptedException {
    return change(
        author,
        zone,
        now ->
            new DeletedZoneKeys(now, zone)
                .retained()
                .filter(keys -> !keys.getSignedZone().getSuperseded())
                .filter(_ -> !exists(now, zone) && now.zoneKeys(zone).isEmpty())
                .map(keys -> DeletedZoneKeys.reuse(keys, keys.getSignedZone())));
  }

  /// Enables the pools and steering policies of a deleted zone that is about to be restored. If the
  /// restore fails, the next creation of the zone disables them again. Returns the reason for a
  /// failure.
  Optional<Refused> restoreSteering(String author, ZoneId zone) throws InterruptedException {
    return change(
        author,
        zone,
        now -> ifNeeded(advance(now, zone, Lifetime.ZONE_DELETED, Lifetime.ZONE_EXISTS)));
  }

  /// Brings back the managed delegation of a zone that has just been restored. Returns the reason
  /// for a failure.
  Optional<Refused> restoreDelegation(String author, ZoneId zone) throws InterruptedException {
    return change(
        author,
        zone,
        now -> {
          var change = SettingsChange.newBuilder();
          var delegations = new DelegationSettings(now);
          delegations.advance(zone, Stage.REMOVING, Stage.ACTIVE, change);
          delegations.advance(zone, Stage.REMOVED, Stage.RESUMING, change);
          return ifNeeded(change);
        });
  }

  /// Adapts the settings of a name to whether its zone exists. Idempotent. Returns the reason for a
  /// failure.
  public Optional<Refused> reconcile(String author, ZoneId zone) throws InterruptedException {
    return change(
        author, zone, now -> exists(now, zone) ? supersede(now, zone) : detach(now, zone));
  }

  /// Returns the signing state that is still assigned to the name of a deleted zone.
  Optional<Setting> leftoverKeys(Settings now, ZoneId zone) {
    return now.get(Kind.SIGNED_ZONE, zone)
        .filter(_ -> !exists(now, zone))
        .filter(_ -> !new DeletedZoneKeys(now, zone).belongToSecondaryZone());
  }

  private boolean exists(Settings now, ZoneId zone) {
    return now.placedZones().containsKey(zone) || rootGroup.state().has(zone);
  }

  private static Optional<SettingsChange.Builder> supersede(Settings now, ZoneId zone) {
    var change = advance(now, zone, Lifetime.ZONE_AWAITED, Lifetime.ZONE_EXISTS);
    // The creation can still fail while the name is only reserved.
    if (now.placedZone(zone).getMaker().isEmpty()) {
      remove(now, zone, SettingKind.Lifetime.UNTIL_CREATED, change);
      now.get(Kind.DELEGATION, zone)
          .filter(setting -> setting.getDelegation().getStage() == Stage.REMOVED)
          .ifPresent(setting -> change.addExpected(setting).addRemove(setting.getKey()));
    }

    new SteeringSettings(now)
        .ownedBy(zone).stream()
            .filter(setting -> !SteeringSettings.isLive(setting))
            .forEach(setting -> change.addExpected(setting).addRemove(setting.getKey()));
    new DeletedZoneKeys(now, zone)
        .retained()
        .filter(keys -> !keys.getSignedZone().getSuperseded())
        .ifPresent(keys -> {
          var next = keys.toBuilder();
          next.getSignedZoneBuilder().setSuperseded(true);
          change.addExpected(keys).addSet(next);
        });
    return ifNeeded(change);
  }

  /// Moves the zone's pools and steering policies from one stage of their lifetime to another.
  private static SettingsChange.Builder advance(
      Settings now, ZoneId zone, Lifetime from, Lifetime to) {
    var change = SettingsChange.newBuilder();
    for (var setting : new SteeringSettings(now).ownedBy(zone)) {
      if (setting.getSteering().getLifetime() == from) {
        change
            .addExpected(setting)
            .addSetBuilder()
            .mergeFrom(setting)
            .clearRetainedSinceMillis()
            .getSteeringBuilder()
            .setLifetime(to);
      }
    }
    return change;
  }

  private static void remove(
      Settings now, ZoneId zone, SettingKind.Lifetime lifetime, SettingsChange.Builder change) {
    SettingKinds.dependingOn(now, zone)
        .filter(setting -> SettingKinds.of(setting.getKey().getKind()).lifetime() == lifetime)
        .forEach(setting -> change.addExpected(setting).addRemove(setting.getKey()));
  }

  private static Optional<SettingsChange.Builder> ifNeeded(SettingsChange.Builder change) {
    return Optional.of(change).filter(_ -> change.getSetCount() + change.getRemoveCount() > 0);
  }

  private Optional<SettingsChange.Builder> detach(Settings now, ZoneId zone) {
    var change = SettingsChange.newBuilder();
    leftoverKeys(now, zone)
        .ifPresent(keys ->
            change
                .addExpected(keys)
                .addRemove(keys.getKey())
                .addSet(DeletedZoneKeys.as(Kind.DELETED_ZONE_KEYS, keys)));
    // Metadata can be set before a zone's first transfer, and for a zone that is served from a
    // file.
    boolean isInUse =
        now.primarySource(zone).filter(from -> !from.getMember().getLeaving()).isPresent()
            || rootGroup.state().isFromFile(zone);
    if (!isInUse) {
      remove(now, zone, SettingKind.Lifetime.ENDS_WITH_ZONE, change);
      endDelegations(now, zone, change);
      change.mergeFrom(advance(now, zone, Lifetime.ZONE_EXISTS, Lifetime.ZONE_DELETED).build());
    }
    // The zone may return before this change is committed, and then needs its settings.
    change.addAbsent(Settings.key(Kind.PLACED_ZONE, zone.toString()));
    if (now.supports(Feature.ABSENT_ZONES)) {
      change.addAbsentZones(zone.toString());
    }
    return ifNeeded(change);
  }

  /// Ends the managed delegations in a deleted zone, and has its own removed from its parent zone.
  private static void endDelegations(Settings now, ZoneId zone, SettingsChange.Builder change) {
    var delegations = new DelegationSettings(now);
    delegations.in(zone).forEach(setting -> change.addRemove(setting.getKey()));
    delegations.advance(zone, Stage.ACTIVE, Stage.REMOVING, change);
    now.get(Kind.DELEGATION, zone)
        .filter(setting -> setting.getDelegation().getAwaitsCreation())
        .ifPresentOrElse(
            setting -> change.addExpected(setting).addRemove(setting.getKey()),
            () -> delegations.advance(zone, Stage.RESUMING, Stage.REMOVED, change));
  }

  private Optional<Refused> change(
      String author, ZoneId zone, Function<Settings, Optional<SettingsChange.Builder>> decide)
      throws InterruptedException {
    if (!(settings.tryChange(author, decide) instanceof SettingsWriter.Outcome.Failed failed)) {
      return Optional.empty();
    }
    return Optional.of(
        failed.retryable(zone, "cannot update the settings of a deleted zone of this name"));
  }
}
