package io.swarmdns.admin.zone.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.live.ResponseBudget;
import io.swarmdns.proto.Wait;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LiveWaitTest {
  @Test
  void theTimeOfTheCommitCountsAgainstABudget() {
    long millis = new LiveWait(Wait.LIVE, 60_000, true).timeoutMillis(Duration.ofSeconds(20));
    assertTrue(millis > 10_000 && millis <= 40_000, millis + " ms");
  }

  @Test
  void aSpentBudgetLeavesTheMinimumWait() {
    assertEquals(
        ResponseBudget.remaining(Duration.ZERO).finalWaitMillis(),
        new LiveWait(Wait.LIVE, 1_200, true).timeoutMillis(Duration.ofSeconds(20)));
  }

  @Test
  void anOrdinaryWaitStartsAtTheCommit() {
    assertEquals(
        60_000, new LiveWait(Wait.LIVE, 60_000, false).timeoutMillis(Duration.ofSeconds(20)));
  }
}
