package io.swarmdns.bench.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The CPU time used by a process or by some of its threads, in microseconds.
public record CpuTime(long userMicros, long systemMicros) {
  private static final long TICK_MICROS = 10_000; // the unit of utime and stime, with USER_HZ = 100

  // Field indexes in /proc/PID/stat, counted from the first field after the program name.
  private static final int USER_FIELD = 11;
  private static final int SYSTEM_FIELD = 12;
  private static final int CHILDREN_USER_FIELD = 13;
  private static final int CHILDREN_SYSTEM_FIELD = 14;

  /// Returns the CPU time that the process has used so far.
  ///
  /// @throws IOException if the process has exited or `/proc` is not available
  public static CpuTime of(long pid) throws IOException {
    return read(Path.of("/proc", "" + pid, "stat"), USER_FIELD, SYSTEM_FIELD);
  }

  /// Returns the CPU time of the process's children that have exited.
  ///
  /// @throws IOException as for [#of]
  public static CpuTime ofEndedChildren(long pid) throws IOException {
    return read(Path.of("/proc", "" + pid, "stat"), CHILDREN_USER_FIELD, CHILDREN_SYSTEM_FIELD);
  }

  /// Returns the total CPU time of the process's threads that have the given name prefix.
  ///
  /// @throws IOException as for [#of]
  public static CpuTime ofThreads(long pid, String name) throws IOException {
    var all = new CpuTime(0, 0);
    try (var threads = Files.newDirectoryStream(Path.of("/proc", "" + pid, "task"))) {
      for (Path thread : threads) {
        try {
          if (Files.readString(thread.resolve("comm")).startsWith(name)) {
            all = all.plus(read(thread.resolve("stat"), USER_FIELD, SYSTEM_FIELD));
          }
        } catch (IOException e) {
          if (Files.exists(thread)) { // Otherwise the thread has just ended.
            throw e;
          }
        }
      }
    }
    return all;
  }

  private static CpuTime read(Path file, int userField, int systemField) throws IOException {
    String stat = Files.readString(file);
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return new CpuTime(
        Long.parseLong(fields[userField]) * TICK_MICROS,
        Long.parseLong(fields[systemField]) * TICK_MICROS);
  }

  public CpuTime plus(CpuTime other) {
    return new CpuTime(userMicros + other.userMicros, systemMicros + other.systemMicros);
  }

  /// Returns the CPU time used since the earlier sample.
  public CpuTime minus(CpuTime earlier) {
    return new CpuTime(userMicros - earlier.userMicros, systemMicros - earlier.systemMicros);
  }

  public long micros() {
    return userMicros + systemMicros;
  }
}
