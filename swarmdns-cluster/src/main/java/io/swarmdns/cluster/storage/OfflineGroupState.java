package io.swarmdns.cluster.storage;

import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;

/// The state of a placement group, read from the group's log for recovery or maintenance. No
/// queries are answered from this state.

public record OfflineGroupState(ZoneStore store, GroupState state) implements AutoCloseable {
  public OfflineGroupState() {
    this(NameHash.random());
  }

  public OfflineGroupState(NameHash hasher) {
    this(new ZoneStore(hasher, ZoneValidator.NONE));
  }

  private OfflineGroupState(ZoneStore store) {
    this(store, new GroupState(store, new ProposedVersions(store)));
  }

  @Override
  public void close() {
    state.clear();
    store.epochs().collect();
  }
}
