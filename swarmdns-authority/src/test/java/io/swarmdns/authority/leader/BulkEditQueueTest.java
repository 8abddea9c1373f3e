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

final class BulkEditQueueTest {
  private static final SubmitRequest BULK = SubmitRequest.newBuilder().setBulk(true).build();
  private static final EditOutcome COMMITTED = new EditOutcome.Committed(1, List.of(), false);

  private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
  private final List<CompletableFuture<EditOutcome>> atEditor = new ArrayList<>();

  @Test
  void aSingleEditBypassesTheQueueAndShrinksBatches() throws Exception {
    var queue =
        new BulkEditQueue(
            _ -> {
              atEditor.add(new CompletableFuture<>());
              return atEditor.getLast();
            },
            tasks::add);
    var outcomes = Stream.generate(() -> queue.submit(BULK)).limit(512).toList();
    tasks.take().run();
    assertEquals(BulkEditQueue.BATCH_WHEN_IDLE, atEditor.size());

    var small = queue.submit(SubmitRequest.getDefaultInstance());
    atEditor.forEach(edit -> edit.complete(COMMITTED));
    atEditor.clear();
    tasks.take().run();

    assertEquals(COMMITTED, small.resultNow());
    assertEquals(
        BulkEditQueue.BATCH_WHEN_IDLE, outcomes.stream().filter(CompletableFuture::isDone).count());
    assertEquals(BulkEditQueue.BATCH_WHEN_BUSY, atEditor.size());
  }

  @Test
  void aFailureDoesNotStopTheQueue() throws Exception {
    var queue =
        new BulkEditQueue(
            _ -> {
              throw new IllegalStateException("broken");
            },
            tasks::add);
    for (int i = 0; i < 2; i++) {
      var outcome = queue.submit(BULK);
      tasks.take().run();
      assertInstanceOf(EditOutcome.Unknown.class, outcome.resultNow());
    }
  }

  @Test
  void aLongQueueRestoresLargeBatches() throws Exception {
    var queue = new BulkEditQueue(_ -> CompletableFuture.completedFuture(COMMITTED), tasks::add);
    var outcomes = Stream.generate(() -> queue.submit(BULK)).limit(4_000).toList();
    assertEquals(COMMITTED, queue.submit(SubmitRequest.getDefaultInstance()).resultNow());
    tasks.take().run();
    assertEquals(
        BulkEditQueue.BATCH_WHEN_IDLE, outcomes.stream().filter(CompletableFuture::isDone).count());
  }
}
