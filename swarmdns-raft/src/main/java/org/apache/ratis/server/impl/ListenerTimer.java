package org.apache.ratis.server.impl;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.RaftServer;

/// Works around a Ratis deadlock by stopping the election timer thread of a listener (a non-voting
/// member) before its promotion.
///
/// To promote a listener, Ratis waits for that thread to exit while holding the server's lock. If
/// the thread has just woken up, it waits for the same lock. The server then accepts no entries and
/// grants no votes, but still counts as a voter. A listener never starts an election, so the thread
/// can safely be stopped early. Ratis starts a new thread on promotion.
///
/// This class is in a Ratis package because it needs package-private access. It is specific to the
/// Ratis version in the root POM. Thread-safe.
public final class ListenerTimer {
  private ListenerTimer() {}

  /// Stops the election timer thread if the server is a listener, and otherwise does nothing. Call
  /// this method before the server receives a configuration entry.
  public static void end(RaftServer.Division division) {
    if (division instanceof RaftServerImpl server) {
      stop(server).join();
    }
  }

  private static CompletableFuture<Void> stop(RaftServerImpl server) {
    synchronized (server) { // Ratis holds this lock while changing the role.
      return server
          .getRole()
          .getFollowerState()
          .filter(_ -> server.getInfo().isListener())
          .map(FollowerState::stopRunning)
          .orElseGet(() -> CompletableFuture.completedFuture(null));
    }
  }
}
