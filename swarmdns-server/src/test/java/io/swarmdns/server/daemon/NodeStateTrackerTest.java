package io.swarmdns.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.zone.store.Freshness;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeStateTrackerTest {
  private long nanos;
  private final NodeStateTracker tracker = new NodeStateTracker(() -> nanos);

  @BeforeEach
  void openPorts() {
    tracker.markListening();
  }

  @Test
  void aNodeDoesNotServeBeforeAllItsPortsAreOpen() {
    var starting = new NodeStateTracker(() -> nanos);
    starting.enter(NodeState.READY);
    assertFalse(starting.isServing(Freshness.CURRENT, false));
  }

  @Test
  void aNodeKeepsServingWhileItIsBehindButNotAfterLosingItsLog() {
    tracker.enter(NodeState.READY);
    tracker.enter(NodeState.INITIALIZE);
    assertTrue(tracker.isServing(Freshness.BEHIND, false));
    assertFalse(tracker.isServing(Freshness.STARTING, false));
  }

  @Test
  void aRestartedNodeServesBeforeItHasCaughtUpOnlyIfItFindsNoLeader() {
    tracker.enter(NodeState.INITIALIZE);
    assertFalse(tracker.isServing(Freshness.CURRENT, false));
    nanos += NodeStateTracker.LEADER_WAIT.toNanos();
    assertFalse(tracker.isServing(Freshness.BEHIND, false));
    assertTrue(tracker.isServing(Freshness.CURRENT, false));
  }

  @Test
  void aStoppingNodeNeverBecomesReadyAgain() {
    assertFalse(tracker.beginShutdown(), "no load balancer uses a node that was never ready");
    tracker.enter(NodeState.READY);
    assertEquals(NodeState.DRAINING, tracker.state());
    assertFalse(tracker.isServing(Freshness.CURRENT, false));
  }

  @Test
  void aRestartedNodeThatCannotCatchUpServesByRelaying() {
    tracker.enter(NodeState.INITIALIZE);
    assertFalse(tracker.isServing(Freshness.BEHIND, true));
    nanos += NodeStateTracker.LEADER_WAIT.toNanos();
    assertTrue(tracker.isServing(Freshness.BEHIND, true));
  }
}
