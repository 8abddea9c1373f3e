package org.apache.ratis.server.impl;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.RaftServer;

/// The thread that times elections, at a server without a vote.
///
/// When a listener is promoted, Ratis waits for that thread to end, and holds the server's lock
/// meanwhile. If the thread has just woken up, it waits for the lock: the server then takes no
/// entry any more and gives no vote, and counts as a voter. A listener never stands for election,
/// so the thread can end beforehand; Ratis starts another with the promotion.
///
/// Stands in Ratis' package because what it mends is not to be reached from outside. Belongs to the
/// version of Ratis that the root pom names. Thread-safe.
public final class ListenerTimer {
  private ListenerTimer() {}

  /// Ends it. To be called before a server is told of members; does nothing where it has a vote.
  ///
  /// @param division of a Ratis server
  public static void end(RaftServer.Division division) {
    if (division instanceof RaftServerImpl server) {
      stop(server).join();
    }
  }

  private static CompletableFuture<Void> stop(RaftServerImpl server) {
    synchronized (server) { // as Ratis does while it changes the role
      return server
          .getRole()
          .getFollowerState()
          .filter(_ -> server.getInfo().isListener())
          .map(FollowerState::stopRunning)
          .orElseGet(() -> CompletableFuture.completedFuture(null));
    }
  }
}
