package io.swarmdns.bench.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads a process's memory statistics from the Linux `/proc` file system.
public final class ProcessMemory {
  private ProcessMemory() {}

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
