package io.swarmdns.authority.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.jobs.JobScheduler.JobStatus;
import io.swarmdns.authority.jobs.JobScheduler.KeyedJob;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.system.TaskMonitor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Delayed;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Tests [JobScheduler] on a single thread with a fake clock. A worker's task counts as running
/// until the test completes it.
class JobSchedulerTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final List<Alarm> alarms = new ArrayList<>();
  private final Deque<Runnable> started = new ArrayDeque<>();
  private final List<String> runs = new ArrayList<>();
  private long now;
  private final FakeThreads threads = new FakeThreads();
  private final JobScheduler scheduler = new JobScheduler(() -> now, threads, threads);

  private final class Alarm extends FutureTask<Boolean> implements ScheduledFuture<Boolean> {
    final long atMillis;

    Alarm(Runnable action, long atMillis) {
      super(action, true);
      this.atMillis = atMillis;
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(atMillis - now, TimeUnit.MILLISECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(atMillis - now, other.getDelay(TimeUnit.MILLISECONDS));
    }
  }

  private final class FakeThreads extends ScheduledThreadPoolExecutor {
    FakeThreads() {
      super(0);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable action, long delay, TimeUnit unit) {
      var alarm = new Alarm(action, now + unit.toMillis(delay));
      alarms.add(alarm);
      return alarm;
    }

    @Override
    public void execute(Runnable action) {
      started.add(action);
    }
  }

  private void advanceTo(long millis) {
    while (!alarms.isEmpty() && Collections.min(alarms).atMillis <= millis) {
      var alarm = Collections.min(alarms);
      alarms.remove(alarm);
      now = Math.max(now, alarm.atMillis);
      alarm.run();
    }
    now = millis;
  }

  private void completeOldestRun() {
    started.remove().run();
    advanceTo(now);
  }

  private Duration record(String name, Duration next) {
    runs.add(name + "@" + now);
    return next;
  }

  private KeyedJob<String> keyedJob(int concurrentMax) {
    return scheduler.addKeyedJob(
        "keyed", concurrentMax, SECOND, key -> record(key, JobScheduler.NEVER));
  }

  @Test
  void aJobRunsAtTheDeadlinesThatItReturns() {
    var job =
        scheduler.addTimerJob(
            "a", () -> record("a", runs.size() < 2 ? SECOND : JobScheduler.NEVER));
    assertEquals(List.of(), alarms);
    job.schedule(Duration.ofMillis(300));
    advanceTo(60_000);
    assertEquals(List.of("a@300", "a@1300", "a@2300"), runs);
    assertEquals(List.of(), alarms, "an idle scheduler sets no alarm");
  }

  @Test
  void theMostOverdueRunStartsFirst() {
    scheduler
        .addTimerJob("a", () -> record("a", JobScheduler.NEVER))
        .schedule(Duration.ofSeconds(2));
    scheduler.addTimerJob("b", () -> record("b", JobScheduler.NEVER)).schedule(SECOND);
    now = 5_000;
    advanceTo(5_000);
    assertEquals(List.of("b@5000", "a@5000"), runs);
  }

  @Test
  void wakingAdvancesTheDeadlineAndScheduleIfIdleDoesNot() {
    var job = scheduler.addTimerJob("a", () -> record("a", Duration.ofMinutes(1)));
    job.scheduleIfIdle(SECOND);
    job.scheduleIfIdle(Duration.ZERO);
    advanceTo(2_000);
    job.wake();
    job.wake();
    advanceTo(61_999);
    assertEquals(List.of("a@1000", "a@2000"), runs);
  }

  @Test
  void schedulingAgainPostponesARun() {
    var job = keyedJob(1);
    job.schedule("x", SECOND);
    advanceTo(900);
    job.schedule("x", SECOND);
    advanceTo(1_899);
    assertFalse(job.isRunning("x"));
    advanceTo(1_900);
    assertTrue(job.isRunning("x"));
  }

  @Test
  void aKeyThatIsScheduledWhileItRunsRunsAgainAfterwards() {
    var job = keyedJob(2);
    job.schedule("x", Duration.ZERO);
    advanceTo(0);
    job.schedule("x", Duration.ZERO);
    advanceTo(10);
    assertEquals(1, started.size(), "runs for one key do not overlap");
    completeOldestRun();
    completeOldestRun();
    assertEquals(List.of("x@10", "x@10"), runs);
    assertEquals(0, started.size());
  }

  @Test
  void aBlockedJobDelaysOnlyItsOwnBacklog() {
    var slow = keyedJob(2);
    List.of("x", "y", "z").forEach(key -> slow.schedule(key, Duration.ZERO));
    slow.reportHeldBack(10);
    scheduler.addTimerJob("quick", () -> record("quick", SECOND)).schedule(SECOND);
    scheduler.addJob("other", SECOND, () -> JobScheduler.NEVER).schedule(SECOND);
    advanceTo(2_500);

    assertEquals(List.of("quick@1000", "quick@2000"), runs);
    assertEquals(3, started.size(), "x, y and the other job have started");
    assertEquals(
        List.of(
            new JobStatus("keyed", Optional.empty(), 11, 2),
            new JobStatus("quick", Optional.of(Duration.ofMillis(500)), 0, 0),
            new JobStatus("other", Optional.empty(), 0, 1)),
        scheduler.status());
    completeOldestRun();
    assertTrue(slow.isRunning("z"));
  }

  @Test
  void failuresBackOffUntilARunSucceeds() {
    var failures = new ArrayList<Long>();
    var job =
        scheduler.addTimerJob(
            "failing",
            () -> {
              if (now != 11_000) {
                throw new IllegalStateException("injected");
              }
              return SECOND;
            });
    job.onFailure(_ -> failures.add(now)).wake();
    scheduler.addTimerJob("healthy", () -> record("healthy", Duration.ofSeconds(7))).wake();
    advanceTo(14_000);

    assertEquals(List.of(0L, 1_000L, 3_000L, 7_000L, 12_000L, 13_000L), failures);
    assertEquals(List.of("healthy@0", "healthy@7000", "healthy@14000"), runs);
    assertEquals(
        Optional.of(Duration.ofSeconds(3)), scheduler.status().getFirst().sinceLastSuccess());
  }

  @Test
  void anErrorDoesNotEndTheJob() {
    scheduler
        .addJob(
            "a",
            SECOND,
            () -> {
              throw new StackOverflowError("injected");
            })
        .wake();
    advanceTo(0);
    completeOldestRun();
    advanceTo(1_000);
    assertEquals(1, started.size());
  }

  @Test
  void dueRunsOfARankedJobStartInTheOrderOfTheirRanks() {
    var job = keyedJob(1);
    job.rankBy(String::length);
    List.of("aaaa", "bbb", "ccccc", "dd").forEach(key -> job.schedule(key, Duration.ZERO));
    advanceTo(0);
    job.schedule("e", SECOND);
    job.schedule("aaaa", JobScheduler.NEVER);
    advanceTo(1_000);
    assertEquals(3, scheduler.status().getFirst().backlog());
    while (!started.isEmpty()) {
      completeOldestRun();
    }
    assertEquals(List.of("dd@1000", "e@1000", "bbb@1000", "ccccc@1000"), runs);
  }

  @Test
  void aJobThatKeepsFailingIsReportedUntilItSucceeds() {
    scheduler
        .addTimerJob(
            "a",
            () -> {
              if (now < 60_000) {
                TaskMonitor.failRun("refused");
              }
              return SECOND;
            })
        .wake();
    advanceTo(29_000);
    assertEquals(List.of(), scheduler.failures());
    advanceTo(31_000);
    assertEquals(List.of(new TaskFailure("a", "refused")), scheduler.failures());
    advanceTo(61_000);
    assertEquals(List.of(), scheduler.failures());
  }

  @Test
  void oneKeysSuccessDoesNotHideAnotherKeysFailure() {
    var job =
        scheduler
            .addKeyedJob("keyed", 1, SECOND, (String key) -> Duration.ofDays(Integer.parseInt(key)))
            .onFailure((_, _) -> {});
    job.schedule("x", Duration.ZERO);
    advanceTo(0);
    completeOldestRun();
    advanceTo(40_000);
    completeOldestRun();
    job.schedule("1", Duration.ZERO);
    advanceTo(40_000);
    completeOldestRun();
    assertTrue(scheduler.failures().getFirst().cause().startsWith("x: "));
    job.schedule("x", JobScheduler.NEVER);
    assertEquals(List.of(), scheduler.failures());
  }
}
