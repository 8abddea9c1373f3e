package io.swarmdns.cluster.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class MajorityClockTest {
  private static final long HOUR = 3_600_000;

  private long elapsed;
  private long ownError;
  private List<Long> otherErrors = List.of(0L, 0L);
  private final MajorityClock clock =
      new MajorityClock(
          () -> Instant.ofEpochMilli(elapsed + ownError),
          () -> Instant.ofEpochMilli(elapsed),
          () -> otherErrors);

  private void assertErrorAfterAMinute(long error) {
    elapsed += 60_000;
    assertEquals(OptionalLong.of(elapsed + error), clock.millis(2));
  }

  @Test
  void oneWrongClockAmongThreeHasNoEffect() {
    ownError = HOUR;
    assertErrorAfterAMinute(0);
    ownError = -HOUR;
    assertErrorAfterAMinute(0);
    ownError = 0;
    otherErrors = List.of(HOUR, 0L);
    assertErrorAfterAMinute(0);
  }

  @Test
  void aStepBetweenTwoReadingsHasNoEffect() {
    assertErrorAfterAMinute(0);
    ownError = HOUR;
    assertEquals(OptionalLong.of(elapsed), clock.millis(2));
  }

  @Test
  void ofTwoClocksTheSlowerOneCounts() {
    otherErrors = List.of(HOUR);
    assertErrorAfterAMinute(0);
    ownError = 2 * HOUR;
    assertErrorAfterAMinute(HOUR);
  }

  @Test
  void anIsolatedVoterHasNoTime() {
    otherErrors = List.of();
    assertEquals(OptionalLong.empty(), clock.millis(2));
    assertEquals(OptionalLong.of(0), clock.millis(1));
  }
}
