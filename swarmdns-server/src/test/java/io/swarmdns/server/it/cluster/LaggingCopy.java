package io.swarmdns.server.it.cluster;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.ApplyResult;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.cluster.node.ClusterNode;
import io.swarmdns.cluster.relay.RelayEndpoints;
import io.swarmdns.cluster.replica.GroupReplica;
import io.swarmdns.cluster.replica.LocalGroup;
import io.swarmdns.cluster.replica.LocalGroups;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.zone.store.ZoneStore;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;

/// Delays the thread that applies a placement group's log on a node in this JVM. The node still
/// stores the entries, and reaches its peers.
final class LaggingCopy implements GroupState.AppliedListener, AutoCloseable {
  private static final long POLL_MILLIS = 5;

  private final GroupState state;
  private final LongPredicate mayContinue;
  private volatile boolean isClosed;
  private volatile boolean hasBegun;

  /// @param mayContinue given the last applied index, tests whether the next entry may follow
  LaggingCopy(GroupReplica replica, LongPredicate mayContinue) {
    this.mayContinue = mayContinue;
    state = replica.state();
    state.subscribe(this);
  }

  /// Returns the node's replica of a group, or empty if the node does not hold the group.
  static Optional<GroupReplica> replica(TestNode node, int group)
      throws ReflectiveOperationException {
    return groups(node).get(group).map(LocalGroup::group);
  }

  /// Returns the zones of group 0. While a thread holds their lock, the node applies no change.
  static ZoneStore rootStore(TestNode node) throws ReflectiveOperationException {
    return groups(node).get(0).flatMap(LocalGroup::groupContext).orElseThrow().store();
  }

  private static LocalGroups groups(TestNode node) throws ReflectiveOperationException {
    return (LocalGroups) ((ClusterNode) field(mode(node), "node")).localCopies();
  }

  static RelayEndpoints relay(TestNode node) throws ReflectiveOperationException {
    return (RelayEndpoints) field(mode(node), "relaying");
  }

  private static Object mode(TestNode node) throws ReflectiveOperationException {
    return field(node.inProcess().node(), "mode");
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    var field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }

  @Override
  public void applied(GroupState.Position position, Map<ByteString, ApplyResult> results) {
    hasBegun = true;
    try {
      while (!isClosed && !mayContinue.test(position.index())) {
        Thread.sleep(POLL_MILLIS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  boolean hasBegun() {
    return hasBegun;
  }

  @Override
  public void close() {
    state.unsubscribe(this);
    isClosed = true;
  }
}
