package io.swarmdns.server.it.update;

import io.swarmdns.server.it.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;

/// Checks that each UPDATE is applied exactly once and, when acknowledged, is served by every node,
/// even while leaders are killed.
final class UpdatesIT {
  @Test
  void updatesSurviveALeaderFailure(TestReporter reporter) throws Exception {
    run(1, reporter);
  }

  @Test
  @Tag("long")
  @Timeout(1_800)
  void updatesSurviveManyLeaderFailures(TestReporter reporter) throws Exception {
    run(50, reporter);
  }

  private static void run(int rounds, TestReporter reporter) throws Exception {
    try (var cluster = new TestCluster().withFastFailover();
        var trial = new UpdateScenario(cluster)) {
      for (int round = 0; round < rounds; round++) {
        trial.round();
      }
      reporter.publishEntry("updates", trial.stopAndVerify());
    }
  }
}
