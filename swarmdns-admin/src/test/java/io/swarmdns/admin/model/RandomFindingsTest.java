package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.peer.identity.ClusterCa;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// The properties `model.first` and `model.seeds` select other seeds; see `scripts/soak model`.
@Tag("slow")
class RandomFindingsTest {
  private static final int SEEDS_IN_CI = 6;

  /// A run often waits for other threads, so several runs share the processors.
  private static final int PARALLEL_RUNS = 4;

  private static final int FAILURES_MAX = Integer.getInteger("model.failures", 1);

  @Test
  @Timeout(value = 4, unit = TimeUnit.HOURS)
  void aChangeReportsTheFindingsThatZoneCheckGains(@TempDir Path directory) throws Exception {
    long first = Long.getLong("model.first", 0);
    int count = Integer.getInteger("model.seeds", SEEDS_IN_CI);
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
          try (var run =
              new FindingsRun(
                  seed, Files.createTempDirectory(directory, "run"), authority, trace)) {
            run.run();
            seen.addAll(run.seen);
          } catch (Exception | AssertionError e) {
            failures.add(() -> {
              throw new AssertionError("seed %d:%s%n%s".formatted(seed, trace, e), e);
            });
          }
        });
      }
    }
    assertAll(failures);

    var missing = new HashSet<Object>(List.of(FindingsRun.Change.values()));
    missing.addAll(ClusterFindings.CODES);
    missing.removeAll(seen);
    if (count >= SEEDS_IN_CI) {
      assertEquals(Set.of(), missing, "no seed has gained such findings");
    }
  }
}
