package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.live.ProgressTracker;
import io.swarmdns.proto.AppliedReport;
import io.swarmdns.proto.CheckReplicaReply;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Tests the monitors of three voters together. The first leader is `n1`.
class DivergenceMonitorTest {
  private static final int MANY_TICKS = 40;

  private final Map<String, Replica> reachable = new TreeMap<>();
  private final Set<LogMember> members = new TreeSet<>();
  private final List<String> discarded = new ArrayList<>();
  private final Replica n1 = new Replica("n1");
  private final Replica n2 = new Replica("n2");
  private final Replica n3 = new Replica("n3");
  private Replica leader = n1;

  private final class Replica {
    final ProgressTracker board = new ProgressTracker();
    final DivergenceMonitor monitor;
    final String name;
    String peerId;
    String digest = "correct";
    String reason = "";
    boolean conflicts;
    boolean isDiskFull;

    Replica(String name) {
      this.name = name;
      peerId = name + ".1";
      monitor =
          new DivergenceMonitor(
              () -> peerId,
              this::status,
              board,
              () -> conflicts,
              DivergenceMonitorTest.this::check,
              Runnable::run,
              eligible ->
                  leader =
                      reachable.values().stream()
                          .filter(node -> eligible.test(node.name))
                          .findFirst()
                          .orElseThrow(),
              why -> {
                if (isDiskFull) {
                  throw new IOException("disk full");
                }
                reason = why;
                discarded.add(peerId);
              });
      reachable.put(name, this);
      members.add(member(peerId, Vote.VOTER));
    }

    LogStatus status() {
      return new LogStatus(
          equals(leader) ? LogRole.LEADER : LogRole.FOLLOWER,
          Optional.of(leader.peerId),
          OptionalLong.of(10),
          1,
          7,
          7,
          -1,
          members,
          Map.of(),
          new LogHealth.Ok());
    }

    AppliedReport report() {
      return AppliedReport.newBuilder()
          .setNode(name)
          .setIndex(7)
          .setDigest(ByteString.copyFromUtf8(digest))
          .build();
    }
  }

  private CheckReplicaReply check(String node) {
    var replica = reachable.get(node);
    return replica == null ? CheckReplicaReply.getDefaultInstance() : replica.monitor.describe();
  }

  private static LogMember member(String peerId, Vote vote) {
    return new LogMember(peerId, "127.0.0.1", 7000, vote);
  }

  private List<String> discardedAfter(int ticks) {
    for (var node : reachable.values()) {
      node.board.recordLocal(node.report());
      reachable.values().forEach(other -> node.board.recordPeer(other.report()));
    }
    for (int i = 0; i < ticks; i++) {
      reachable.values().forEach(node -> node.monitor.tick());
    }
    return discarded;
  }

  @Test
  void aPersistentDivergenceIsReportedOncePerPeerId() {
    assertEquals(List.of(), discardedAfter(MANY_TICKS));
    n2.digest = "wrong";
    assertEquals(List.of(), discardedAfter(3), "a brief divergence is not reported");
    assertEquals(List.of("n2.1"), discardedAfter(MANY_TICKS));
    n2.peerId = "n2.2";
    assertEquals(List.of("n2.1", "n2.2"), discardedAfter(MANY_TICKS));
  }

  @Test
  void aFailedExportIsReportedAndRetried() {
    n2.conflicts = true;
    n2.isDiskFull = true;
    assertEquals(List.of(), discardedAfter(MANY_TICKS));
    assertEquals(Optional.of("disk full"), n2.monitor.failure());

    n2.isDiskFull = false;
    assertEquals(List.of("n2.1"), discardedAfter(MANY_TICKS));
    assertEquals(Optional.empty(), n2.monitor.failure());
  }

  @Test
  void aVoterNeededForQuorumDelaysItsResync() {
    n2.conflicts = true;
    reachable.remove("n3");
    assertEquals(List.of(), discardedAfter(MANY_TICKS));
    reachable.put("n3", n3);
    assertEquals(List.of("n2.1"), discardedAfter(MANY_TICKS));
    assertTrue(n2.reason.contains("that the leader lacks"), n2.reason);
  }

  @Test
  void aListenerIsNotNeededForQuorum() {
    n2.digest = "wrong";
    members.remove(member("n3.1", Vote.VOTER));
    assertEquals(List.of(), discardedAfter(MANY_TICKS), "both of two voters are needed");
    members.remove(member("n2.1", Vote.VOTER));
    members.add(member("n2.1", Vote.LISTENER));
    assertEquals(List.of("n2.1"), discardedAfter(MANY_TICKS));
  }

  @Test
  void aLeaderThatDiffersFromTheMajorityResyncsAsAFollower() {
    n1.digest = "wrong";
    assertEquals(List.of("n1.1"), discardedAfter(MANY_TICKS));
    assertEquals(n2, leader);
  }

  @Test
  void aMajorityThatConflictsWithTheLeaderKeepsItsLogs() {
    n2.conflicts = true;
    n3.conflicts = true;
    assertEquals(List.of(), discardedAfter(MANY_TICKS));
  }

  @Test
  void nothingChangesIfAllVotersDiffer() {
    n2.digest = "wrong";
    n3.digest = "also wrong";
    assertEquals(List.of(), discardedAfter(MANY_TICKS));
    assertEquals(n1, leader);
  }

  @Test
  void aSecondResyncWaitsUntilTheFirstNodeVotesAgain() {
    n2.conflicts = true;
    assertEquals(List.of("n2.1"), discardedAfter(MANY_TICKS));
    n2.conflicts = false;
    n3.conflicts = true;
    assertEquals(List.of("n2.1"), discardedAfter(MANY_TICKS), "n2 is about to discard its log");
    n2.peerId = "n2.2";
    members.add(member("n2.2", Vote.LISTENER));
    assertEquals(List.of("n2.1"), discardedAfter(MANY_TICKS), "n2 has no vote");
    members.removeIf(member -> member.peerId().startsWith("n2"));
    members.add(member("n2.2", Vote.VOTER));
    assertEquals(List.of("n2.1", "n3.1"), discardedAfter(MANY_TICKS));
  }

  @Test
  void aResyncWaitsUntilAPromotionIsComplete() {
    n2.digest = "wrong";
    members.add(member("n3.1", Vote.LISTENER));
    assertEquals(List.of(), discardedAfter(MANY_TICKS), "the old configuration needs n2");
    members.remove(member("n3.1", Vote.LISTENER));
    assertEquals(List.of("n2.1"), discardedAfter(MANY_TICKS));
  }
}
