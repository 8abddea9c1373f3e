package io.swarmdns.authority.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.proto.SubmitRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BulkLaneTest {
  private static final SubmitRequest BULK = SubmitRequest.newBuilder().setBulk(true).build();
  private static final EditOutcome MADE = new EditOutcome.Committed(1, List.of(), false);

  private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
  private final List<CompletableFuture<EditOutcome>> atEditor = new ArrayList<>();

  @Test
  void anotherEditPassesAllThatWaitAndMakesPortionsSmall() throws Exception {
    var lane =
        new BulkLane(
            _ -> {
              atEditor.add(new CompletableFuture<>());
              return atEditor.getLast();
            },
            tasks::add);
    var outcomes = Stream.generate(() -> lane.submit(BULK)).limit(512).toList();
    tasks.take().run();
    assertEquals(BulkLane.PORTION_ALONE, atEditor.size());

    var small = lane.submit(SubmitRequest.getDefaultInstance());
    atEditor.forEach(edit -> edit.complete(MADE));
    atEditor.clear();
    tasks.take().run();

    assertEquals(MADE, small.resultNow());
    assertEquals(
        BulkLane.PORTION_ALONE, outcomes.stream().filter(CompletableFuture::isDone).count());
    assertEquals(BulkLane.PORTION_BESIDE_OTHERS, atEditor.size());
  }

  @Test
  void aFailureDoesNotStopIt() throws Exception {
    var lane =
        new BulkLane(
            _ -> {
              throw new IllegalStateException("broken");
            },
            tasks::add);
    for (int i = 0; i < 2; i++) {
      var outcome = lane.submit(BULK);
      tasks.take().run();
      assertInstanceOf(EditOutcome.Unknown.class, outcome.resultNow());
    }
  }

  @Test
  void aLongQueueMakesPortionsLargeAgain() throws Exception {
    var lane = new BulkLane(_ -> CompletableFuture.completedFuture(MADE), tasks::add);
    var outcomes = Stream.generate(() -> lane.submit(BULK)).limit(4_000).toList();
    assertEquals(MADE, lane.submit(SubmitRequest.getDefaultInstance()).resultNow());
    tasks.take().run();
    assertEquals(
        BulkLane.PORTION_ALONE, outcomes.stream().filter(CompletableFuture::isDone).count());
  }
}
