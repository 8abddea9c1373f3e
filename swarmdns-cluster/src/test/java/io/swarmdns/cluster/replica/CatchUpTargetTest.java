package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class CatchUpTargetTest {
  private static final Duration TICK = Duration.ofMillis(250);

  private long nanos = 42;
  private final CatchUpTarget target = new CatchUpTarget(() -> nanos);

  private boolean tick(long appliedIndex, long newestIndex) {
    nanos += TICK.toNanos();
    return target.isReached(appliedIndex, newestIndex);
  }

  @Test
  void aNodeThatIsAlwaysSlightlyBehindHasCaughtUp() {
    assertFalse(tick(95, 100));
    assertFalse(tick(99, 110));
    assertTrue(tick(115, 120));
  }

  @Test
  void anOldTargetDoesNotCount() {
    assertFalse(tick(0, 100));
    nanos += CatchUpTarget.AGE_MAX.toNanos();
    assertFalse(tick(100, 900));
    assertTrue(tick(900, 910));
  }

  @Test
  void aTargetCountsOnlyOnce() {
    assertFalse(tick(95, 100));
    assertTrue(tick(100, 100));
    assertFalse(tick(100, 900));
  }
}
