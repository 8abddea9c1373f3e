package io.swarmdns.server.it;

import io.swarmdns.server.it.TransferTrial.Followed;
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

/// Zones come in and go out whole, and soon, while leaders die.
final class TransfersIT {
  @TempDir private Path directory;

  @Test
  void leadersMayDieDuringTransfers(TestReporter reporter) throws Exception {
    run(2, reporter);
  }

  @Test
  @Tag("long")
  @Timeout(1_800)
  void manyLeadersMayDieDuringTransfers(TestReporter reporter) throws Exception {
    run(50, reporter);
  }

  private void run(int rounds, TestReporter reporter) throws Exception {
    Bind.PROGRAM.assumeInstalled();
    long seed = System.nanoTime();
    reporter.publishEntry("seed", "" + seed);
    try (var swarm = new Daemons();
        var trial = new TransferTrial(swarm, directory, seed)) {
      trial.connect();
      var all = new ArrayList<Followed>();
      for (int round = 0; round < rounds; round++) {
        all.add(trial.round());
        reporter.publishEntry("round " + round, all.getLast().toString());
      }
      reporter.publishEntry("secondary", figures(all, Followed::secondary));
      reporter.publishEntry("swarm", figures(all, Followed::swarm));
      reporter.publishEntry("back", figures(all, Followed::back));
    }
  }

  private static String figures(List<Followed> all, Function<Followed, Duration> part) {
    var sorted = all.stream().map(part).sorted().toList();
    return "median " + sorted.get(sorted.size() / 2) + ", worst " + sorted.getLast();
  }
}
