package io.swarmdns.authority.settings;

import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.Optional;

/// The DNSSEC state that a deleted zone has left under its name. The state is normally stored as
/// `DELETED_ZONE_KEYS`. It is still stored as `SIGNED_ZONE` if the deletion was interrupted, or
/// took place in an early release.
public record DeletedZoneKeys(Settings cluster, ZoneId zone) {
  /// Returns the `DELETED_ZONE_KEYS` setting.
  public Optional<Setting> retained() {
    return cluster.get(Kind.DELETED_ZONE_KEYS, zone);
  }

  /// Whether a zone that is created now would be signed with the keys.
  public boolean areAssigned() {
    return cluster.zoneKeys(zone).isPresent();
  }

  /// Returns the state with which the most recently deleted zone is restored. Valid only while the
  /// zone does not exist.
  public Optional<SignedZone> restorable() {
    return cluster
        .zoneKeys(zone)
        .or(() -> retained().map(Setting::getSignedZone).filter(keys -> !keys.getSuperseded()));
  }

  /// Whether the name belongs to a secondary zone that has been transferred before. If such a zone
  /// is missing, it was lost with its placement group, and the next transfer restores it.
  public boolean belongToSecondaryZone() {
    return cluster.primarySource(zone).filter(from -> !from.getMember().getLeaving()).isPresent()
        && cluster.primaryContact(zone).filter(last -> last.getConfirmedMillis() > 0).isPresent();
  }

  /// Returns the warning for a new zone of this name, or an empty string if no deleted zone was
  /// signed.
  public String warning() {
    boolean wasSigned = retained().isPresent() || areAssigned();
    return !wasSigned || belongToSecondaryZone()
        ? ""
        : ("a deleted zone named %s was signed, and the new zone does not inherit its keys."
                + " Validating resolvers reject the new zone if the parent zone still has only the"
                + " old DS records; replace or remove them, or sign with the old keys:"
                + " swarmctl zone sign %s --reuse-keys")
            .formatted(zone, ShellCommand.word(zone));
  }

  /// Returns the change that makes retained keys the keys of the zone again.
  public static SettingsChange.Builder reuse(Setting retained, SignedZone next) {
    var signed = as(Kind.SIGNED_ZONE, retained).setSignedZone(next.toBuilder().clearSuperseded());
    return SettingsChange.newBuilder()
        .addExpected(retained)
        .addRemove(retained.getKey())
        .addAbsent(signed.getKey())
        .addSet(signed);
  }

  /// Returns a setting of the given kind with the same name and value.
  public static Setting.Builder as(Kind kind, Setting setting) {
    return setting.toBuilder()
        .clearRetainedSinceMillis()
        .setKey(Settings.key(kind, setting.getKey().getName()));
  }
}
