package io.swarmdns.admin.rpc;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SwarmPolicy;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Builds changes of the replicated settings. Each change commits only if the setting has not been
/// modified since it was read.
public final class SettingsChanges {
  private SettingsChanges() {}

  /// Returns a setting that has its key, but no value yet.
  public static Setting.Builder setting(Kind kind, String name) {
    return Setting.newBuilder().setKey(Settings.key(kind, name));
  }

  public static SettingsChange.Builder create(Setting.Builder setting) {
    return SettingsChange.newBuilder().addSet(setting).addAbsent(setting.getKey());
  }

  public static SettingsChange.Builder replace(Setting existing, Setting.Builder setting) {
    return SettingsChange.newBuilder().addExpected(existing).addSet(setting);
  }

  /// Creates or replaces a setting.
  public static SettingsChange.Builder put(Settings now, Setting.Builder setting) {
    return now.get(setting.getKey().getKind(), setting.getKey().getName())
        .map(existing -> replace(existing, setting))
        .orElseGet(() -> create(setting));
  }

  public static SettingsChange.Builder remove(Setting existing) {
    return SettingsChange.newBuilder().addExpected(existing).addRemove(existing.getKey());
  }

  /// Returns a change that updates the cluster's policy; empty if the update changes nothing.
  public static Optional<SettingsChange.Builder> policy(
      Settings now, UnaryOperator<SwarmPolicy.Builder> update) {
    var policy =
        now.get(Kind.SWARM, Settings.SINGLETON)
            .map(Setting::getSwarm)
            .orElse(SwarmPolicy.getDefaultInstance());
    var next = update.apply(policy.toBuilder()).build();
    return next.equals(policy)
        ? Optional.empty()
        : Optional.of(put(now, setting(Kind.SWARM, Settings.SINGLETON).setSwarm(next)));
  }
}
