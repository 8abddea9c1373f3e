package io.swarmdns.server.warning;

import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class CpuStarvationTest {
  private long nanos;
  private final CpuStarvation starvation = new CpuStarvation(() -> nanos);

  private boolean isStarvedAfter(int samples, long lateMillis) {
    for (int i = 0; i < samples; i++) {
      nanos += CpuStarvation.INTERVAL.plusMillis(lateMillis).toNanos();
      starvation.sample();
    }
    return starvation.warning().isPresent();
  }

  @Test
  void onlyRepeatedDelaysAreStarvation() {
    assertFalse(isStarvedAfter(1, 60_000));
    assertFalse(isStarvedAfter(20, 50));
    assertTrue(isStarvedAfter(6, 200));
    assertRaised("cpu", starvation.warning());
    assertTrue(isStarvedAfter(12, 0));
    assertFalse(isStarvedAfter(4, 0));
  }
}
