package io.swarmdns.authority.state;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.ZoneListener;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Holds the last versions of zones that an entry of the log removes, until it is decided whether
/// they are kept: the store itself gives them back. Belongs to the thread that applies.
final class RemovedVersions implements ZoneListener {
  private final Map<DomainName, Deque<ZoneVersion>> held = new HashMap<>();
  private boolean holding;

  static RemovedVersions of(ZoneStore store) {
    var removed = new RemovedVersions();
    store.subscribe(removed);
    return removed;
  }

  /// Holds what is removed from now on, until [#end].
  void begin() {
    end(); // of an entry that failed
    holding = true;
  }

  @Override
  public void changed(
      DomainName origin, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    if (holding
        && after == null
        && before != null
        && before.recordCount() <= DeletedZoneStore.RECORDS_MAX) {
      before.retain();
      held.computeIfAbsent(origin, _ -> new ArrayDeque<>()).addLast(before);
    }
  }

  /// The version that was removed first of those not taken yet, with its count; null when it is not
  /// held.
  @Nullable ZoneVersion take(DomainName origin) {
    var versions = held.get(origin);
    return versions == null ? null : versions.pollFirst();
  }

  /// Gives back what nobody has taken.
  void end() {
    holding = false;
    held.values().forEach(versions -> versions.forEach(ZoneVersion::release));
    held.clear();
  }
}
