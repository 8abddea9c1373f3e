package io.swarmdns.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.peer.enrolment.NodeStatusClient.RevocationStatus;
import io.swarmdns.peer.identity.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RemovalMonitorTest {
  private static RevocationStatus revoked(String node) {
    return new RevocationStatus(node, true);
  }

  private static RevocationStatus enrolled(String node) {
    return new RevocationStatus(node, false);
  }

  @Test
  void aMajorityOfKnownNodesConfirmsRemoval() {
    var three = Set.of("a", "b", "c");
    assertFalse(RemovalMonitor.isRemoved(three, List.of()));
    assertFalse(RemovalMonitor.isRemoved(three, List.of(revoked("a"))));
    assertFalse(RemovalMonitor.isRemoved(three, List.of(revoked("a"), revoked("a"))));
    assertFalse(RemovalMonitor.isRemoved(three, List.of(revoked("x"), revoked("y"))));
    assertTrue(RemovalMonitor.isRemoved(three, List.of(revoked("a"), revoked("b"), enrolled("c"))));
    assertFalse(RemovalMonitor.isRemoved(Set.of("a", "b"), List.of(revoked("a"), enrolled("b"))));
    assertTrue(RemovalMonitor.isRemoved(Set.of("a"), List.of(revoked("a"))));
  }

  @Test
  void withoutKnownNodesUnanimousRepliesConfirmRemoval() {
    assertFalse(RemovalMonitor.isRemoved(Set.of(), List.of()));
    assertTrue(RemovalMonitor.isRemoved(Set.of(), List.of(revoked("a"))));
    assertFalse(RemovalMonitor.isRemoved(Set.of(), List.of(revoked("a"), enrolled("b"))));
  }

  @Test
  void peersArePolledPeriodicallyWithoutALeader() {
    var asked = new AtomicInteger();
    var removals = new AtomicInteger();
    long[] nanos = {7};
    var at = new HostPort("192.0.2.1", 7530);
    var answers = Map.of(at, revoked("a"));
    var watch =
        new RemovalMonitor(
            port -> {
              asked.incrementAndGet();
              return Optional.ofNullable(answers.get(port));
            },
            () -> Set.of("a"),
            () -> List.of(at, at),
            Runnable::run,
            () -> nanos[0],
            removals::incrementAndGet);
    watch.check(RemovalMonitor.SILENCE_MIN.minusMillis(1));
    assertEquals(0, asked.get());
    watch.check(RemovalMonitor.SILENCE_MIN);
    watch.check(Duration.ofDays(1));
    assertEquals(1, asked.get());
    assertEquals(1, removals.get());
    nanos[0] += RemovalMonitor.POLL_INTERVAL.toNanos();
    watch.check(Duration.ofDays(1));
    assertEquals(2, asked.get());
  }
}
