package io.swarmdns.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SharedTimerTest {
  private static final Duration SHORT = Duration.ofMillis(1);

  private final SharedTimer timer = new SharedTimer();

  @AfterEach
  void close() {
    timer.close();
  }

  /// Returns once the timer has run a task with the same interval this many times.
  private void awaitRounds(int rounds) throws InterruptedException {
    var remaining = new CountDownLatch(rounds);
    timer.repeat("test", SHORT, SHORT, remaining::countDown);
    assertTrue(remaining.await(60, TimeUnit.SECONDS));
  }

  @Test
  void aPeriodicTaskThatFailsIsRepeated() throws InterruptedException {
    var runs = new CountDownLatch(2);
    timer.repeat(
        "test",
        SHORT,
        SHORT,
        () -> {
          runs.countDown();
          if (runs.getCount() == 1) {
            throw new IllegalStateException("expected by the test");
          }
        });
    assertTrue(runs.await(60, TimeUnit.SECONDS));
  }

  @Test
  void runsOfABlockingTaskDoNotOverlap() throws InterruptedException {
    var submitted = new LinkedBlockingQueue<Runnable>();
    timer.repeatOn("test", submitted::add, Duration.ZERO, SHORT, () -> {});
    awaitRounds(5);
    assertEquals(1, submitted.size());

    submitted.take().run();
    assertNotNull(submitted.poll(60, TimeUnit.SECONDS));
  }

  @Test
  void aBlockingTaskIsSubmittedAgainAfterItsExecutorHasRejectedIt() throws InterruptedException {
    var submissions = new CountDownLatch(2);
    Executor rejectingOnce =
        _ -> {
          submissions.countDown();
          if (submissions.getCount() == 1) {
            throw new RejectedExecutionException("expected by the test");
          }
        };
    timer.repeatOn("test", rejectingOnce, Duration.ZERO, SHORT, () -> {});
    assertTrue(submissions.await(60, TimeUnit.SECONDS));
  }

  @Test
  void shuttingDownAChildDropsOnlyItsOwnTasks() throws Exception {
    var child = timer.child();
    var runs = new AtomicInteger();
    child.repeat("test", Duration.ZERO, SHORT, runs::incrementAndGet);
    awaitRounds(2);

    timer.submit(child::shutdown).get();
    int runsAtShutdown = runs.get();
    awaitRounds(5);

    assertTrue(runsAtShutdown > 0);
    assertEquals(runsAtShutdown, runs.get());
    assertThrows(RejectedExecutionException.class, () -> child.execute(() -> {}));
  }
}
