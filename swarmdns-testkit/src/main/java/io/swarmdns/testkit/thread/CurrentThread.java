package io.swarmdns.testkit.thread;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// What Linux knows of the thread that asks.
public final class CurrentThread {
  /// Where `nice` is behind the thread's name in /proc/…/stat (proc_pid_stat(5), field 19).
  private static final int NICE_FIELD = 16;

  private CurrentThread() {}

  /// Its nice value, -20 to 19: the higher, the less it gets of the processors.
  public static int nice() throws IOException {
    String stat = Files.readString(Path.of("/proc/thread-self/stat"));
    return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[NICE_FIELD]);
  }
}
