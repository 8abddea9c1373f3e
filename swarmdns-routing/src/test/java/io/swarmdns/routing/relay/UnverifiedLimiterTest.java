package io.swarmdns.routing.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class UnverifiedLimiterTest {
  private static final long MS = 1_000_000;
  private static final int PER_SECOND = 20_000;

  private long now = Long.MAX_VALUE - 100 * MS; // nanoTime may overflow
  private final UnverifiedLimiter limiter = new UnverifiedLimiter(PER_SECOND, now);

  /// Acquires all available permits during one simulated second, and returns their number.
  private int acquireForASecond() {
    int taken = 0;
    for (int i = 0; i < 1_000; i++) {
      now += MS;
      for (int left = limiter.available(now); left > 0; left--) {
        limiter.acquire(now);
        taken++;
      }
    }
    return taken;
  }

  @Test
  void aFloodIsRelayedAtTheRateThatIsSet() {
    assertEquals(PER_SECOND, acquireForASecond(), PER_SECOND * 0.03);
    assertEquals(PER_SECOND, acquireForASecond(), PER_SECOND * 0.01);
  }

  @Test
  void theBurstIsAFiftiethOfASecond() {
    now += 60_000 * MS;
    assertEquals(PER_SECOND / 50, limiter.available(now), 1);
  }

  @Test
  void anOverdraftIsRepaid() {
    int most = limiter.available(now);
    for (int i = 0; i < 2 * most; i++) {
      limiter.acquire(now);
    }
    now += 19 * MS;
    assertEquals(0, limiter.available(now));
    now += 2 * MS;
    assertTrue(limiter.available(now) > 0);
  }

  @Test
  void theRateDropsUnderOverloadAndRecovers() {
    for (int i = 0; i < 20; i++) {
      limiter.overloaded(now);
      now += 100 * MS;
    }
    assertTrue(acquireForASecond() < PER_SECOND / 2);
    now += 2_000 * MS;
    assertEquals(PER_SECOND, acquireForASecond(), PER_SECOND * 0.03);
  }

  @Test
  void simultaneousOverloadRepliesReduceTheRateOnce() {
    int before = limiter.available(now);
    for (int i = 0; i < 100; i++) {
      limiter.overloaded(now);
    }
    assertEquals(before / 2.0, limiter.available(now), 1);
  }
}
