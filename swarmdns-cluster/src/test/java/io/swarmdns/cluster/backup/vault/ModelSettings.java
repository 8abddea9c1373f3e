package io.swarmdns.cluster.backup.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.cluster.backup.journal.JournalledGroup;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.proto.VaultState;
import io.swarmdns.testkit.time.AlwaysTrustedClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The settings of a cluster in the model. The settings that a restore needs are also in the log of
/// group 0.
final class ModelSettings {
  private final Map<SettingKey, Setting> all = new HashMap<>();
  private final JournalledGroup root;
  private final ModelClock clock;
  private RetentionTime time;

  ModelSettings(JournalledGroup root, ModelClock clock) {
    this.root = root;
    this.clock = clock;
    time = RetentionTime.start(clock.millis(), clock.millis());
  }

  Settings get() {
    return Settings.of(all.values());
  }

  void set(Kind kind, String name, Setting.Builder value) {
    var key = Settings.key(kind, name);
    all.put(key, value.setKey(key).build());
  }

  void remove(Kind kind, String name) {
    all.remove(Settings.key(kind, name));
  }

  void commit(Kind kind, String name, Setting.Builder value) {
    set(kind, name, value);
    root.nowMillis = clock.tickMillis();
    root.set(value.build());
    assertEquals(Optional.of(value.build()), root.state().settings().get(kind, name));
  }

  void setFeatureLevel(int level) {
    set(Kind.FEATURE_LEVEL, Settings.SINGLETON, Setting.newBuilder().setFeatureLevel(level));
  }

  void requestBackup() {
    var policy = SwarmPolicy.newBuilder().setBackupsAsked(get().backupsRequested() + 1);
    set(Kind.SWARM, Settings.SINGLETON, Setting.newBuilder().setSwarm(policy));
  }

  void record(VaultState state) {
    set(Kind.VAULT_STATE, state.getHolder(), Setting.newBuilder().setVaultState(state));
  }

  /// Advances the retention time as a leader would have done, and returns the dates of a new
  /// backup.
  PointDates advanceRetentionTime() {
    while (time.state().getCalendarMillis() < clock.millis()) {
      long next =
          Math.min(
              clock.millis(), time.state().getCalendarMillis() + Duration.ofDays(1).toMillis());
      time = time.advance(AlwaysTrustedClock.trustedAt(next));
    }
    set(Kind.CLUSTER_TIME, Settings.SINGLETON, Setting.newBuilder().setClusterTime(time.state()));
    return new PointDates(clock.millis(), time.stamp(clock.millis()));
  }
}
