package io.swarmdns.cluster.backup;

import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs random sequences of changes, backups, reverted disks, recoveries, outages and expiry. The
/// properties `backup.seeds` and `backup.first-seed` select the sequences.
@Tag("slow")
class BackupSimulationTest {
  private static final int STEPS = 10;

  static LongStream seeds() {
    long first = Long.getLong("backup.first-seed", 0);
    // The additional seeds revert to one image twice, the second time with the memory.
    return LongStream.concat(
            LongStream.range(first, first + Long.getLong("backup.seeds", 10)),
            LongStream.of(233, 270, 399))
        .distinct();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void aRestoreReturnsTheSurvivingHistoryOrFailsWithTheCause(long seed, @TempDir Path directory)
      throws Exception {
    try (var simulation = new BackupSimulation(seed, directory)) {
      for (int i = 0; i < STEPS; i++) {
        simulation.step();
        simulation.checkRestore();
      }
      simulation.checkPointInTime();
    }
  }
}
