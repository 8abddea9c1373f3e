package io.swarmdns.bench.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the harness of `scripts/bench failover` with three real node processes. Set
/// `-Dfailover.rounds=N` to kill the leader N times instead of once.
@Tag("long")
final class FailoverTest {
  private static final int ROUNDS = Integer.getInteger("failover.rounds", 1);
  private static final BenchNodeConfig.Ports PORTS = new BenchNodeConfig.Ports(5300, 7530);

  @TempDir Path directory;

  @Test
  void killingTheLeaderLosesNoAcknowledgedEditAndDoublesNone() throws Exception {
    try (var cluster = BenchCluster.create(program(), homes())) {
      for (int round = 1; round <= ROUNDS; round++) {
        try {
          var outcome = ClusterFaultRound.run(cluster, new ClusterFault.LeaderKill(), round);
          System.out.println("round " + round + ": " + outcome);
          assertTrue(outcome.edits() > 0, "no edit was committed");
          assertEquals(0, outcome.lostEdits());
          assertEquals(0, outcome.doubledEdits());
          assertEquals(List.of(), outcome.problems());
        } catch (IOException e) {
          throw new IOException("round " + round + ":\n" + cluster.logTails(), e);
        }
      }
    }
  }

  /// Uses the AOT cache if `scripts/test --all` has installed the distribution.
  private static NodeLauncher program() {
    var install = System.getProperty("swarmdns.install");
    return install == null
        ? NodeLauncher.onClassPath()
        : NodeLauncher.installed(Path.of(install))
            .wrappedIn(List.of("env", "SWARMDNS_JAVA_OPTS=-XX:TieredStopAtLevel=1"));
  }

  /// Configures the nodes with random addresses in 127.0.0.0/8, so that concurrent test runs do not
  /// collide.
  private List<BenchNodeConfig> homes() {
    var random = ThreadLocalRandom.current();
    String prefix = "127.%d.%d.1".formatted(random.nextInt(64, 128), random.nextInt(256));
    return BenchCluster.homes(3, prefix, PORTS, directory);
  }
}
