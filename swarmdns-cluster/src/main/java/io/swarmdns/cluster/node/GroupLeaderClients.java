package io.swarmdns.cluster.node;

import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.leader.PeerGroupDispatcher;
import io.swarmdns.authority.placement.GossipNode;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.cluster.replica.Peers;
import io.swarmdns.proto.PeerGrpc;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.IntFunction;

/// Provides clients that submit edits to the leader of any placement group, including groups that
/// this node does not hold. Thread-safe.
final class GroupLeaderClients implements IntFunction<LeaderClient> {
  private final IntFunction<Optional<GroupContext>> localGroups;
  private final Peers peers;
  private final Function<String, Optional<PeerGrpc.PeerStub>> nodes;
  private final ScheduledExecutorService timer;
  private final ExecutorService workers;
  private final Map<Integer, LeaderClient> remoteClients = new ConcurrentHashMap<>();

  /// @param localGroups returns the groups that this node holds, by number
  /// @param nodes returns the gRPC stub for the named node
  GroupLeaderClients(
      IntFunction<Optional<GroupContext>> localGroups,
      Peers peers,
      Function<String, Optional<PeerGrpc.PeerStub>> nodes,
      ScheduledExecutorService timer,
      ExecutorService workers) {
    this.localGroups = localGroups;
    this.peers = peers;
    this.nodes = nodes;
    this.timer = timer;
    this.workers = workers;
  }

  @Override
  public LeaderClient apply(int group) {
    return localGroups
        .apply(group)
        .map(GroupContext::leader)
        .orElseGet(() -> remoteClients.computeIfAbsent(group, this::remoteClients));
  }

  private LeaderClient remoteClients(int group) {
    return LeaderClient.forRemoteGroup(
        () -> randomMember(group),
        node -> nodes.apply(node).map(stub -> PeerGroupDispatcher.forGroup(group, stub)),
        timer,
        workers);
  }

  /// Returns a random live member of the group.
  private Optional<String> randomMember(int group) {
    var members = peers.alive(group).stream().map(GossipNode::node).toList();
    return members.isEmpty()
        ? Optional.empty()
        : Optional.of(members.get(ThreadLocalRandom.current().nextInt(members.size())));
  }
}
