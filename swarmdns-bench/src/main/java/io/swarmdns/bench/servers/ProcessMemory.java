package io.swarmdns.bench.servers;

import io.swarmdns.bench.cluster.ExternalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Reads a process's memory statistics from the Linux `/proc` file system and from its JVM.
public final class ProcessMemory {
  private ProcessMemory() {}

  /// Returns the resident anonymous memory after the JVM has released its unused memory.
  public static long retainedMebibytes(long pid) throws IOException, InterruptedException {
    ExternalCommand.jcmd(pid, "GC.run");
    ExternalCommand.jcmd(pid, "System.trim_native_heap");
    Thread.sleep(Duration.ofSeconds(1)); // G1 releases heap regions in the background
    return residentMebibytes(pid);
  }

  /// Returns the resident anonymous memory.
  public static long residentMebibytes(long pid) throws IOException {
    return kibibytes(pid, "status", "RssAnon:") / 1024;
  }

  /// Returns one memory statistic of the process, in KiB.
  ///
  /// @param file a file name in the process's `/proc` directory
  /// @param key the prefix of the line to read, such as `VmRSS:`
  /// @throws IOException if the process has exited or the file has no such line
  public static long kibibytes(long pid, String file, String key) throws IOException {
    Path path = Path.of("/proc", "" + pid, file);
    for (String line : Files.readAllLines(path)) {
      if (line.startsWith(key)) {
        return Long.parseLong(line.replaceAll("[^0-9]", ""));
      }
    }
    throw new IOException(path + " has no line that starts with " + key);
  }
}
