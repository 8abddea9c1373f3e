package org.apache.ratis.server.impl;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;

/// Works around a Ratis bug that affects the listeners (non-voting members) that the current leader
/// has added.
///
/// Ratis marks a new member as caught up when its configuration change completes, but only if the
/// member is a voter. A listener stays marked as new for the rest of the leader's term. The next
/// configuration change then waits for that listener, even if it is down. If that change fails
/// because of another node, the leader stops replicating to all such listeners.
///
/// This class is in a Ratis package because it needs package-private access. It is specific to the
/// Ratis version in the root POM. Thread-safe.
public final class StagedListeners {
  private StagedListeners() {}

  /// Marks all listeners in the current configuration as caught up. Call this method before each
  /// membership change. Does nothing unless the server is the leader.
  public static void settle(RaftServer.Division division) {
    if (division instanceof RaftServerImpl server) {
      synchronized (server) { // Ratis holds this lock while starting a change.
        var members = server.getRaftConf();
        server
            .getRole()
            .getLeaderState()
            .ifPresent(leader ->
                leader
                    .getLogAppenders()
                    .map(LogAppender::getFollower)
                    .filter(FollowerInfoImpl.class::isInstance)
                    .map(FollowerInfoImpl.class::cast)
                    .filter(
                        follower -> members.containsInConf(follower.getId(), RaftPeerRole.LISTENER))
                    .forEach(FollowerInfoImpl::catchUp));
      }
    }
  }
}
