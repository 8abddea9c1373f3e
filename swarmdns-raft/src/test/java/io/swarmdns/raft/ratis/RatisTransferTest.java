package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.MemberChange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.MoreExecutors;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RatisTransferTest {
  private static final String SUCCESSOR = "successor";

  /// The point at which Ratis receives the request to start an election.
  private static final String START_ELECTION = "RaftServerImpl.startLeaderElection";

  @Test
  void theSuccessorStartsItsElectionWithTheCompleteLog(@TempDir Path directory) throws Exception {
    var firstRequest = new CompletableFuture<StartLeaderElectionRequestProto>();
    CodeInjectionForTesting.put(
        START_ELECTION,
        (peer, _, arguments) ->
            SUCCESSOR.equals(String.valueOf(peer))
                && firstRequest.complete((StartLeaderElectionRequestProto) arguments[0]));
    try (var cluster = new RatisCluster(directory, options -> options)) {
      var leader = cluster.log(cluster.start(1).getFirst());
      cluster.change(new MemberChange.Add(cluster.join(SUCCESSOR)));
      cluster.change(new MemberChange.Promote(SUCCESSOR, Vote.VOTER));

      var committed = leader.propose(new byte[leader.entryBytesMax()]);
      leader.transferLeadership(SUCCESSOR).get(1, TimeUnit.MINUTES);

      assertEquals(SUCCESSOR, cluster.leader());
      assertTrue(
          firstRequest.get().getLeaderLastEntry().getIndex() > committed.get(),
          "the metadata entry that records the commit precedes the election");
    } finally {
      CodeInjectionForTesting.remove(START_ELECTION);
    }
  }

  /// RATIS-2834.
  @Test
  @Tag("slow")
  void theLeaderAcceptsEntriesAfterATransferHasFailedAtOnce(@TempDir Path directory)
      throws Exception {
    try (var cluster = new RatisCluster(directory, options -> options)) {
      var followers = new ArrayList<>(cluster.start(3));
      cluster.proposeAndAwaitIdle("before");
      var leader = cluster.leader();
      followers.remove(leader);
      cluster.stop(followers.getFirst());
      // The request to the successor then fails before Ratis checks its result.
      RatisCluster.setField(
          cluster.division(leader), "serverExecutor", MoreExecutors.newDirectExecutorService());

      var transfer = cluster.log(leader).transferLeadership(followers.getFirst());
      assertThrows(ExecutionException.class, () -> transfer.get(1, TimeUnit.MINUTES));

      cluster.propose("after");
      assertEquals(List.of("before", "after"), cluster.machine(cluster.leader()).texts());
    }
  }
}
