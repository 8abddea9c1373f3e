package org.apache.ratis.server.impl;

import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;

/// Controls a follower's election timer.
///
/// This class is in a Ratis package because it needs package-private access. It is specific to the
/// Ratis version in the root POM. Thread-safe.
public final class ElectionTimer {
  private ElectionTimer() {}

  /// Records a heartbeat without taking a lock. Returns false if the server follows no leader.
  public static boolean restart(RaftServer.Division division) {
    // Unlike the types for AppendEntries, this type changes nothing but the time.
    return ((RaftServerImpl) division)
        .updateLastRpcTime(FollowerState.UpdateType.REQUEST_VOTE)
        .isPresent();
  }

  /// Starts an election after one election timeout, unless a leader is in contact then. Does not
  /// block.
  ///
  /// Ratis only checks for silence after each sleep of a whole timeout, so it can take two
  /// timeouts. That tolerance suits a slow leader, but wastes time if the leader's process has
  /// ended.
  public static void startExactTimeout(RaftServer.Division division) {
    var server = (RaftServerImpl) division;
    Thread.ofPlatform()
        .daemon()
        .name(server.getId() + "-election-timer")
        .start(() -> {
          try {
            server.getRandomElectionTimeout().sleep();
            startElectionIfSilent(server);
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        });
  }

  /// Applies the conditions of the timer of Ratis, with the minimum timeout.
  private static void startElectionIfSilent(RaftServerImpl server) {
    synchronized (server) { // Ratis holds this lock while changing the role.
      var follower = server.getRole().getFollowerState().orElse(null);
      if (follower != null
          && server.isRunning()
          && server.getInfo().isFollower()
          && follower.getOutstandingOp() == 0
          && !follower.isCurrentLeaderValid()
          && !follower.lostMajorityHeartbeatsRecently()) {
        server.changeToCandidate(false);
      }
    }
  }

  /// Starts an election at once if no other member votes, because no other leader can exist.
  public static void skipIfSoleVoter(RaftServer.Division division) {
    var server = (RaftServerImpl) division;
    synchronized (server) { // Ratis holds this lock while changing the role.
      var voters =
          server.getRaftConf().getAllPeers(RaftPeerRole.FOLLOWER).stream()
              .map(RaftPeer::getId)
              .toList();
      if (voters.equals(List.of(server.getId()))
          && server.getInfo().isFollower()
          && server.isRunning()) {
        server.changeToCandidate(false);
      }
    }
  }
}
