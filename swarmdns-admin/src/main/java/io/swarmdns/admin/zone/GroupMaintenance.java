package io.swarmdns.admin.zone;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.OrphanCleaner;
import io.swarmdns.authority.submit.ZoneMove;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.store.ZoneStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Cleans up after interrupted edits. Runs once a minute for each placement group that this node
/// leads.
public final class GroupMaintenance {
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private final AdminContext context;
  private final GroupHandlerRegistry groupHandlers;
  private final ZoneMove moves;

  /// Keyed by the group's store, because a group that this node dropped and later received again
  /// has a new store.
  private final Map<ZoneStore, OrphanCleaner> cleaners = new HashMap<>();

  public GroupMaintenance(
      AdminContext context, GroupHandlerRegistry groupHandlers, ZoneMove moves) {
    this.context = context;
    this.groupHandlers = groupHandlers;
    this.moves = moves;
  }

  public void start() {
    context
        .timer()
        .repeatOn("group maintenance", context.workers(), INTERVAL, INTERVAL, this::runOnce)
        .allow(TaskMonitor.LONG_STEP);
  }

  /// Runs one cleanup on the calling thread. Not thread-safe.
  public void runOnce() {
    var groups = groupHandlers.all().stream().map(GroupHandlers::group).toList();
    cleaners.keySet().retainAll(groups.stream().map(GroupContext::store).toList());
    try {
      for (var group : groups) {
        cleaners
            .computeIfAbsent(group.store(), _ -> cleaner(group))
            .cleanUp(context.clock().monotonic().millis());
        if (group.log().status().isLeader()) {
          moves.reuniteOverlays(context.node(), group);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private OrphanCleaner cleaner(GroupContext group) {
    var root = context.rootGroup();
    return new OrphanCleaner(context.node(), group, root, context.settings(), moves);
  }
}
