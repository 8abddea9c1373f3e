package io.swarmdns.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class IsolatedLeaderMonitorTest {
  private long nanos;
  private int transfers;
  private final IsolatedLeaderMonitor monitor =
      new IsolatedLeaderMonitor(() -> nanos, () -> transfers++);

  private int transfersAfter(int seconds, boolean isLeader, int voters, int alive) {
    for (int i = 0; i < seconds; i++) {
      nanos += Duration.ofSeconds(1).toNanos();
      monitor.update(isLeader, voters, alive);
    }
    return transfers;
  }

  @Test
  void onlyALeaderThatStaysIsolatedTransfers() {
    assertEquals(0, transfersAfter(100, true, 1, 1));
    assertEquals(0, transfersAfter(100, true, 3, 2));
    assertEquals(0, transfersAfter(100, false, 3, 1));
    assertEquals(0, transfersAfter(4, true, 3, 1));
    assertEquals(1, transfersAfter(1, true, 3, 1));
  }

  @Test
  void theLeadershipDoesNotCircleIfAllNodesAreIsolated() {
    assertEquals(1, transfersAfter(5, true, 3, 1));
    assertEquals(1, transfersAfter(10, false, 3, 1));
    assertEquals(2, transfersAfter(1_000, true, 3, 1));
  }
}
