package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.swarmdns.raft.log.MemberChange;
import io.swarmdns.raft.log.ReplicatedLog;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FollowerQuorumTest {
  /// The point at which Ratis receives an AppendEntries request.
  private static final String APPEND_ENTRIES = "RaftServerImpl.appendEntries";

  @Test
  void neitherEarlierResponsesNorListenersConfirmALeader(@TempDir Path directory) throws Exception {
    try (var cluster = new RatisCluster(directory, options -> options)) {
      var voters = cluster.start(3);
      cluster.change(new MemberChange.Add(cluster.join("listener")));
      cluster.await(
          "the leadership is confirmed", () -> isConfirmed(cluster.log(cluster.leader())));
      var leader = cluster.log(cluster.leader());
      CodeInjectionForTesting.put(
          APPEND_ENTRIES,
          (peer, _, _) -> {
            if (voters.contains(String.valueOf(peer))) {
              throw new IllegalStateException("the voter is unreachable");
            }
            return true;
          });
      try {
        assertFalse(isConfirmed(leader));
      } finally {
        CodeInjectionForTesting.remove(APPEND_ENTRIES);
      }
      cluster.await(
          "the next leadership is confirmed", () -> isConfirmed(cluster.log(cluster.leader())));
    }
  }

  private static boolean isConfirmed(ReplicatedLog log) throws Exception {
    return log.broadcastCommit().handle((_, failure) -> failure == null).get(1, TimeUnit.MINUTES);
  }
}
