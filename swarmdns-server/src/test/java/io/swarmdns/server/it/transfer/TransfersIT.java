package io.swarmdns.server.it.transfer;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.transfer.TransferScenario.RecoveryTimes;
import io.swarmdns.testkit.peer.Bind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Checks that incoming and outgoing zone transfers stay complete and timely while leaders are
/// killed.
final class TransfersIT {
  @TempDir private Path directory;

  @Test
  void transfersSurviveALeaderFailure(TestReporter reporter) throws Exception {
    run(1, reporter);
  }

  @Test
  @Tag("long")
  @Timeout(1_800)
  void transfersSurviveManyLeaderFailures(TestReporter reporter) throws Exception {
    run(50, reporter);
  }

  private void run(int rounds, TestReporter reporter) throws Exception {
    Bind.PROGRAM.assumeInstalled();
    long seed = Long.getLong("tests.seed", 1);
    reporter.publishEntry("seed", "" + seed);
    try (var cluster = new TestCluster().withFastFailover();
        var trial = new TransferScenario(cluster, directory, seed)) {
      trial.connect();
      var all = new ArrayList<RecoveryTimes>();
      for (int round = 0; round < rounds; round++) {
        all.add(trial.round());
        reporter.publishEntry("round " + round, all.getLast().toString());
      }
      reporter.publishEntry("secondary", statistics(all, RecoveryTimes::secondary));
      reporter.publishEntry("swarm", statistics(all, RecoveryTimes::cluster));
      reporter.publishEntry("back", statistics(all, RecoveryTimes::restart));
    }
  }

  private static String statistics(
      List<RecoveryTimes> all, Function<RecoveryTimes, Duration> part) {
    var sorted = all.stream().map(part).sorted().toList();
    return "median " + sorted.get(sorted.size() / 2) + ", worst " + sorted.getLast();
  }
}
