package io.swarmdns.authority.settings;

import static io.swarmdns.testkit.time.AlwaysTrustedClock.trustedAt;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetentionTimeTest {
  private static final long DAY = Duration.ofDays(1).toMillis();
  private static final long START = 20_000 * DAY;
  private final RetentionTime first = RetentionTime.start(START, START);

  private static long ageDays(RetentionTime time, long stamp, long dateMillis) {
    return (time.state().getRetentionMillis() - time.createdMillis(stamp, dateMillis)) / DAY;
  }

  @Test
  void aJumpCountsAsOneDayUnlessItIsConfirmed() {
    assertEquals(
        1, ageDays(first.advance(trustedAt(START + 400 * DAY)), first.stamp(START), START));
    assertEquals(400, ageDays(first.confirm(START + 400 * DAY), first.stamp(START), START));
  }

  @Test
  void aConfirmationDoesNotAgeTheDataFromAfterTheJump() {
    var confirmed = first.confirm(START + 400 * DAY);
    for (long date : List.of(0L, START + 400 * DAY, START + 9_000 * DAY)) {
      assertEquals(0, ageDays(confirmed, first.stamp(date), date));
    }
  }

  @Test
  void theReturnFrom1970IsNoJumpToConfirm() {
    assertEquals(
        3,
        ageDays(first.advance(trustedAt(0)).confirm(START + 3 * DAY), first.stamp(START), START));
  }

  @Test
  void dataOfEarlierReleasesAgesFromItsDateOrFromTheUpgrade() {
    var later = first.advance(trustedAt(START + DAY)).advance(trustedAt(START + 2 * DAY));
    assertEquals(12, ageDays(later, 0, START - 10 * DAY));
    assertEquals(1, ageDays(later, 0, START + 400 * DAY));
  }

  @Test
  void aDeletionNeverAppearsLaterThanItWas() {
    assertEquals(START, first.deletionAt(START + 400 * DAY).getEarliestMillis());
  }
}
