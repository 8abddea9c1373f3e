package io.swarmdns.raft.ratis;

import com.google.protobuf.ByteString;
import io.netty.channel.EventLoop;
import io.swarmdns.peer.channel.EventLoops;
import io.swarmdns.proto.IdleLog;
import io.swarmdns.proto.IdleLogs;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.apache.ratis.protocol.RaftGroupId;

/// Combines the heartbeats of a node's idle logs into one message for each other node.
///
/// A shared heartbeat only restarts the timers on both sides. It commits nothing and confirms no
/// leadership, so it cannot affect the safety of Raft. The interval is unchanged, so a failed node
/// is replaced as quickly as in a busy log. A [HeartbeatLease] limits how long a hung log goes
/// unnoticed. Thread-safe.
public final class SharedHeartbeats implements AutoCloseable {
  private final UnaryOperator<String> nodeOfPeer;
  private final Map<ByteString, Follower> followers = new ConcurrentHashMap<>();

  /// A separate thread, so that a hung log cannot stop the heartbeats of the others.
  private final EventLoops loops = new EventLoops("swarm-heartbeats", 1);

  private final EventLoop loop = loops.next();

  /// By node name. Confined to the loop.
  private final Map<String, HeartbeatLink> links = new HashMap<>();

  /// A local log that receives shared heartbeats.
  interface Follower {
    /// Restarts the election timer and returns true if the log is in this state. Must not block.
    boolean acceptHeartbeat(IdleLog expected);
  }

  /// @param nodeOfPeer returns the name of the node to which a peer ID belongs
  public SharedHeartbeats(UnaryOperator<String> nodeOfPeer) {
    this.nodeOfPeer = nodeOfPeer;
  }

  void register(RaftGroupId group, Follower follower) {
    followers.put(id(group), follower);
  }

  void unregister(Follower follower) {
    followers.values().remove(follower);
  }

  static ByteString id(RaftGroupId group) {
    return ByteString.copyFrom(group.toByteString().toByteArray());
  }

  /// Delivers heartbeats to the local logs, and returns the rejected ones.
  IdleLogs receive(IdleLogs request, PeerAccess.PeerPrincipal caller) {
    var rejected = IdleLogs.newBuilder();
    for (var log : request.getLogsList()) {
      var follower = followers.get(log.getGroup());
      if (follower == null || !caller.isPeer(log.getLeader()) || !follower.acceptHeartbeat(log)) {
        rejected.addLogs(log);
      }
    }
    return rejected.build();
  }

  /// Sends heartbeats for a lease until it ends.
  ///
  /// @param peer provides the address if there is no connection to the follower's node yet
  void add(HeartbeatLease lease, RaftConnections.Peer peer, RatisLogOptions.Timing timing) {
    loop.execute(() ->
        links
            .computeIfAbsent(
                nodeOfPeer.apply(lease.log().getFollower()),
                node -> new HeartbeatLink(peer.open(loop), loop, timing, () -> links.remove(node)))
            .add(lease));
  }

  /// Call this after all logs have been closed.
  @Override
  public void close() {
    if (!loop.isShuttingDown()) {
      loop.execute(() -> links.values().forEach(HeartbeatLink::close));
      loops.close();
    }
  }
}
