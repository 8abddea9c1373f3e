package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.peer.identity.ClusterCa;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.function.Executable;

/// Runs a random test for several seeds. The properties `model.first` and `model.seeds` select
/// other seeds; see `scripts/soak model`.
record SeededRuns(int seedsInCi, Path directory) {
  /// A run often waits for other threads, so several runs share the processors.
  private static final int PARALLEL_RUNS = 4;

  private static final int FAILURES_MAX = Integer.getInteger("model.failures", 1);

  @FunctionalInterface
  interface Run {
    /// Returns the cases that have occurred.
    ///
    /// @param trace receives a line for each step
    Set<?> run(long seed, Path directory, ClusterCa authority, StringBuilder trace)
        throws Exception;
  }

  /// @param wanted the cases that CI's seeds must cover
  void check(Run run, Collection<?> wanted) {
    long first = Long.getLong("model.first", 0);
    int count = Integer.getInteger("model.seeds", seedsInCi);
    var authority = ClusterCa.found(InstantSource.system()).authority();
    Set<Object> seen = ConcurrentHashMap.newKeySet();
    var failures = new CopyOnWriteArrayList<Executable>();
    try (var runs = Executors.newFixedThreadPool(PARALLEL_RUNS)) {
      for (long seed : LongStream.range(first, first + count).toArray()) {
        runs.execute(() -> {
          if (failures.size() >= FAILURES_MAX) {
            return;
          }
          var trace = new StringBuilder();
          try {
            seen.addAll(
                run.run(seed, Files.createTempDirectory(directory, "run"), authority, trace));
          } catch (Exception | AssertionError e) {
            failures.add(() -> {
              throw new AssertionError("seed %d failed: %s%s".formatted(seed, e, trace), e);
            });
          }
        });
      }
    }
    assertAll(failures);
    var missing = new HashSet<Object>(wanted);
    missing.removeAll(seen);
    if (count >= seedsInCi) {
      assertEquals(Set.of(), missing, "no seed has drawn these cases");
    }
  }
}
