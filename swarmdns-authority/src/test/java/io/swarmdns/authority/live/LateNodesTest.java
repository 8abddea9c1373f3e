package io.swarmdns.authority.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.live.LiveWaits.Awaited;
import io.swarmdns.proto.AppliedReport;
import io.swarmdns.proto.LiveOutcome;
import io.swarmdns.proto.NodeLive;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Tests which nodes the waits of node `a` skip after node `c` has frozen.
class LateNodesTest {
  private final ProgressTracker tracker = new ProgressTracker();
  private final Map<String, String> nodes = new TreeMap<>(Map.of("a", "", "b", "", "c", ""));
  private final LiveWaits waits = new LiveWaits("a", tracker, () -> nodes);

  private void serve(long index, String... names) {
    for (var name : names) {
      tracker.recordPeer(AppliedReport.newBuilder().setNode(name).setIndex(index).build());
    }
  }

  private CompletableFuture<LiveOutcome> await(long index, Awaited awaited) {
    return waits.await(index, awaited, _ -> {});
  }

  private void miss(long index) {
    waits.expire(await(index, Awaited.EXCEPT_LATE), "timed out");
  }

  @Test
  void aNodeThatHasMissedAWaitIsSkippedAndReportedAsNotLive() {
    serve(1, "a", "b");
    miss(1);

    var next = await(2, Awaited.EXCEPT_LATE);
    serve(2, "a");
    assertFalse(next.isDone(), "b has missed no wait");
    serve(2, "b");

    var outcome = next.resultNow();
    assertFalse(outcome.getAllLive());
    assertEquals(
        List.of(true, true, false),
        outcome.getNodesList().stream().map(NodeLive::getLive).toList());
    assertEquals("has not confirmed an earlier change yet", outcome.getNodes(2).getReason());
  }

  @Test
  void aMissEndsTheOtherWaitsForThatNode() {
    serve(2, "a", "b");
    var concurrent = await(2, Awaited.EXCEPT_LATE);
    miss(1);
    assertTrue(concurrent.isDone());
  }

  @Test
  void aNodeIsAwaitedAgainOnceItHasReachedTheMissedIndex() {
    serve(5, "a", "b");
    miss(1);
    serve(1, "c");

    var next = await(5, Awaited.EXCEPT_LATE);
    assertFalse(next.isDone());
    serve(5, "c");
    assertTrue(next.resultNow().getAllLive());
  }

  @Test
  void aNodeCanBecomeLateASecondTime() {
    serve(9, "a", "b");
    miss(1);
    serve(1, "c");
    miss(5);
    assertTrue(await(9, Awaited.EXCEPT_LATE).isDone());
  }

  @Test
  void thisNodeIsNeverSkipped() {
    serve(2, "b", "c");
    miss(1);
    assertFalse(await(2, Awaited.EXCEPT_LATE).isDone());
  }

  @Test
  void aWaitForAllLiveNodesIncludesLateNodes() {
    serve(2, "a", "b");
    miss(1);
    assertFalse(await(2, Awaited.ALL_LIVE).isDone());
  }

  @Test
  void otherWaitsAndCancellationsMakeNoNodeLate() {
    serve(2, "a", "b");
    waits.expire(await(1, Awaited.ALL_LIVE), "timed out");
    waits.cancel(await(1, Awaited.EXCEPT_LATE), "cancelled");
    assertFalse(await(2, Awaited.EXCEPT_LATE).isDone());
  }

  @Test
  void aNodeThatWasNotAwaitedHasMissedNothing() {
    serve(2, "a");
    nodes.put("c", "dead");
    miss(1);
    serve(2, "b");
    nodes.put("c", "");
    assertFalse(await(2, Awaited.EXCEPT_LATE).isDone());
  }

  @Test
  void aSpentBudgetStillWaitsForTheOtherNodes() {
    var spent = ResponseBudget.remaining(Duration.ofSeconds(-5));
    assertEquals(0, spent.leftMillis());
    assertTrue(spent.finalWaitMillis() >= 150);
  }
}
