package io.swarmdns.server.daemon;

import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.zone.store.Freshness;
import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;

/// Tracks the state that the node reports to load balancers and orchestrators. Thread-safe.
final class NodeStateTracker {
  /// How long a restarted node waits for a leader before it accepts queries from load balancers
  /// anyway. Without a quorum no node becomes READY, but the stored zones are better than no
  /// answers.
  static final Duration LEADER_WAIT = Duration.ofSeconds(30);

  private final LongSupplier nanoTime;
  private NodeState state = NodeState.SETUP;
  private long enteredNanos;
  private boolean isListening;
  private boolean hasServed;
  private boolean isStopping;

  NodeStateTracker(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  synchronized NodeState state() {
    return isStopping ? NodeState.DRAINING : state;
  }

  synchronized void enter(NodeState next) {
    state = next;
    enteredNanos = nanoTime.getAsLong();
    hasServed |= next == NodeState.READY;
    notifyAll();
  }

  /// Records that all ports are open. The HTTP API can open after the node has become READY.
  synchronized void markListening() {
    isListening = true;
  }

  /// Reports DRAINING from now on, and returns whether load balancers may still be sending queries.
  synchronized boolean beginShutdown() {
    isStopping = true;
    return hasServed;
  }

  /// Returns whether the node should receive queries. Unlike READY, this remains true while the
  /// node is behind the leader, because the node then relays queries.
  ///
  /// @param lagsWithoutLeader whether the node is behind only in placement groups in which it finds
  ///   no leader
  synchronized boolean isServing(Freshness freshness, boolean lagsWithoutLeader) {
    if (!isListening || state() != NodeState.INITIALIZE) {
      return isListening && state() == NodeState.READY;
    }
    // Zones count as current in this state only if no node with newer data is reachable.
    hasServed |=
        (freshness == Freshness.CURRENT || lagsWithoutLeader)
            && nanoTime.getAsLong() - enteredNanos >= LEADER_WAIT.toNanos();
    return hasServed && freshness != Freshness.STARTING;
  }

  /// @throws IOException if the node is not READY within `max`
  synchronized void awaitReady(Duration max) throws IOException, InterruptedException {
    long end = nanoTime.getAsLong() + max.toNanos();
    while (state() != NodeState.READY) {
      long left = Duration.ofNanos(end - nanoTime.getAsLong()).toMillis();
      if (left <= 0) {
        throw new IOException(
            "the node is not ready after " + max.toSeconds() + " s: its state is still " + state());
      }
      wait(left);
    }
  }
}
