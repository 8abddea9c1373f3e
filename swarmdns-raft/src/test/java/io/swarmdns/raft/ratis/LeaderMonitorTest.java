package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.grpc.Status;
import io.swarmdns.peer.channel.EventLoops;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.MemberChange;
import io.swarmdns.raft.ratis.RatisLogOptions.Timing;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The timeouts of Ratis and of requests outlast these tests, so each election is the work of the
/// [LeaderMonitor].
@Tag("slow")
final class LeaderMonitorTest {
  private static final String APPEND_ENTRIES = "RaftServerImpl.appendEntries";
  private static final String REQUEST_VOTE = "RaftServerImpl.requestVote";
  private static final Duration HEARTBEAT = Duration.ofMillis(400);
  private static final Duration NEVER = Duration.ofMinutes(10);
  private static final Timing TIMING =
      new Timing(HEARTBEAT, NEVER, NEVER.plusSeconds(1), NEVER, NEVER, NEVER, NEVER);

  /// Longer than the first candidate waits.
  private static final Duration FAILOVER = HEARTBEAT.multipliedBy(5);

  private final CompletableFuture<Void> thawed = new CompletableFuture<>();
  private volatile String tooOld = "";
  private RatisCluster cluster;

  @BeforeEach
  void create(@TempDir Path directory) throws Exception {
    cluster =
        new RatisCluster(
            directory, options -> options.with(TIMING).votingOnlyFor(peer -> !peer.equals(tooOld)));
  }

  @AfterEach
  void close() {
    CodeInjectionForTesting.remove(APPEND_ENTRIES);
    CodeInjectionForTesting.remove(REQUEST_VOTE);
    thawed.complete(null);
    cluster.close();
  }

  @Test
  void theFirstCandidateReplacesAFrozenLeaderInOneTerm() throws Exception {
    var candidates = awaitEqualLogs(cluster.start(5));
    freezeLeader();
    awaitLeaderOfSecondTerm(candidates.getFirst());
  }

  @Test
  void theFollowerWithTheLongerLogReplacesAStoppedLeaderInOneTerm() throws Exception {
    var candidates = awaitEqualLogs(cluster.start(3));
    commitWithout(candidates.getFirst());
    cluster.stop("n0");
    awaitLeaderOfSecondTerm(candidates.getLast());
  }

  @Test
  void aWitnessWithTheLongerLogDoesNotWaitForTheVoteOfAFrozenLeader() throws Exception {
    cluster.start(2);
    cluster.change(new MemberChange.Add(cluster.join("witness")));
    cluster.change(new MemberChange.Promote("witness", Vote.WITNESS));
    awaitEqualLogs(List.of("n0", "n1", "witness"));
    commitWithout("n1");
    freezeLeader();
    awaitLeaderOfSecondTerm("witness");
  }

  @Test
  void aCandidateThatIsTooOldGetsNoVote() throws Exception {
    var candidates = awaitEqualLogs(cluster.start(3));
    tooOld = candidates.getFirst();
    cluster.stop("n0");
    awaitLeaderOfSecondTerm(candidates.getLast());
  }

  @Test
  void aCandidateThatWasTooEarlyGetsAnotherTurn() throws Exception {
    var candidates = awaitEqualLogs(cluster.start(3));
    commitWithout(candidates.getLast());
    failFirstVoteRequest(candidates.getLast(), Status.INTERNAL);
    cluster.stop("n0");
    awaitLeaderOfSecondTerm(candidates.getFirst());
  }

  @Test
  void aVoteRequestIsRetriedIfItsConnectionHasEnded() throws Exception {
    var candidates = awaitEqualLogs(cluster.start(3));
    failFirstVoteRequest(candidates.getLast(), Status.UNAVAILABLE);
    cluster.stop("n0");
    awaitLeaderOfSecondTerm(candidates.getFirst());
  }

  @Test
  void aVoterThatIsBeingRemovedStillVotes() throws Exception {
    var candidates = awaitEqualLogs(cluster.start(4));
    var leaving = candidates.getFirst();
    rejectRequests((_, request) -> hasFinalConfiguration(request));
    var _ = cluster.log("n0").changeMembers(new MemberChange.Remove(leaving));
    for (var peer : candidates) {
      var division = cluster.engine(peer).division().orElseThrow();
      cluster.await(
          peer + " has the joint configuration",
          () -> !division.getRaftConf().getPreviousPeers().isEmpty());
    }
    // If this voter lost the leader after all candidates, only the timer of Ratis would try again.
    rejectRequests(
        (receiver, request) -> receiver.equals(leaving) || hasFinalConfiguration(request));
    cluster.await(
        leaving + " has lost the leader", () -> cluster.log(leaving).status().leader().isEmpty());
    cluster.stop("n0");
    cluster.propose("after");
  }

