package io.swarmdns.system;

import java.nio.file.Files;
import java.nio.file.Path;

/// Sets the scheduling priority of individual threads on Linux, using setpriority(2). Lowering a
/// priority requires no privileges.
public final class ThreadNice {
  /// The thread ID that denotes the calling thread.
  public static final int THIS_THREAD = 0;

  /// The directory in which Linux lists the threads of this process.
  public static final Path TASKS = Path.of("/proc/self/task");

  private static final boolean IS_LINUX = Files.isDirectory(TASKS);
  private static final int PRIO_PROCESS = 0;

  private ThreadNice() {}

  /// Sets the nice value of a thread. Does nothing if the change is not permitted or the system is
  /// not Linux.
  ///
  /// @param thread the kernel's thread ID, or [#THIS_THREAD]
  /// @param nice the nice value; 0 is the default, and 19 is the lowest priority
  public static void set(int thread, int nice) {
    if (IS_LINUX) {
      long _ = Calls.SETPRIORITY.call(PRIO_PROCESS, thread, nice);
    }
  }

  /// Returns the nice value of the process's first thread, or 0 if the system is not Linux.
  public static int ofProcess() {
    return of((int) ProcessHandle.current().pid());
  }

  /// Returns the nice value of a thread, or 0 if the system is not Linux.
  ///
  /// @param thread the kernel's thread ID
  public static int of(int thread) {
    return IS_LINUX ? (int) Calls.GETPRIORITY.call(PRIO_PROCESS, thread, 0) : 0;
  }

  /// Binds the C functions lazily, so that they are never looked up on systems other than Linux.
  private static final class Calls {
    private static final SystemCall SETPRIORITY = SystemCall.of("setpriority");
    private static final SystemCall GETPRIORITY = SystemCall.of("getpriority");
  }
}
