package io.swarmdns.system;

/// A thread for much work that nobody waits for, such as saving all zones. It gets what others
/// leave of the processors, so it must not hold a lock that they need: on a busy machine it may
/// keep it for seconds.
///
/// Virtual threads would share theirs with calls and edits, which are more urgent. With one
/// processor that is busy with queries at three quarters, the slowest hundredth of answers took 7
/// to 9 ms while virtual threads saved all zones; with this it takes 5, and 3 when nothing is
/// saved. The rest comes from the system's clock: a thread that has had less than its share keeps
/// the processor until the next tick. Shorter slices for event loops (sched_setattr) do not help.
public final class LowPriorityThread {
  /// The lowest priority: a seventieth of an event loop's share. Not SCHED_IDLE, whose threads may
  /// stand still for a second where other programs are busy: the JVM waits for each of its threads
  /// before it collects garbage, and queries wait with it.
  private static final int NICE = 19;

  private LowPriorityThread() {}

  /// Starts one. The JVM does not wait for it when it ends.
  ///
  /// @param work platform threads that it starts have the same priority
  public static void start(String name, Runnable work) {
    Thread.ofPlatform()
        .daemon()
        .name(name)
        .start(() -> {
          ThreadNice.set(ThreadNice.THIS_THREAD, NICE);
          work.run();
        });
  }
}
