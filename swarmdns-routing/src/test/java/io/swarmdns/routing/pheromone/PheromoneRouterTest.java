package io.swarmdns.routing.pheromone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.NoSuchElementException;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PheromoneRouterTest {
  private static final long MS = 1_000_000;
  private static final int[] ALL = {0, 1, 2};

  private final PheromoneRouter router =
      new PheromoneRouter(RouterConstants.STANDARD, new SplittableRandom(20_260_725));
  private long now = 1_000 * MS;

  @BeforeEach
  void threeEqualPeers() {
    for (int peer : ALL) {
      assertEquals(peer, router.add(4, now));
      report(peer, MS, 0);
    }
  }

  private void report(int peer, long serviceNanos, int queue) {
    router.scouted(peer, now, MS / 2, serviceNanos, queue);
  }

  private void send(int peer) {
    router.sent(peer, now);
    now += MS;
    router.answered(peer, now, MS, MS / 2, MS, 0);
  }

  private void fail(int peer, RelayFailure reason) {
    router.sent(peer, now);
    now += MS;
    router.failed(peer, now, reason);
  }

  private boolean isEverChosen(int peer) {
    for (int i = 0; i < 100; i++) {
      if (router.choose(ALL, PheromoneRouter.NO_PEER, now) == peer) {
        return true;
      }
    }
    return false;
  }

  @Test
  void theLeastDelayIsChosen() {
    report(0, 4 * MS, 0);
    report(1, MS, 20);
    assertEquals(2, router.choose(ALL, PheromoneRouter.NO_PEER, now));
  }

  @Test
  void equalPeersAreAllChosen() {
    for (int peer : ALL) {
      assertTrue(isEverChosen(peer));
    }
  }

  @Test
  void aReportedQueueDecaysTowardsTheMean() {
    report(0, MS, 40);
    assertFalse(isEverChosen(0));
    double fresh = router.pheromones(now).get(0).queue();
    now += 1_000 * MS;
    assertTrue(router.pheromones(now).get(0).queue() < fresh / 10);
  }

  @Test
  void sentQueriesCountUntilAReportIncludesThem() {
    for (int i = 0; i < 8; i++) {
      router.sent(0, now);
    }
    assertFalse(isEverChosen(0));
    now += 2 * MS;
    report(0, MS, 0);
    assertEquals(0, router.pheromones(now).get(0).queue(), 1e-9);
  }

  @Test
  void aSilentPeersExpectedDelayIsAtLeastItsSilence() {
    router.sent(0, now);
    now += 30 * MS;
    assertEquals(30.0 * MS, router.pheromones(now).get(0).expectedNanos(), 1);
    assertFalse(isEverChosen(0));
  }

  /// The network time plus the service time is 1.5 ms, so a query is late after 6 ms.
  @Test
  void aQueryIsLateAfterFourTimesTheExpectedDelay() {
    long sent = now;
    router.sent(0, sent);
    assertEquals(sent + 6 * MS, router.lateNanos(0, sent, now));
    now += 5 * MS;
    report(0, MS, 0);
    assertEquals(now + 6 * MS, router.lateNanos(0, sent, now));
  }

  @Test
  void moreQueriesToASilentPeerDoNotPostponeLateness() {
    for (int i = 0; i < 100; i++) {
      router.sent(0, now);
    }
    assertEquals(now + 6 * MS, router.lateNanos(0, now, now));
  }

  @Test
  void aReportClearsTheTimeoutPenaltyButNotTheErrorPenalty() {
    fail(0, RelayFailure.TIMEOUT);
    fail(1, RelayFailure.ERROR);
    for (int i = 0; i < 50; i++) {
      report(0, MS, 0);
      report(1, MS, 0);
    }
    assertTrue(router.pheromones(now).get(0).failureRate() < 0.001);
    assertTrue(router.pheromones(now).get(1).failureRate() > 0.05);
  }

  @Test
  void theThirdFailureInARowEjectsAtOnce() {
    for (int i = 0; i < 3; i++) {
      fail(0, RelayFailure.TIMEOUT);
    }
    assertFalse(isEverChosen(0));
    assertTrue(router.pheromones(now).get(0).ejectedUntilNanos() > now);
  }

  @Test
  void aPeerThatWasSilentComesBackWithItsFirstAnswerToAScout() {
    for (int i = 0; i < 3; i++) {
      fail(0, RelayFailure.DISCONNECTED);
    }
    now += 20_000 * MS;
    assertFalse(isEverChosen(0));
    assertEquals(0, router.nextScout(now));
    report(0, MS, 0);
    assertTrue(isEverChosen(0));
  }

  @Test
  void noMoreThanAThirdIsEjected() {
    for (int i = 0; i < 3; i++) {
      fail(0, RelayFailure.TIMEOUT);
      fail(1, RelayFailure.TIMEOUT);
    }
    long ejected =
        router.pheromones(now).stream().filter(trail -> trail.ejectedUntilNanos() > now).count();
    assertEquals(1, ejected);
  }

  @Test
  void whereAllCandidatesAreEjectedOneIsTriedAllTheSame() {
    for (int i = 0; i < 3; i++) {
      fail(0, RelayFailure.TIMEOUT);
    }
    assertEquals(0, router.choose(new int[] {0}, PheromoneRouter.NO_PEER, now));
  }

  @Test
  void aPeerThatFailsFastDoesNotAttractQueries() {
    for (int i = 0; i < 20; i++) {
      fail(0, RelayFailure.ERROR);
      send(0);
    }
    report(0, MS / 100, 0);
    assertFalse(isEverChosen(0));
  }

  @Test
  void overloadEjectsNobody() {
    for (int i = 0; i < 10; i++) {
      fail(0, RelayFailure.OVERLOAD);
    }
    assertTrue(router.pheromones(now).get(0).ejectedUntilNanos() <= now);
  }

  @Test
  void aDrainingPeerIsTheLastResort() {
    router.drain(0);
    assertFalse(isEverChosen(0));
    router.drain(1);
    router.drain(2);
    assertNotEquals(PheromoneRouter.NO_PEER, router.choose(ALL, PheromoneRouter.NO_PEER, now));
    router.undrain(1);
    assertEquals(1, router.choose(ALL, PheromoneRouter.NO_PEER, now));
  }

  @Test
  void anExcludedPeerIsNotChosen() {
    for (int i = 0; i < 100; i++) {
      assertNotEquals(1, router.choose(ALL, 1, now));
    }
  }

  @Test
  void retriesAreATenthOfTheQueries() {
    int retries = 0;
    for (int i = 0; i < 1_000; i++) {
      send(0);
      retries += router.mayRetry() ? 1 : 0;
    }
    assertEquals(100, retries, 12);
  }

  private int scoutsInTenSeconds(IntConsumer reply) {
    int scouts = 0;
    for (int i = 0; i < 1_000; i++) {
      now += 10 * MS;
      int slot = router.nextScout(now);
      if (slot != PheromoneRouter.NO_PEER) {
        scouts++;
        reply.accept(slot);
      }
    }
    return scouts;
  }

  @Test
  void withoutQueriesScoutsGoOutTwiceASecond() {
    assertEquals(20, scoutsInTenSeconds(slot -> router.scouted(slot, now, MS, MS, 0)), 1);
  }

  @Test
  void withoutQueriesFailingPeersGetAtMostFourScoutsPerSecond() {
    for (int i = 0; i < 3; i++) {
      router.scoutFailed(0, now, RelayFailure.TIMEOUT);
    }
    assertEquals(
        40, scoutsInTenSeconds(slot -> router.scoutFailed(slot, now, RelayFailure.ERROR)), 1);
  }

  @Test
  void aPeerThatIsSaturatedByDirectQueriesIsAvoided() {
    long[] cpuNanos = {0};
    var direct = new LoopUtilization(cpuNanos::clone);
    assertEquals(0, direct.queue(now));
    now += 100 * MS;
    cpuNanos[0] += 99 * MS;
    assertEquals(99, direct.queue(now));
    for (int slot : ALL) {
      router.scouted(slot, now, MS, MS, slot == 0 ? direct.queue(now) : 0);
    }
    assertFalse(isEverChosen(0));
    assertEquals(0, direct.queue(now + 100 * MS));
  }

  @Test
  void aNewPeerStartsWithAverageEstimates() {
    for (int peer : ALL) {
      report(peer, 8 * MS, 0);
    }
    int added = router.add(16, now);
    assertEquals(8.0 * MS, router.pheromones(now).get(added).serviceNanos(), 1);
  }

  @Test
  void slotsOfRemovedPeersAreReused() {
    router.remove(1);
    assertFalse(isEverChosen(1));
    router.answered(1, now, MS, 0, MS, 0); // a late answer from the removed peer
    assertThrows(NoSuchElementException.class, () -> router.sent(1, now));
    assertEquals(1, router.add(4, now));
  }

  @Test
  void aQueryAllocatesNothing() {
    relay(100_000);
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    relay(100_000);
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;
    assertTrue(allocated < 10_000, () -> allocated + " bytes for 100,000 queries");
  }

  private void relay(int queries) {
    for (int i = 0; i < queries; i++) {
      int peer = router.choose(ALL, PheromoneRouter.NO_PEER, now);
      router.sent(peer, now);
      int scouted = router.nextScout(now);
      now += MS / 10;
      router.answered(peer, now, MS / 10, MS / 20, MS, 1);
      if (scouted != PheromoneRouter.NO_PEER) {
        router.scouted(scouted, now, MS / 10, MS, 1);
      }
    }
  }
}
