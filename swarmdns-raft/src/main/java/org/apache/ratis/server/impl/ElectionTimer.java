package org.apache.ratis.server.impl;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.Timestamp;

/// Reads and controls a follower's election timer.
///
/// This class is in a Ratis package because it needs package-private access. It is specific to the
/// Ratis version in the root POM. Thread-safe.
public final class ElectionTimer {
  private ElectionTimer() {}

  /// A follower's leader, and the last restart of its election timer.
  public record Contact(RaftPeerId leader, long term, Timestamp time) {
    /// Returns the time since the contact.
    public Duration silence() {
      return Duration.ofNanos(time.elapsedTime().toLong(TimeUnit.NANOSECONDS));
    }
  }

  /// Records a heartbeat without taking a lock. Returns false if the server follows no leader.
  public static boolean restart(RaftServer.Division division) {
    // Unlike the types for AppendEntries, this type changes nothing but the time.
    return ((RaftServerImpl) division)
        .updateLastRpcTime(FollowerState.UpdateType.REQUEST_VOTE)
        .isPresent();
  }

  /// Returns the last contact with the leader, without taking a lock. The result is empty unless
  /// the server is a voting follower that knows a leader, and is not processing one of its
  /// requests.
  public static Optional<Contact> lastContact(RaftServer.Division division) {
    var server = (RaftServerImpl) division;
    var leader = server.getInfo().getLeaderId();
    var follower = idleFollower(server);
    if (leader == null || follower.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Contact(leader, server.getInfo().getCurrentTerm(), follower.get().getLastRpcTime()));
  }

  /// Makes the server forget its leader, unless there has been another contact. Ratis then grants
  /// pre-votes, although its own timeout has not expired.
  ///
  /// @return whether the leader was forgotten
  public static boolean forgetLeader(RaftServer.Division division, Contact last) {
    var server = (RaftServerImpl) division;
    synchronized (server) { // Ratis holds this lock while changing the leader.
      if (!lastContact(server).equals(Optional.of(last))) {
        return false;
      }
      server.getState().setLeader(null, "the leader is silent");
      return true;
    }
  }

  /// Starts an election with a pre-vote, unless the server has found a leader or a later term.
  public static void startElection(RaftServer.Division division, long term) {
    var server = (RaftServerImpl) division;
    synchronized (server) { // Ratis holds this lock while changing the role.
      if (idleFollower(server).isPresent()
          && server.getInfo().getLeaderId() == null
          && server.getInfo().getCurrentTerm() == term) {
        server.changeToCandidate(false);
      }
    }
  }

  private static Optional<FollowerState> idleFollower(RaftServerImpl server) {
    return server.isRunning() && server.getInfo().isFollower()
        ? server.getRole().getFollowerState().filter(follower -> follower.getOutstandingOp() == 0)
        : Optional.empty();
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
