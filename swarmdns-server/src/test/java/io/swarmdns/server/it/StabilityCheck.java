package io.swarmdns.server.it;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.swarmdns.peer.channel.LocalControlServer;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.GroupInfo;
import io.swarmdns.proto.GroupNode;
import io.swarmdns.proto.ListGroupsRequest;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.Phase;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SwarmStatus;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Finds the unfinished background work of running nodes; see [TestCluster#awaitStable].
final class StabilityCheck implements AutoCloseable {
  private final Map<String, TestNode> running = new TreeMap<>();
  private final Map<String, ManagedChannel> channels = new HashMap<>();
  private final Set<String> obstacles = new LinkedHashSet<>();

  StabilityCheck(List<TestNode> nodes) {
    nodes.forEach(node -> running.put(node.name(), node));
  }

  /// The reasons why the last check failed.
  Set<String> obstacles() {
    return obstacles;
  }

  boolean isStable() {
    obstacles.clear();
    running.forEach((name, node) -> require(node.isReady(), name + " is not ready"));
    // A test may run several clusters, such as a primary server beside its secondary servers.
    var firstOfCluster = new HashMap<String, SwarmStatus>();
    for (var node : running.values()) {
      if (!obstacles.isEmpty()) {
        break;
      }
      try {
        var status = admin(node).getStatus(StatusRequest.getDefaultInstance());
        checkLog(status, firstOfCluster.computeIfAbsent(status.getSwarm(), _ -> status));
        checkMembers(status);
        var placement = admin(node).listGroups(ListGroupsRequest.getDefaultInstance());
        for (var group : placement.getGroupsList()) {
          checkGroup(status, group);
          checkCopies(status, group, placement.getCopies());
        }
        for (var job : status.getJobsList()) {
          require(
              job.getBacklog() + job.getRunning() == 0,
              "the job '%s' is busy at %s".formatted(job.getName(), node.name()));
        }
      } catch (StatusRuntimeException e) {
        obstacles.add(node.name() + " does not report its status: " + e.getStatus());
      }
    }
    return obstacles.isEmpty();
  }

  private void checkLog(SwarmStatus status, SwarmStatus other) {
    var at = status.getAskedNode();
    require(running.containsKey(status.getLeader()), at + " knows no running leader");
    require(
        status.getTerm() == other.getTerm()
            && status.getCommittedIndex() == other.getCommittedIndex(),
        at + " has another term or commit index than " + other.getAskedNode());
    require(
        status.getGroupsWithoutLeaderCount() + status.getStalledGroupsCount() == 0,
        at + " reports a placement group that accepts no changes");
  }

  /// `--wait live` does not wait for a node that gossip still reports as starting.
  private void checkMembers(SwarmStatus status) {
    for (var member : status.getNodesList()) {
      var name = member.getMetadata().getName();
      if (running.containsKey(name)) {
        require(
            member.getLiveness() == NodeStatus.Liveness.ALIVE_NODE
                && member.getMetadata().getPhase() == Phase.READY,
            status.getAskedNode() + " does not see " + name + " as ready");
      }
    }
  }

  /// A node becomes ready before it becomes a voter, and until then it cannot replace the leader.
  private void checkGroup(SwarmStatus status, GroupInfo group) {
    var subject = "at %s, group %d".formatted(status.getAskedNode(), group.getGroup());
    int candidates = 0;
    int voters = 0;
    for (var holder : group.getNodesList()) {
      if (running.containsKey(holder.getNode())) {
        require(
            holder.getReady() && !holder.getLeaving(), subject + " waits for " + holder.getNode());
        candidates += mayVote(status, holder.getNode()) ? 1 : 0;
      }
      voters += holder.getVotes() ? 1 : 0;
    }
    int largestOdd = candidates % 2 == 0 ? candidates - 1 : candidates;
    int wanted = Math.min(largestOdd, status.getWantedVoters());
    require(voters >= wanted, "%s has %d of %d voters".formatted(subject, voters, wanted));
    require(group.getFounded(), subject + " is not founded");
  }

  /// A group that was placed before all nodes were available gets its other copies later.
  private void checkCopies(SwarmStatus status, GroupInfo group, int wanted) {
    var holders = group.getNodesList().stream().map(GroupNode::getNode).toList();
    int copies = 0;
    int possible = 0;
    for (var member : status.getNodesList()) {
      var name = member.getMetadata().getName();
      if (member.getRole() == Role.PRIMARY) {
        copies += holders.contains(name) ? 1 : 0;
        possible += running.containsKey(name) && !member.getDraining() ? 1 : 0;
      }
    }
    require(
        copies >= Math.min(wanted, possible),
        "at %s, group %d has %d of %d copies"
            .formatted(status.getAskedNode(), group.getGroup(), copies, wanted));
  }

  private static boolean mayVote(SwarmStatus status, String name) {
    return status.getNodesList().stream()
        .filter(member -> member.getMetadata().getName().equals(name))
        .anyMatch(member -> member.getRole() != Role.BACKUP && !member.getDraining());
  }

  private void require(boolean condition, String obstacle) {
    if (!condition) {
      obstacles.add(obstacle);
    }
  }

  private AdminGrpc.AdminBlockingStub admin(TestNode node) {
    var channel =
        channels.computeIfAbsent(
            node.name(), _ -> LocalControlServer.connect(node.data().resolve("admin.sock")));
    return AdminGrpc.newBlockingStub(channel).withDeadlineAfter(TestCluster.TIMEOUT);
  }

  @Override
  public void close() {
    channels.values().forEach(ManagedChannel::shutdownNow);
  }
}
