package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class IsolatedLeaderMonitorTest {
  private long nanos;
  private int transfers;
  private final IsolatedLeaderMonitor monitor =
      new IsolatedLeaderMonitor(() -> nanos, () -> transfers++);

  private int transfersAfter(int seconds, boolean isLeader, boolean isIsolated) {
    for (int i = 0; i < seconds; i++) {
      nanos += Duration.ofSeconds(1).toNanos();
      monitor.update(isLeader, isIsolated);
    }
    return transfers;
  }

  @Test
  void onlyALeaderThatStaysIsolatedTransfers() {

    assertEquals(0, transfersAfter(100, true, false));
    assertEquals(0, transfersAfter(100, false, true));
    assertEquals(0, transfersAfter(4, true, true));
    assertEquals(1, transfersAfter(1, true, true));
  }

  @Test
  void theLeadershipDoesNotCircleIfAllNodesAreIsolated() {
    assertEquals(1, transfersAfter(5, true, true));
    assertEquals(1, transfersAfter(10, false, true));
    assertEquals(2, transfersAfter(1_000, true, true));
  }
}