  /// This test needs the timer of Ratis.
  @Test
  void aDemotedVoterKeepsItsLogOpenWithoutALeader(@TempDir Path directory) throws Exception {
    try (var real = new RatisCluster(directory, options -> options)) {
      real.start(2);
      var leader = real.leader();
      var demoted = leader.equals("n0") ? "n1" : "n0";
      real.change(new MemberChange.Demote(demoted));
      real.propose("demoted");
      real.await("the entry is applied", () -> real.machine(demoted).texts().contains("demoted"));
      real.stop(leader);
      Poll.throughout(
          RatisCluster.TIMING.electionMax().multipliedBy(3),
          "the log is running",
          () -> real.log(demoted).status().health().isRunning());
    }
  }

  @Test
  void requestedHeartbeatsReplaceDelayedOnes() throws Exception {
    awaitEqualLogs(cluster.start(3));
    blockLoops(RatisCluster.field(transport(), "connections"));
    Poll.throughout(FAILOVER, "n0 leads in the first term", this::followersAreInFirstTerm);
  }

  @Test
  void onlyAFollowerCanRequestAHeartbeat() throws Exception {
    cluster.start(2);
    assertEquals(Status.Code.FAILED_PRECONDITION, requestHeartbeatAsStranger("stranger"));
    assertEquals(Status.Code.PERMISSION_DENIED, requestHeartbeatAsStranger("n1"));
  }

  private Status.Code requestHeartbeatAsStranger(String claimedId) throws Exception {
    try (var connections = new RaftConnections(cluster.options("stranger"))) {
      var leader = RatisPeers.peer(cluster.node("n0").options.self());
      connections.add(leader);
      var request =
          RaftRpcRequestProto.newBuilder()
              .setRequestorId(RaftPeerId.valueOf(claimedId).toByteString())
              .setReplyId(leader.getId().toByteString())
              .build();
      var failure =
          assertThrows(
              IOException.class,
              () -> connections.call(RaftMethods.REQUEST_HEARTBEAT, request, request));
      return Status.fromThrowable(failure).getCode();
    }
  }

  /// Returns the order of the candidates for the succession of n0.
  private List<String> awaitEqualLogs(List<String> peers) throws Exception {
    cluster.propose("before");
    for (var peer : peers) {
      cluster.await(
          peer + " has the entry", () -> cluster.machine(peer).texts().contains("before"));
    }
    var leader = cluster.engine("n0").division().orElseThrow();
    var log = leader.getRaftLog();
    cluster.await(
        "all nodes have committed the metadata entry that ends the log",
        () -> {
          long last = log.getNextIndex() - 1;
          return log.get(last).hasMetadataEntry()
              && peers.stream()
                  .allMatch(peer -> cluster.log(peer).status().committedIndex() == last);
        });
    var voters = leader.getRaftConf().getAllPeers(RaftPeerRole.FOLLOWER);
    return CandidateOrder.of(cluster.node("n0").options.group(), voters, leader.getId()).stream()
        .map(RaftPeerId::toString)
        .toList();
  }

  /// Commits an entry that n0 never delivers to one follower.
  private void commitWithout(String follower) throws Exception {
    rejectRequests(
        (receiver, request) -> receiver.equals(follower) && request.getEntriesCount() > 0);
    cluster.propose("missed");
  }

  private static boolean hasFinalConfiguration(AppendEntriesRequestProto request) {
    return request.getEntriesList().stream()
        .filter(LogEntryProto::hasConfigurationEntry)
        .anyMatch(entry -> entry.getConfigurationEntry().getOldPeersCount() == 0);
  }

  /// Fails each request of n0 that meets the condition, whose first argument is the receiver.
  private static void rejectRequests(BiPredicate<String, AppendEntriesRequestProto> condition) {
    CodeInjectionForTesting.put(
        APPEND_ENTRIES,
        (local, remote, arguments) -> {
          if (remote.toString().equals("n0")
              && arguments[1] instanceof AppendEntriesRequestProto request
              && condition.test(local.toString(), request)) {
            throw new IllegalStateException("thrown by the test");
          }
          return true;
        });
  }

  /// Fails the first vote request that a node receives.
  private static void failFirstVoteRequest(String voter, Status status) {
    var hasFailed = new AtomicBoolean();
    CodeInjectionForTesting.put(
        REQUEST_VOTE,
        (local, _, _) -> {
          if (local.toString().equals(voter) && !hasFailed.getAndSet(true)) {
            throw status.asRuntimeException();
          }
          return true;
        });
  }

  private Object transport() throws Exception {
    return cluster.engine("n0").server.getServerRpc();
  }

  private void freezeLeader() throws Exception {
    blockLoops(transport());
    blockLoops(RatisCluster.field(transport(), "connections"));
  }

  private void blockLoops(Object owner) throws Exception {
    var loops = (EventLoops) RatisCluster.field(owner, "loops");
    loops.next().parent().forEach(loop -> loop.execute(thawed::join));
  }

  private boolean followersAreInFirstTerm() {
    return cluster.log("n1").status().term() == 1 && cluster.log("n2").status().term() == 1;
  }

  private void awaitLeaderOfSecondTerm(String peer) throws Exception {
    cluster.await(peer + " leads", () -> cluster.log(peer).status().isLeader());
    assertEquals(2, cluster.log(peer).status().term());
  }
}
