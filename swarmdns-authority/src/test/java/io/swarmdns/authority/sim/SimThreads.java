package io.swarmdns.authority.sim;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Threads of a simulated process that may block. Each runs within events of the simulation until
/// it waits for something, and goes on in a later event: so the same seed is the same run.
final class SimThreads extends AbstractExecutorService {
  private static final int DELAY_MICROS_MAX = 1_000;

  /// Of virtual threads, as Java numbers them: on the way to waiting for a monitor, until it runs
  /// again.
  private static final int BLOCKING = 12;

  private static final int UNBLOCKED = 14;
  private static final VarHandle STATE = state();

  private final SimProcess process;
  private final EventQueue queue;
  private final Thread.Builder builder = virtual(this::schedule);
  private final Set<Thread> threads = new LinkedHashSet<>();

  /// What threads do next, each until it waits.
  private final Deque<Runnable> scheduled = new ArrayDeque<>();

  /// The next step of a thread that has got the monitor that it waited for.
  private final BlockingQueue<Runnable> unblocked = new LinkedBlockingQueue<>();

  private boolean ended;

  SimThreads(SimProcess process, EventQueue queue) {
    this.process = process;
    this.queue = queue;
  }

  /// Java has no public way to say where virtual threads run.
  private static Thread.Builder virtual(Executor scheduler) {
    try {
      var made =
          Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder")
              .getDeclaredConstructor(Executor.class);
      made.setAccessible(true);
      return (Thread.Builder) made.newInstance(scheduler);
    } catch (ReflectiveOperationException | RuntimeException e) {
      throw new IllegalStateException(
          "the simulation needs JDK 25 with --add-opens java.base/java.lang=ALL-UNNAMED", e);
    }
  }

  private static VarHandle state() {
    try {
      var type = Class.forName("java.lang.VirtualThread");
      return MethodHandles.privateLookupIn(type, MethodHandles.lookup())
          .findVarHandle(type, "state", int.class);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the simulation needs JDK 25", e);
    }
  }

  private void schedule(Runnable step) {
    if (isAtMonitor()) {
      unblocked.add(step);
      return;
    }
    scheduled.add(step);
    if (!ended) {
      process.after(
          process.random().nextInt(DELAY_MICROS_MAX),
          () -> {
            if (scheduled.remove(step)) {
              run(step);
            }
          });
    }
  }

  /// Lets a thread go on until it waits for something of the simulation. A monitor is none: the
  /// JVM's own, such as its Cleaner's, are held by others, and for a moment only.
  private void run(Runnable step) {
    step.run();
    while (isAtMonitor()) {
      try {
        unblocked.take().run();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  private boolean isAtMonitor() {
    return threads.stream()
        .anyMatch(thread -> {
          int state = (int) STATE.get(thread);
          return state >= BLOCKING && state <= UNBLOCKED;
        });
  }

  @Override
  public void execute(Runnable task) {
    if (ended) {
      throw new RejectedExecutionException("the process has ended");
    }
    var thread =
        builder.unstarted(() -> {
          if (!ended) {
            queue.guarded(task);
          }
          threads.remove(Thread.currentThread());
        });
    threads.add(thread);
    thread.start();
  }

  /// Lets a thread wait while others go on.
  ///
  /// @return whether it has come true in time; false, too, when the process has ended
  boolean await(long microsMax, BooleanSupplier holds) {
    var thread = Thread.currentThread();
    long until = process.nowMicros() + microsMax;
    process.after(microsMax, () -> LockSupport.unpark(thread));
    while (!holds.getAsBoolean()) {
      if (process.nowMicros() >= until || thread.isInterrupted()) {
        return false;
      }
      LockSupport.park(this);
    }
    return true;
  }

  /// The process has died: its threads let go of what they hold.
  void end() {
    ended = true;
    List.copyOf(threads).forEach(Thread::interrupt);
    while (!scheduled.isEmpty()) {
      run(scheduled.removeFirst());
    }
    if (!threads.isEmpty()) {
      throw new InvariantViolation("a thread does not hear that it is to end: " + threads);
    }
  }

  @Override
  public void shutdown() {
    throw new UnsupportedOperationException("ends with the process");
  }

  @Override
  public List<Runnable> shutdownNow() {
    throw new UnsupportedOperationException("ends with the process");
  }

  @Override
  public boolean isShutdown() {
    return ended;
  }

  @Override
  public boolean isTerminated() {
    return ended && threads.isEmpty();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    return isTerminated();
  }
}
