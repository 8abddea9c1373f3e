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

/// The blocking threads of a simulated process. Each thread runs inside a simulation event until it
/// blocks, and resumes in a later event, so a seed always produces the same run.
final class SimThreads extends AbstractExecutorService {
  private static final int DELAY_MICROS_MAX = 1_000;

  /// The JDK's internal states of a virtual thread. The range from BLOCKING to UNBLOCKED covers the
  /// wait for a monitor.
  private static final int BLOCKING = 12;

  private static final int UNBLOCKED = 14;
  private static final VarHandle STATE = state();

  private final SimProcess process;
  private final EventQueue queue;
  private final Thread.Builder builder = virtual(this::schedule);
  private final Set<Thread> threads = new LinkedHashSet<>();

  /// The continuations of runnable threads. Each runs until its thread blocks.
  private final Deque<Runnable> scheduled = new ArrayDeque<>();

  /// The continuations of threads that were blocked on a monitor and can now resume.
  private final BlockingQueue<Runnable> unblocked = new LinkedBlockingQueue<>();

  private boolean ended;

  SimThreads(SimProcess process, EventQueue queue) {
    this.process = process;
    this.queue = queue;
  }

  /// Uses reflection, because Java has no public API to set the scheduler of virtual threads.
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

  /// Runs a thread until it waits for a simulated event. A wait for a monitor does not end the
  /// step, because JVM monitors such as the Cleaner's are held briefly by threads outside the
  /// simulation.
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

  /// Blocks the calling thread in virtual time until the condition holds.
  ///
  /// @return true if the condition holds; false on timeout or if the process has ended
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

  /// Interrupts all threads after the process has died, and runs them until they exit or block.
  void end() {
    ended = true;
    List.copyOf(threads).forEach(Thread::interrupt);
    runScheduled();
  }

  /// Checks that all threads have released their resources and exited. A thread that waits for the
  /// outcome of an edit ignores interrupts, so the pending edits must have failed before this call.
  void checkExited() {
    runScheduled();
    if (!threads.isEmpty()) {
      var stacks = threads.stream().map(thread -> List.of(thread.getStackTrace())).toList();
      throw new InvariantViolation("threads did not exit after a crash: " + stacks);
    }
  }

  private void runScheduled() {
    while (!scheduled.isEmpty()) {
      run(scheduled.removeFirst());
    }
  }

  @Override
  public void shutdown() {
    throw new UnsupportedOperationException("the executor stops only with its process");
  }

  @Override
  public List<Runnable> shutdownNow() {
    throw new UnsupportedOperationException("the executor stops only with its process");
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
