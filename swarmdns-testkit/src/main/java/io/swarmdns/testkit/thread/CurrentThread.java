package io.swarmdns.testkit.thread;

import io.swarmdns.system.ThreadNice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads and resets the Linux scheduling priority of the calling thread.
public final class CurrentThread {
  /// The index of the `nice` field in /proc/thread-self/stat, counted from the first field after
  /// the thread name. proc_pid_stat(5) lists `nice` as field 19, because it counts from the start
  /// of the line.
  private static final int NICE_FIELD = 16;

  private CurrentThread() {}

  /// Returns the calling thread's nice value, from -20 (highest priority) to 19 (lowest).
  public static int nice() throws IOException {
    String stat = Files.readString(Path.of("/proc/thread-self/stat"));
    return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[NICE_FIELD]);
  }

  /// Tries to restore the default priority, which `scripts/test` lowers. Returns the new nice
  /// value.
  public static int resetNice() throws IOException {
    ThreadNice.set(ThreadNice.THIS_THREAD, 0);
    return nice();
  }
}
