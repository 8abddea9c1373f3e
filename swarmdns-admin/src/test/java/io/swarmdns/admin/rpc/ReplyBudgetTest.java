package io.swarmdns.admin.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.peer.channel.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/// With this budget, a request starts with 100 bytes, and a credential may hold 800.
class ReplyBudgetTest {
  private static final int TOTAL_BYTES = 1_600;

  private ReplyBudget budget = new ReplyBudget(TOTAL_BYTES, Duration.ZERO);

  private ReplyBudget.Reservation open(String key) {
    return budget.open(new Caller.KeyHolder(key));
  }

  private List<ReplyBudget.Reservation> admit(String key, int count) throws InterruptedException {
    var all = new ArrayList<ReplyBudget.Reservation>();
    for (int i = 0; i < count; i++) {
      all.add(open(key));
      all.getLast().admit();
    }
    return all;
  }

  private static void assertRejected(String reason, Executable request) {
    var status = assertThrows(StatusRuntimeException.class, request).getStatus();
    assertEquals(Status.Code.RESOURCE_EXHAUSTED, status.getCode());
    assertTrue(String.valueOf(status.getDescription()).contains(reason), status::toString);
  }

  @Test
  void oneCredentialLeavesMemoryForOthers() throws Exception {
    var greedy = admit("greedy", 4);
    assertRejected("this credential", open("greedy")::admit);
    greedy.getFirst().add(250);
    assertRejected("this credential", () -> greedy.getLast().add(51));
    assertRejected("this credential", () -> open("greedy").admitForwarded(0));

    admit("other", 4);
    assertEquals(1_200, budget.usedBytes());
  }

  @Test
  void clientsLeaveMemoryForTheCallsOfOtherNodes() throws Exception {
    for (var key : List.of("a", "b", "c")) {
      admit(key, 4);
    }
    assertRejected("use another node", open("d")::admit);

    for (int i = 0; i < 4; i++) {
      open("a").admitForwarded(0);
    }
    assertRejected("use another node", () -> open("d").admitForwarded(0));
    assertEquals(0, budget.waiting());
  }

  @Test
  void aReplyThatCanNeverFitIsNotWorthARetry() {
    var reservation = open("a");
    reservation.add(400);

    assertRejected("request less data", () -> reservation.add(1));
    assertEquals(0, budget.usedBytes());
  }

  @Test
  void aRequestDoesNotWaitForItself() throws Exception {
    admit("a", 4).getFirst().admit();

    assertEquals(400, budget.usedBytes());
  }

  @Test
  void aLargeEstimateRunsAloneAndLeavesMemoryForOthers() throws Exception {
    var large = open("a");
    large.admit(1_000);
    assertEquals(700, budget.usedBytes());

    assertRejected("this credential", () -> open("a").admit(1_000));
    assertRejected("use another node", () -> open("b").admit(1_000));
    admit("b", 4).forEach(ReplyBudget.Reservation::close);

    large.close();
    open("b").admit(1_000);
  }

  @Test
  void anEstimateAboveTheWholeBudgetIsNotWorthARetry() {
    assertRejected("request less data", () -> open("a").admit(TOTAL_BYTES + 1));
  }

  @Test
  void aSmallStepDoesNotWait() throws Exception {
    admit("a", 4);
    open("a").admitStep(100);

    assertEquals(400, budget.usedBytes());
  }

  @Test
  void requestsWithALargeStepDoNotWaitForEachOther() throws Exception {
    budget = new ReplyBudget(TOTAL_BYTES, Duration.ofHours(1));
    var steps = new ArrayList<Future<?>>();
    for (var request : admit("a", 4)) {
      var step =
          new FutureTask<>(() -> {
            try (request) {
              request.admitStep(1_000);
              return true;
            }
          });
      Thread.startVirtualThread(step);
      steps.add(step);
    }

    for (var step : steps) {
      step.get();
    }
    assertEquals(0, budget.usedBytes());
  }

  @Test
  void theLastOwnerReleasesTheMemory() throws Exception {
    var reservation = admit("a", 1).getFirst();
    var handler = reservation.retain();
    reservation.close();
    assertEquals(100, budget.usedBytes());

    handler.close();
    reservation.add(200);
    assertEquals(0, budget.usedBytes());
    assertThrows(StatusRuntimeException.class, reservation::retain);
  }

  @Test
  void theCredentialWithTheLeastMemoryIsAdmittedFirst() throws Exception {
    budget = new ReplyBudget(TOTAL_BYTES, Duration.ofHours(1));
    var running = admit("a", 4);
    admit("b", 4);
    admit("c", 4);
    var earlier = startWaiting("a");
    var later = startWaiting("d");

    running.get(0).close();
    later.get();
    assertFalse(earlier.isDone());
    running.get(1).close();
    earlier.get();
  }

  @Test
  void theQueueOfACredentialIsBounded() throws Exception {
    budget = new ReplyBudget(TOTAL_BYTES, Duration.ofHours(1));
    admit("a", 4);
    var waiting = new ArrayList<Future<?>>();
    for (int i = 0; i < ReplyBudget.WAITING_PER_CREDENTIAL_MAX; i++) {
      waiting.add(startWaiting("a"));
    }

    assertRejected("this credential", open("a")::admit);
    admit("b", 1);
    waiting.forEach(request -> request.cancel(true));
  }

  private Future<?> startWaiting(String key) throws InterruptedException {
    int before = budget.waiting();
    var request = new FutureTask<>(() -> admit(key, 1));
    Thread.startVirtualThread(request);
    while (budget.waiting() == before && !request.isDone()) {
      Thread.sleep(1);
    }
    return request;
  }
}
