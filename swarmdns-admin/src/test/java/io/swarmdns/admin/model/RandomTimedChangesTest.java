package io.swarmdns.admin.model;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs a [TimedRun] for each seed.
@Tag("slow")
class RandomTimedChangesTest {
  private static final int SEEDS_IN_CI = 120;

  @Test
  @Timeout(value = 4, unit = TimeUnit.HOURS)
  void timedChangesHoldNoSurprise(@TempDir Path directory) {
    var wanted = new HashSet<Object>(List.of(TimedRun.Operation.values()));
    wanted.addAll(List.of(TimedLedger.Case.values()));
    new SeededRuns(SEEDS_IN_CI, directory)
        .check(
            (seed, home, authority, trace) -> {
              try (var run = new TimedRun(seed, home, authority, trace)) {
                return run.run();
              }
            },
            wanted);
  }
}
