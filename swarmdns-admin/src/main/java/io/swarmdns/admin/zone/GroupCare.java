package io.swarmdns.admin.zone;

import io.swarmdns.admin.rpc.AdminContext;
import io.grpc.Context;
import io.swarmdns.authority.submit.StrayClearing;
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
public final class GroupCare {
  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final Logger LOG = LoggerFactory.getLogger(GroupCare.class);

  private final AdminContext parts;
  private final GroupDesks desks;
  private final ZoneMove moves;
  private final AtomicBoolean looking = new AtomicBoolean();

  /// By the group's store: a group that was given up and came back has another.
  private Map<ZoneStore, StrayClearing> clearing = new HashMap<>();

  public GroupCare(AdminContext parts, GroupDesks desks, ZoneMove moves) {
    this.parts = parts;
    this.desks = desks;
    this.moves = moves;
  }

  public void start() {
    var _ =
        parts
            .timer()
            .scheduleWithFixedDelay(
                this::soon, INTERVAL.toMillis(), INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void soon() {
    if (looking.compareAndSet(false, true)) {
      try {
        parts.workers().execute(this::look);
      } catch (RejectedExecutionException e) {
        LOG.debug("the node is closing");
      }
    }
  }

  /// Looks once, in the calling thread; not while another one does. Other nodes are asked as this
  /// one's owner would.
  public void look() {
    Context.ROOT.withValue(Caller.KEY, new Caller.LocalOwner()).run(this::lookAtAll);
  }

  private void lookAtAll() {
    try {
      var next = new HashMap<ZoneStore, StrayClearing>();
      for (var desk : desks.all()) {
        var group = desk.group();
        var known = clearing.get(group.store());
        next.put(
            group.store(),
            known != null
                ? known
                : new StrayClearing(
                    parts.node(),
                    group,
                    parts.rootGroup(),
                    parts.settings(),
                    parts.settings(group),
                    moves));
      }
      clearing = next;
      for (var each : next.values()) {
        each.look(parts.clock().millis());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.error("looking after placement groups", e); // and again at the next look
    } finally {
      looking.set(false);
    }
  }
}
