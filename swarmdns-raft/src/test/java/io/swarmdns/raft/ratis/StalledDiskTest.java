package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.MemberChange;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.raft.log.WriteDelay;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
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

      assertAcknowledgedOnlyAfterSync(cluster, leader, FOLLOWER);
    }
  }

  @Test
  void entriesThatReplaceOthersAreAcknowledgedOnlyAfterTheyAreSynced(@TempDir Path directory)
      throws Exception {
    try (var cluster = new RatisCluster(directory, options -> options)) {
      var others = new ArrayList<>(cluster.start(3));
      cluster.propose("common");
      var deposed = cluster.leader();
      others.remove(deposed);
      others.forEach(cluster::stop);
      var division = cluster.engine(deposed).division().orElseThrow();
      cluster.await("the leader steps down", () -> !division.getInfo().isLeader());
      appendUncommitted(division.getRaftLog(), 20);
      cluster.stop(deposed);
      for (var other : others) {
        cluster.restart(other);
      }
      cluster.propose("replacement");
      assertAcknowledgedOnlyAfterSync(cluster, cluster.log(cluster.leader()), deposed);
    }
  }

  private static void appendUncommitted(RaftLog log, int count) {
    for (int i = 0; i < count; i++) {
      var last = log.getLastEntryTermIndex();
      log.appendEntry(
              LogEntryProto.newBuilder()
                  .setTerm(last.getTerm())
                  .setIndex(last.getIndex() + 1)
                  .setMetadataEntry(
                      MetadataProto.newBuilder().setCommitIndex(log.getLastCommittedIndex()))
                  .build())
          .join();
    }
  }

  private static void assertAcknowledgedOnlyAfterSync(
      RatisCluster cluster, ReplicatedLog leader, String follower) throws Exception {
    var diskResumed = new CompletableFuture<Boolean>();
    CodeInjectionForTesting.put(
        WRITER_START, (peer, _, _) -> follower.equals(String.valueOf(peer)) && diskResumed.join());
    try {
      cluster.restart(follower);
      // Wait until the leader has timed out and resent the entries.
      Thread.sleep(RatisCluster.TIMING.requestTimeout().plusSeconds(2));
      assertFalse(leader.status().isCaughtUp(follower, 0));
    } finally {
      diskResumed.complete(true);
      CodeInjectionForTesting.remove(WRITER_START);
    }
    cluster.await(
        "the follower acknowledges the entries",
        () ->
            follower.equals(cluster.leader())
                || cluster.log(cluster.leader()).status().isCaughtUp(follower, 0));
  }

  @Test
  void aLeaderWhoseDiskHangsIsReplaced(@TempDir Path directory) throws Exception {
    try (var cluster = new RatisCluster(directory, options -> options)) {
      cluster.start(2);
      cluster.change(new MemberChange.Add(cluster.join("witness")));
      cluster.change(new MemberChange.Promote("witness", LogMember.Vote.WITNESS));
      var hung = cluster.leader();
      var log = cluster.log(hung);
      var diskResumed = cluster.hangSyncs(hung);
      try {
        var _ = log.propose(new byte[] {'x'});
        cluster.await("another node leads", () -> !cluster.leader().equals(hung));
        cluster.propose("without the hung disk");
        cluster.await(
            "the node reports its disk", () -> log.writeDelays().contains(WriteDelay.SLOW_DISK));
      } finally {
        diskResumed.complete(null);
      }
      cluster.await(
          "the node catches up",
          () -> cluster.machine(hung).texts().contains("without the hung disk"));
    }
  }

  @Test
  void theOnlyVoterReportsItsHungDiskAndStaysTheLeader(@TempDir Path directory) throws Exception {
    try (var cluster = new RatisCluster(directory, options -> options)) {
      var leader = cluster.start(1).getFirst();
      cluster.change(new MemberChange.Add(cluster.join("listener")));
      var log = cluster.log(leader);
      var diskResumed = cluster.hangSyncs(leader);
      var proposal = log.propose(new byte[] {'x'});
      try {
        cluster.await(
            "both delays are reported",
            () -> log.writeDelays().equals(EnumSet.allOf(WriteDelay.class)));
      } finally {
        diskResumed.complete(null);
      }
      proposal.get(1, TimeUnit.MINUTES);
      cluster.await("the delays have ended", () -> log.writeDelays().isEmpty());
    }
  }
}
