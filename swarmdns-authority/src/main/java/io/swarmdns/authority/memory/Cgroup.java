package io.swarmdns.authority.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Reads the memory limit and usage of a Linux control group, version 1 or 2.
///
/// @param usedBytes the memory that the kernel cannot reclaim; includes tmpfs, but no page cache
record Cgroup(long limitBytes, long usedBytes) {
  /// Version 1 reports a missing limit as a number close to 2^63.
  private static final long UNLIMITED_BYTES = 1L << 60;

  /// Returns empty if the control group has no limit.
  static Optional<Cgroup> read(Path directory) throws IOException {
    var stat = new HashMap<String, String>();
    for (var line : Files.readAllLines(directory.resolve("memory.stat"))) {
      int space = line.indexOf(' ');
      stat.put(line.substring(0, Math.max(0, space)), line.substring(space + 1));
    }
    long limit;
    long used;
    if (stat.containsKey("hierarchical_memory_limit")) {
      limit = sum(stat, "hierarchical_memory_limit");
      used = sum(stat, "total_rss", "total_shmem");
    } else {
      var max = Files.readString(directory.resolve("memory.max")).strip();
      limit = max.equals("max") ? UNLIMITED_BYTES : Long.parseLong(max);
      used = sum(stat, "anon", "shmem", "sock", "kernel_stack", "pagetables", "slab_unreclaimable");
    }
    return limit < UNLIMITED_BYTES ? Optional.of(new Cgroup(limit, used)) : Optional.empty();
  }

  private static long sum(Map<String, String> stat, String... keys) {
    long sum = 0;
    for (var key : keys) {
      sum += Long.parseLong(stat.getOrDefault(key, "0"));
    }
    return sum;
  }
}
