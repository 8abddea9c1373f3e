package io.swarmdns.authority.health;

import io.swarmdns.authority.health.HealthNetwork.Watcher;
import io.swarmdns.proto.HealthUpdate;
import java.util.LinkedHashSet;
import java.util.Set;

/// Sends this node's results to one other node. Only the IDs of unsent results are queued, so a
/// slow receiver skips intermediate results. Not thread-safe.
final class ResultFeed {
  /// Keeps a message below the size limit of gRPC, even if every report has an error text.
  static final int REPORTS_PER_MESSAGE_MAX = 5_000;

  private final Watcher watcher;
  private final Set<Long> changed = new LinkedHashSet<>();
  private final Set<Long> refreshed = new LinkedHashSet<>();

  ResultFeed(Watcher watcher) {
    this.watcher = watcher;
  }

  void markChanged(long id) {
    changed.add(id);
  }

  void markRefreshed(long id) {
    refreshed.add(id);
  }

  boolean hasChanges() {
    return !changed.isEmpty();
  }

  /// Sends one message, which may be empty, if flow control allows it.
  void send(Checker self, long nowNanos) {
    if (!watcher.isReady()) {
      changed.addAll(refreshed); // A late refresh would look new, whereas a report has its age.
      refreshed.clear();
      return;
    }
    var update = HealthUpdate.newBuilder().setRegion(self.region());
    refreshed.stream().filter(id -> !changed.contains(id)).forEach(update::addRefreshed);
    refreshed.clear();
    var ids = changed.iterator();
    while (ids.hasNext() && update.getChangedCount() < REPORTS_PER_MESSAGE_MAX) {
      long id = ids.next();
      ids.remove();
      var result = self.result(id);
      if (result == null) {
        update.addRemoved(id);
      } else {
        update.addChanged(
            result.report().toBuilder().setAgeMillis(result.age(nowNanos).toMillis()));
      }
    }
    watcher.send(update.build());
  }
}
