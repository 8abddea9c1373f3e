package io.swarmdns.cluster.node;

import io.swarmdns.cluster.replica.LocalGroup;
import io.swarmdns.cluster.replica.LocalGroups;
import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.system.SharedTimer;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.ServedZones;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks the state of a cluster node ([NodeState]) and the freshness of the node's zones. The
/// freshness determines whether queries are answered locally or relayed. Thread-safe.
final class NodeLifecycle {
  private static final Logger LOG = LoggerFactory.getLogger(NodeLifecycle.class);
  private static final long STARTUP_POLL_MILLIS = 20;

  private final String name;
  private final LocalGroup rootGroup;
  private final LocalGroups groups;
  private final ServedZones served;
  private final List<Consumer<NodeState>> listeners = new CopyOnWriteArrayList<>();
  private volatile NodeState state = NodeState.SETUP;
  private volatile boolean isClosing;

  NodeLifecycle(String name, LocalGroup rootGroup, LocalGroups groups, ServedZones served) {
    this.name = name;
    this.rootGroup = rootGroup;
    this.groups = groups;
    this.served = served;
  }

  /// Listeners are called in the order of their subscription, by the thread that changes the state.
  void subscribe(Consumer<NodeState> listener) {
    listeners.add(listener);
  }

  /// Whether the node has caught up with the log.
  boolean isCurrent() {
    return state == NodeState.READY || state == NodeState.DRAINING;
  }

  boolean isClosing() {
    return isClosing;
  }

  void enter(NodeState next) {
    state = next;
    LOG.info("{}", next);
    listeners.forEach(listener -> listener.accept(next));
  }

  /// Starts the shutdown. From now on the local zones count as outdated, because this node may miss
  /// further changes in the cluster.
  void beginClosing() {
    isClosing = true;
    var _ = updateFreshness();
  }

  /// Checks the freshness at short intervals until the node has replayed its own log.
  void pollWhileStarting(SharedTimer timer) {
    if (updateFreshness() == Freshness.STARTING && !isClosing) {
      var _ =
          timer.schedule(
              () -> pollWhileStarting(timer), STARTUP_POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /// Enters the state that matches the log and the settings.
  ///
  /// A node is READY once it has applied all entries that were committed when it queried the
  /// leader. The node returns to INITIALIZE when it falls behind, when it restarts with an empty
  /// log, and when a drain is cancelled, because it may have missed changes.
  ///
  /// @param isEvicted tests whether the node is stopping because it was removed or is a duplicate
  void update(BooleanSupplier isEvicted) {
    var freshness = updateFreshness();
    var settings = rootGroup.group().state().settings();
    var enrolled = Optional.ofNullable(settings.nodes().get(name));
    boolean isDrained = enrolled.filter(EnrolledNode::getDraining).isPresent();
    boolean isReady = freshness == Freshness.CURRENT && rootGroup.isReady();
    // A founder has caught up with its empty log before it has committed the founding change.
    boolean isFounded = !settings.nodes().isEmpty() && settings.awaitedFounders() == 0;
    if (isDrained && state == NodeState.READY) {
      enter(NodeState.DRAINING);
    } else if (state == NodeState.DRAINING
        && enrolled.isPresent()
        && !isDrained
        && !isClosing
        && !isEvicted.getAsBoolean()) {
      enter(NodeState.INITIALIZE);
    } else if (state == NodeState.READY && !isReady) {
      LOG.warn(
          "this node may lack edits that other nodes have; relaying"
              + " queries to other nodes until it has caught up");
      enter(NodeState.INITIALIZE);
    } else if (state == NodeState.INITIALIZE && isReady && isFounded) {
      enter(NodeState.READY);
    }
  }

  private synchronized Freshness updateFreshness() {
    var worst = groups.freshness();
    // A node that has just joined has no list of zones yet, so any name may belong to a zone of the
    // cluster.
    var now = !rootGroup.isServed() ? Freshness.STARTING : isClosing ? Freshness.BEHIND : worst;
    served.freshness(now);
    return now;
  }
}
