package io.swarmdns.admin.zone;

import io.grpc.Context;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.submit.OrphanCleaner;
import io.swarmdns.authority.submit.ZoneMove;
import io.swarmdns.gossip.channel.Caller;
import io.swarmdns.zone.store.ZoneStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks after the placement groups that this node leads: once a minute, what interrupted edits
/// have left is cleared.
public final class GroupMaintenance {
  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final Logger LOG = LoggerFactory.getLogger(GroupMaintenance.class);

  private final AdminContext context;
  private final GroupHandlerRegistry groupHandlers;
  private final ZoneMove moves;
  private final AtomicBoolean running = new AtomicBoolean();

  /// By the group's store: a group that was given up and came back has another.
  private Map<ZoneStore, OrphanCleaner> cleaners = new HashMap<>();

  public GroupMaintenance(
      AdminContext context, GroupHandlerRegistry groupHandlers, ZoneMove moves) {
    this.context = context;
    this.groupHandlers = groupHandlers;
    this.moves = moves;
  }

  public void start() {
    var _ =
        context
            .timer()
            .scheduleWithFixedDelay(
                this::triggerAsync,
                INTERVAL.toMillis(),
                INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
  }

  private void triggerAsync() {
    if (running.compareAndSet(false, true)) {
      try {
        context.workers().execute(this::runOnce);
      } catch (RejectedExecutionException e) {
        LOG.debug("the node is closing");
      }
    }
  }

  /// Looks once, in the calling thread; not while another one does. Other nodes are asked as this
  /// one's owner would.
  public void runOnce() {
    Context.ROOT.withValue(Caller.KEY, new Caller.LocalOwner()).run(this::cleanGroups);
  }

  private void cleanGroups() {
    try {
      var next = new HashMap<ZoneStore, OrphanCleaner>();
      for (var handlers : groupHandlers.all()) {
        var group = handlers.group();
        var known = cleaners.get(group.store());
        next.put(
            group.store(),
            known != null
                ? known
                : new OrphanCleaner(
                    context.node(),
                    group,
                    context.rootGroup(),
                    context.settings(),
                    context.settings(group),
                    moves));
      }
      cleaners = next;
      for (var each : next.values()) {
        each.cleanUp(context.clock().millis());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.error("looking after placement groups", e); // and again at the next look
    } finally {
      running.set(false);
    }
  }
}
