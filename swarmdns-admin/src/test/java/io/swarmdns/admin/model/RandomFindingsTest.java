package io.swarmdns.admin.model;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs a [FindingsRun] for each seed.
@Tag("slow")
class RandomFindingsTest {
  private static final int SEEDS_IN_CI = 6;

  @Test
  @Timeout(value = 4, unit = TimeUnit.HOURS)
  void aChangeReportsTheFindingsThatZoneCheckGains(@TempDir Path directory) throws Exception {
    var wanted = new HashSet<Object>(List.of(FindingsRun.Change.values()));
    wanted.addAll(ClusterFindings.CODES);
    new SeededRuns(SEEDS_IN_CI, directory)
        .check(
            (seed, home, authority, trace) -> {
              try (var run = new FindingsRun(seed, home, authority, trace)) {
                run.run();
                return run.seen;
              }
            },
            wanted);
  }
}
