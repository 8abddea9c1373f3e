package io.swarmdns.admin.model;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs a [DelegationRun] for each seed.

@Tag("slow")
class RandomDelegationsTest {
  private static final int SEEDS_IN_CI = 16;

  @Test
  @Timeout(value = 4, unit = TimeUnit.HOURS)
  void parentsFollowTheirChildrenAndRevealNoHiddenZone(@TempDir Path directory) {
    var wanted = new HashSet<Object>(List.of(DelegationRun.Operation.values()));
    wanted.addAll(List.of(DelegationModel.Case.values()));
    new SeededRuns(SEEDS_IN_CI, directory)
        .check(
            (seed, home, authority, trace) -> {
              try (var run = new DelegationRun(seed, home, authority, trace)) {
                return run.run();
              }
            },
            wanted);
  }
}
