package io.swarmdns.system;

import java.nio.file.Files;
import java.nio.file.Path;

/// Priorities of single threads (setpriority(2)), which Linux has. To lower them takes no
/// privilege.
public final class ThreadNice {
  /// In place of a thread's number.
  public static final int THIS_THREAD = 0;

  /// Where Linux lists the threads of this process.
  public static final Path TASKS = Path.of("/proc/self/task");

  private static final boolean IS_LINUX = Files.isDirectory(TASKS);
  private static final int PRIO_PROCESS = 0;

  private ThreadNice() {}

  /// Gives a thread a priority; does nothing where it may not have it, or on other systems.
  ///
  /// @param thread as the system numbers it
  /// @param nice 19 is the lowest, 0 what threads begin with
  public static void set(int thread, int nice) {
    if (IS_LINUX) {
      long _ = Calls.SETPRIORITY.call(PRIO_PROCESS, thread, nice);
    }
  }

  /// Bound on first use: other systems have no such call.
  private static final class Calls {
    private static final SystemCall SETPRIORITY = SystemCall.of("setpriority");
  }
}
