package io.swarmdns.cluster.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.peer.enrolment.NodeStatusClient.ClockOffset;
import io.swarmdns.peer.identity.HostPort;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClockSkewMonitorTest {
  private static final Duration DAYS = Duration.ofDays(27);

  private final Map<HostPort, ClockOffset> clocks = new HashMap<>();
  private final HostPort n2 = new HostPort("192.0.2.2", 7530);
  private final HostPort n3 = new HostPort("192.0.2.3", 7530);
  private final ClockSkewMonitor peers =
      new ClockSkewMonitor(
          "n1",
          () -> List.of(n2, n3),
          control -> Optional.ofNullable(clocks.get(control)),
          Runnable::run);

  @Test
  void aNodeDetectsThatItsClockIsAhead() {
    clocks.put(n2, new ClockOffset("n2", DAYS.negated()));
    clocks.put(n3, new ClockOffset("n3", DAYS.negated()));
    assertFalse(peers.poll().mayIssue("n1"));
    assertEquals(Set.of("n1"), peers.last().skewedNodes().keySet());
    clocks.put(n2, new ClockOffset("n2", Duration.ZERO));
    clocks.put(n3, new ClockOffset("n3", Duration.ofMillis(-7)));
    assertTrue(peers.poll().mayIssue("n1"));
    assertEquals(Optional.empty(), peers.last().warning());
  }

  @Test
  void withoutRepliesOnlyTheLocalClockIsKnown() {
    assertEquals(Map.of("n1", Duration.ZERO), peers.poll().offsets());
    clocks.put(n3, new ClockOffset("n3", DAYS));
    assertTrue(peers.poll().mayIssue("n1"), "the earlier clock may issue certificates");
  }
}
