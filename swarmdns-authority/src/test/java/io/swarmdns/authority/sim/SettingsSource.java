package io.swarmdns.authority.sim;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneStore;

/// Holds the settings of a group, and applies changes directly, without a log.
final class SettingsSource {
  private final GroupState state;
  private long index;

  SettingsSource() {
    var hasher = new NameHash(1);
    var store = new ZoneStore(hasher, new ZoneChecks(hasher));
    state = new GroupState(store, new ProposedVersions(store));
  }

  void set(SettingsChange.Builder change) {
    var entry = LogEntry.newBuilder().setFormat(FeatureLevel.CURRENT).setSettings(change).build();
    state.apply(1, index++, entry.toByteArray());
  }

  Settings now() {
    return state.settings();
  }
}
