package io.swarmdns.admin.declare;

import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.proto.ApplySettingsReply.Change;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import java.util.Locale;

/// Two states of one setting. An absent setting is the default instance.
record SettingDifference(SettingKey key, Setting before, Setting after) {
  static final Setting ABSENT = Setting.getDefaultInstance();

  static SettingDifference of(SettingKey key, Settings before, Settings after) {
    return new SettingDifference(
        key, before.byKey().getOrDefault(key, ABSENT), after.byKey().getOrDefault(key, ABSENT));
  }

  Kind kind() {
    return key.getKind();
  }

  boolean isCreation() {
    return !before.hasKey();
  }

  boolean isRemoval() {
    return !after.hasKey();
  }

  boolean replacesSecret() {
    return !isCreation()
        && !isRemoval()
        && !(before.getTsigKey().getSecret().equals(after.getTsigKey().getSecret())
            && before.getApiKey().getSecretHash().equals(after.getApiKey().getSecretHash()));
  }

  /// Returns the change, on the condition that the setting still has its former state.
  SettingsChange change() {
    if (isCreation()) {
      return SettingsChanges.create(after.toBuilder()).build();
    }
    return (isRemoval()
            ? SettingsChanges.remove(before)
            : SettingsChanges.replace(before, after.toBuilder()))
        .build();
  }

  Change.Builder preview() {
    var change =
        Change.newBuilder()
            .setSubject(subject(key))
            .setBefore(ClusterExport.of(before))
            .setAfter(ClusterExport.of(after));
    if (replacesSecret()) {
      change.setNote("the secret is replaced");
    }
    return change;
  }

  static String subject(SettingKey key) {
    return switch (key.getKind()) {
      case SWARM -> "cluster settings";
      case GRANT -> "grant";
      case TSIG_KEY -> "TSIG key " + key.getName();
      case API_KEY -> "API key " + key.getName();
      case OFFERED_CATALOG -> "catalog " + key.getName();
      case POOL, STEERING_POLICY -> SteeringSettings.describe(key);
      default ->
          ClusterExport.owningZone(key).isEmpty()
              ? key.getKind().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                  + " "
                  + key.getName()
              : "zone " + key.getName();
    };
  }
}
