package io.swarmdns.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class ThreadNiceTest {
  private static final int LOWEST_PRIORITY = 19;

  /// The index of the nice value among the fields after the command name; see proc_pid_stat(5).
  private static final int NICE_FIELD = 16;

  private record NiceValues(int thread, int process) {}

  @Test
  void aLowPriorityThreadStillReadsTheNiceValueOfTheProcess() throws Exception {
    var expected = new NiceValues(LOWEST_PRIORITY, readNice("/proc/self/stat"));
    var task =
        new FutureTask<>(() -> {
          ThreadNice.set(ThreadNice.THIS_THREAD, LOWEST_PRIORITY);
          return new NiceValues(readNice("/proc/thread-self/stat"), ThreadNice.ofProcess());
        });
    Thread.ofPlatform().start(task);

    assertEquals(expected, task.get());
  }

  private static int readNice(String file) throws IOException {
    var stat = Files.readString(Path.of(file));
    var fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return Integer.parseInt(fields[NICE_FIELD]);
  }
}
