package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SlowDiskDetectorTest {
  private static final int HEARTBEAT_MILLIS = 150;

  private long millis;
  private long index;
  private final SlowDiskDetector detector =
      new SlowDiskDetector(() -> TimeUnit.MILLISECONDS.toNanos(millis));

  /// Replicates one entry, and returns whether the leader steps down.
  private boolean append(int leaderMillis, int followerMillis) {
    index++;
    for (int age = 0; age <= Math.max(leaderMillis, followerMillis); age++, millis++) {
      boolean isReplicated = age >= followerMillis;
      if ((age % HEARTBEAT_MILLIS == 0 || age == followerMillis)
          && detector.sample(1, index, age < leaderMillis ? index - 1 : index, _ -> isReplicated)) {
        return true;
      }
    }
    return false;
  }

  @ParameterizedTest
  @CsvSource({"60000, 5", "60000, 900", "2000, 5", "600, 100"})
  void aLeaderThatIsMuchSlowerStepsDownWithinSeconds(int leaderMillis, int followerMillis) {
    assertTrue(IntStream.range(0, 50).anyMatch(_ -> append(leaderMillis, followerMillis)));
    assertTrue(millis < 5_000, millis + " ms");
    assertTrue(detector.hasSteppedDownWithin(Duration.ofSeconds(1)));
    millis += 1_000;
    assertFalse(detector.hasSteppedDownWithin(Duration.ofSeconds(1)));
  }

  @ParameterizedTest
  @CsvSource({"300, 1", "2000, 2000", "4000, 2000", "60000, 60000", "5, 60000"})
  void aLeaderStaysUnlessTheOthersAreMuchFaster(int leaderMillis, int followerMillis) {
    assertFalse(IntStream.range(0, 50).anyMatch(_ -> append(leaderMillis, followerMillis)));
  }

  @Test
  void occasionalSlowSyncsDoNotAddUp() {
    assertFalse(IntStream.range(0, 50).anyMatch(_ -> append(2_000, 5) || append(5, 5)));
  }

  @Test
  void aPauseOfTheProcessIsNotASlowSync() {
    assertFalse(detector.sample(1, 1, 0, _ -> false));
    assertFalse(detector.sample(1, 1, 0, _ -> true));
    millis += 60_000;
    assertFalse(detector.sample(1, 1, 0, _ -> true));
  }

  @Test
  void aHungLeaderStepsDownSoonAfterAFollowerReturns() {
    assertTrue(append(600_000, 60_000));
    assertTrue(millis < 67_000, millis + " ms");
  }
}
