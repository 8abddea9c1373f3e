package io.swarmdns.gossip.log.ratis;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.swarmdns.gossip.log.MemberChange;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StalledDiskTest {
  private static final String FOLLOWER = "stalled";

  /// The point at which Ratis starts the thread that writes the log.
  private static final String WRITER_START = "SegmentedRaftLogWorker.runWorker";

  @Test
  void resentEntriesAreAcknowledgedOnlyAfterTheyAreSynced(@TempDir Path directory)
      throws Exception {
    try (var cluster = new RatisCluster(directory, options -> options)) {
      var leader = cluster.log(cluster.start(1).getFirst());
      cluster.change(new MemberChange.Add(cluster.join(FOLLOWER)));
      cluster.stop(FOLLOWER);
      cluster.propose("not yet synced");

      var diskResumed = new CompletableFuture<Boolean>();
      CodeInjectionForTesting.put(
          WRITER_START,
          (peer, _, _) -> FOLLOWER.equals(String.valueOf(peer)) && diskResumed.join());
      try {
        cluster.restart(FOLLOWER);
        // Wait until the leader has timed out and resent the entries.
        Thread.sleep(RatisCluster.TIMING.requestTimeout().plusSeconds(2));
        assertFalse(leader.status().isCaughtUp(FOLLOWER, 0));
      } finally {
        diskResumed.complete(true);
        CodeInjectionForTesting.remove(WRITER_START);
      }
      cluster.await(
          "the follower acknowledges the entries", () -> leader.status().isCaughtUp(FOLLOWER, 0));
    }
  }
}
