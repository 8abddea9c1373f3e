package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.RecordingMachine;
import io.swarmdns.raft.ratis.RatisLogOptions.Timing;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.MemoizedSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Forces the orders of events in which Ratis alone would break the safety of Raft. A cluster of
/// three nodes commits an entry. Most tests then stop two nodes, and send their messages to the
/// third.
@Tag("slow")
final class RatisSafetyTest {
  private static final String LEADER = "n0";
  private static final String FOLLOWER = "n1";
  private static final String RIVAL = "n2";

  /// The point at which Ratis receives a vote request.
  private static final String REQUEST_VOTE = "RaftServerImpl.requestVote";

  /// No election starts unless a test starts it.
  private static final Duration NEVER = Duration.ofMinutes(10);

  private final List<RaftConnections> connections = new ArrayList<>();
  private final Map<String, ManagedChannel> channels = new HashMap<>();
  private final CompletableFuture<Void> appendPaused = new CompletableFuture<>();
  private final CompletableFuture<Void> appendResumed = new CompletableFuture<>();
  private Path directory;
  private RatisCluster cluster;
  private RaftServer.Division follower;

  /// The last entry of all three logs, which is committed.
  private TermIndex end;

  private long term;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    this.directory = directory;
    cluster = new RatisCluster(directory, options -> options.with(timing(options.peerId())));
    cluster.start(3);
    cluster.proposeAndAwaitIdle("common");
    follower = cluster.division(FOLLOWER);
    end = follower.getRaftLog().getLastEntryTermIndex();
    term = end.getTerm();
  }

  /// A follower suspects the leader after a few of its own heartbeat intervals.
  private static Timing timing(String peerId) {
    var heartbeat = peerId.equals(LEADER) ? Duration.ofMillis(100) : NEVER.dividedBy(2);
    return new Timing(heartbeat, NEVER, NEVER.plusSeconds(1), NEVER, NEVER, NEVER, NEVER);
  }

  @AfterEach
  void close() {
    CodeInjectionForTesting.remove(REQUEST_VOTE);
    appendResumed.complete(null);
    connections.forEach(RaftConnections::close);
    cluster.close();
  }

  /// RATIS-2644. Without the workaround, the order is: term checked, vote granted, entry appended.
  @Test
  void aCandidateGetsNoVoteIfItLacksAnEntryThatIsBeingAppended() throws Exception {
    stopOtherNodes();
    pauseNextAppend();
    var append = append(LEADER, term, 1);
    result(appendPaused);

    var vote = vote(RIVAL, term + 1);
    resumeAppendAfter(vote);

    assertEquals(AppendResult.SUCCESS, result(append).getResult());
    assertFalse(result(vote).getServerReply().getSuccess(), "the candidate lacks the entry");
  }

  @Test
  void aLateAppendDoesNotOverwriteTheEntryOfALaterLeader() throws Exception {
    stopOtherNodes();
    pauseNextAppend();
    var late = append(LEADER, term, 1);
    result(appendPaused);

    var later = append(RIVAL, term + 1, 1);
    resumeAppendAfter(later);

    cluster.await("both requests have ended", () -> late.isDone() && later.isDone());
    assertEquals(afterEnd(term + 1, 1), follower.getRaftLog().getLastEntryTermIndex());
  }

  @Test
  void aLateAppendDoesNotFollowTheSnapshotOfALaterLeader() throws Exception {
    stopOtherNodes();
    pauseNextAppend();
    var late = append(LEADER, term, 1);
    result(appendPaused);

    var snapshot = snapshot(RIVAL, afterEnd(term + 1, 5));
    resumeAppendAfter(send(RaftMethods.SNAPSHOT, snapshot.getServerRequest(), snapshot));

    cluster.await("the append has ended", late::isDone);
    install(snapshot);
    awaitRestored();
    assertNull(follower.getRaftLog().getLastEntryTermIndex(), "the snapshot replaces the log");
  }

  @Test
  void aNodeRequestsNoVotesWhileItIsAppending() throws Exception {
    Set<Object> candidates = ConcurrentHashMap.newKeySet();
    CodeInjectionForTesting.put(REQUEST_VOTE, (_, candidate, _) -> candidates.add(candidate));
    pauseNextAppend();
    var _ = cluster.log(LEADER).propose(new byte[] {'x'});
    result(appendPaused);

    var election =
        StartLeaderElectionRequestProto.newBuilder()
            .setServerRequest(header(LEADER))
            .setLeaderLastEntry(end.toProto());
    assertTrue(
        follower
            .getRaftServer()
            .startLeaderElection(election.build())
            .getServerReply()
            .getSuccess());

    cluster.await("the election has ended", () -> !follower.getInfo().isCandidate());
    assertFalse(candidates.contains(follower.getId()));
  }

  /// RATIS-2645.
  @Test
  void aTermSurvivesARestartAlthoughRatisFailedToWriteIt() throws Exception {
    stopOtherNodes();
    var meta = cluster.directory(FOLLOWER).meta();
    var obstacle = Files.createDirectory(meta.resolveSibling(meta.getFileName() + ".tmp"));
    assertThrows(ExecutionException.class, () -> result(append(RIVAL, term + 1, 0)));
    Files.delete(obstacle);
    assertEquals(AppendResult.SUCCESS, result(append(RIVAL, term + 1, 1)).getResult());

    cluster.kill(FOLLOWER);
    cluster.restart(FOLLOWER);
    connect();

    assertEquals(AppendResult.NOT_LEADER, result(append(LEADER, term, 1)).getResult());
  }

  /// RATIS-2761.
  @Test
  void aVoteSurvivesARestartAlthoughAnEndedElectionOverwroteIt() throws Exception {
    stopOtherNodes();
    assertTrue(result(vote(RIVAL, term + 2)).getServerReply().getSuccess());
    // This is the write of the election thread, which does not hold the lock of the server.
    follower.getRaftLog().persistMetadata(RaftStorageMetadata.valueOf(term + 1, follower.getId()));

    cluster.stop(FOLLOWER);
    cluster.restart(FOLLOWER);
    connect();

    assertFalse(result(vote(LEADER, term + 2)).getServerReply().getSuccess());
  }

  /// RATIS-2902.
  @Test
  void aSnapshotWaitsForQueuedWrites() throws Exception {
    stopOtherNodes();
    var snapshot = snapshot(LEADER, afterEnd(term, 5));
    var diskResumed = cluster.hangSyncs(FOLLOWER);
    var append = append(LEADER, term, 1);
    try {
      cluster.await(
          "the entry is queued", () -> follower.getRaftLog().getNextIndex() > end.getIndex() + 1);
      var early = send(RaftMethods.SNAPSHOT, snapshot.getServerRequest(), snapshot);
      var failure = assertThrows(ExecutionException.class, () -> result(early));
      assertEquals(Status.Code.UNAVAILABLE, Status.fromThrowable(failure).getCode());
    } finally {
      diskResumed.complete(null);
    }

    assertEquals(AppendResult.SUCCESS, result(append).getResult());
    assertEquals(InstallSnapshotResult.SUCCESS, install(snapshot));
    awaitRestored();
  }

  /// RATIS-2902.
  @Test
  void entriesThatFollowASnapshotAreKept() throws Exception {
    stopOtherNodes();
    result(append(LEADER, term, 5));

    install(snapshot(LEADER, afterEnd(term, 3)));

    assertEquals(end.getIndex() + 3, follower.getRaftLog().getLastCommittedIndex());
    assertEquals(end.getIndex() + 5, follower.getRaftLog().getFlushIndex());
    var next = append(LEADER, term, afterEnd(term, 5), 1);
    assertEquals(AppendResult.SUCCESS, result(next).getResult());
  }

  @Test
  void entriesThatConflictWithASnapshotAreDiscarded() throws Exception {
    stopOtherNodes();
    result(append(LEADER, term, 5));
    var last = afterEnd(term + 1, 3);

    assertEquals(InstallSnapshotResult.SUCCESS, install(snapshot(RIVAL, last)));

    awaitRestored();
    assertNull(follower.getRaftLog().getTermIndex(end.getIndex() + 1));
    cluster.await(
        "the follower accepts the next entry", () -> succeeds(append(RIVAL, term + 1, last, 1)));
    assertEquals(afterEnd(term + 1, 4), follower.getRaftLog().getLastEntryTermIndex());
  }

  @Test
  void theSnapshotOfADeposedLeaderDoesNotChangeTheMembers() throws Exception {
    stopOtherNodes();
    var members = cluster.log(FOLLOWER).members();
    result(append(RIVAL, term + 1, 0));
    var formerMembers =
        RaftConfigurationProto.newBuilder()
            .addPeers(
                follower.getRaftConf().getPeer(RaftPeerId.valueOf(LEADER)).getRaftPeerProto());
    var snapshot =
        snapshot(LEADER, afterEnd(term, 3)).toBuilder()
            .setLastRaftConfigurationLogEntryProto(
                LogEntryProto.newBuilder().setIndex(1).setConfigurationEntry(formerMembers));

    assertEquals(InstallSnapshotResult.NOT_LEADER, install(snapshot.build()));

    assertEquals(members, cluster.log(FOLLOWER).members());
  }

  private void stopOtherNodes() throws Exception {
    cluster.stop(RIVAL);
    cluster.stop(LEADER);
    connect();
  }

  /// Connects to the follower with the certificates of the other nodes. The follower assigns
  /// consecutive connections to different event loops, so their requests can overtake each other.
  private void connect() throws Exception {
    var options = cluster.node(FOLLOWER).options;
    var recipient = new LogMember(FOLLOWER, options.host(), options.port(), LogMember.Vote.VOTER);
    for (var sender : List.of(LEADER, RIVAL)) {
      var opened = new RaftConnections(cluster.node(sender).options);
      connections.add(opened);
      var channel =
          opened.add(RatisPeers.peer(recipient)).channel(RaftConnections.Purpose.REQUESTS);
      cluster.await(
          sender + " is connected", () -> channel.getState(true) == ConnectivityState.READY);
      channels.put(sender, channel);
    }
  }

  /// Pauses the follower's next append after Ratis has checked the term and released its lock.
  private void pauseNextAppend() throws Exception {
    var session = RatisCluster.field(cluster.node(FOLLOWER).log, "session");
    cluster.await(
        "the session has finished its access to the fields of the log",
        () -> RatisCluster.field(session, "isEvictionDetached").equals(true));
    var state = RatisCluster.field(follower, "state");
    var original = RatisCluster.field(state, "log");
    var log = follower.getRaftLog();
    InvocationHandler pausing =
        (_, method, arguments) -> {
          if (method.getName().equals("append")) {
            RatisCluster.setField(state, "log", original);
            appendPaused.complete(null);
            appendResumed.join();
          }
          method.setAccessible(true); // Some methods belong to a package-private interface.
          return method.invoke(log, arguments);
        };
    var proxy =
        Proxy.newProxyInstance(
            RaftLog.class.getClassLoader(), new Class<?>[] {RaftLog.class}, pausing);
    var replacement = MemoizedSupplier.valueOf(() -> proxy);
    var _ = replacement.get();
    RatisCluster.setField(state, "log", replacement);
  }

  /// Resumes the paused append when another request has overtaken it or is waiting for it.
  private void resumeAppendAfter(Future<?> other) throws Exception {
    cluster.await("the other request has arrived", () -> other.isDone() || isRequestBlocked());
    appendResumed.complete(null);
  }

  private static boolean isRequestBlocked() {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(thread -> thread.getKey().getState() == Thread.State.BLOCKED)
        .flatMap(thread -> Arrays.stream(thread.getValue()).limit(1))
        .anyMatch(frame -> frame.getClassName().equals(RaftService.class.getName()));
  }

  private TermIndex afterEnd(long entryTerm, int distance) {
    return TermIndex.valueOf(entryTerm, end.getIndex() + distance);
  }

  private CompletableFuture<AppendEntriesReplyProto> append(
      String leader, long leaderTerm, int entries) {
    return append(leader, leaderTerm, end, entries);
  }

  private CompletableFuture<AppendEntriesReplyProto> append(
      String leader, long leaderTerm, TermIndex previous, int entries) {
    var request =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(header(leader))
            .setLeaderTerm(leaderTerm)
            .setPreviousLog(previous.toProto())
            .setLeaderCommit(end.getIndex());
    for (int i = 1; i <= entries; i++) {
      request.addEntries(
          LogEntryProto.newBuilder()
              .setTerm(leaderTerm)
              .setIndex(previous.getIndex() + i)
              .setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(end.getIndex())));
    }
    return send(RaftMethods.APPEND, request.getServerRequest(), request.build());
  }

  private CompletableFuture<RequestVoteReplyProto> vote(String candidate, long candidateTerm) {
    var request =
        RequestVoteRequestProto.newBuilder()
            .setServerRequest(header(candidate))
            .setCandidateTerm(candidateTerm)
            .setCandidateLastEntry(end.toProto())
            .build();
    return send(RaftMethods.VOTE, request.getServerRequest(), request);
  }

  /// Returns the only chunk of a snapshot, from the leader of its last entry's term.
  private InstallSnapshotRequestProto snapshot(String leader, TermIndex last) throws Exception {
    var machine = new RecordingMachine();
    machine.apply(last.getTerm(), last.getIndex(), "restored".getBytes(StandardCharsets.UTF_8));
    var name = SnapshotStore.name(last.getTerm(), last.getIndex());
    var file = directory.resolve(name);
    var _ =
        SnapshotFile.write(file, last.getTerm(), last.getIndex(), machine.snapshot().orElseThrow());
    byte[] bytes = Files.readAllBytes(file);
    var chunk =
        FileChunkProto.newBuilder()
            .setFilename("sm/" + name)
            .setData(ByteString.copyFrom(bytes))
            .setFileDigest(ByteString.copyFrom(MessageDigest.getInstance("MD5").digest(bytes)))
            .setDone(true);
    return InstallSnapshotRequestProto.newBuilder()
        .setServerRequest(header(leader))
        .setLeaderTerm(last.getTerm())
        .setSnapshotChunk(
            SnapshotChunkProto.newBuilder()
                .setRequestId(name)
                .setTermIndex(last.toProto())
                .addFileChunks(chunk)
                .setDone(true))
        .build();
  }

  /// Repeats a snapshot until the follower responds, as a leader does.
  private InstallSnapshotResult install(InstallSnapshotRequestProto snapshot) throws Exception {
    var results = new ArrayList<InstallSnapshotResult>();
    cluster.await(
        "the follower responds to the snapshot",
        () -> {
          var reply = send(RaftMethods.SNAPSHOT, snapshot.getServerRequest(), snapshot);
          return succeeds(reply) && results.add(reply.resultNow().getResult());
        });
    return results.getFirst();
  }

  private void awaitRestored() throws Exception {
    cluster.await(
        "the follower has restored the snapshot",
        () -> cluster.machine(FOLLOWER).texts().equals(List.of("restored")));
  }

  private RaftRpcRequestProto header(String sender) {
    var group = follower.getMemberId().getGroupId().toByteString();
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(ByteString.copyFromUtf8(sender))
        .setReplyId(ByteString.copyFromUtf8(FOLLOWER))
        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group))
        .build();
  }

  private <Q, R> CompletableFuture<R> send(
      MethodDescriptor<Q, R> method, RaftRpcRequestProto header, Q request) {
    var channel = Objects.requireNonNull(channels.get(header.getRequestorId().toStringUtf8()));
    var reply = new CompletableFuture<R>();
    var stream =
        ClientCalls.asyncBidiStreamingCall(
            channel.newCall(method, CallOptions.DEFAULT),
            new StreamObserver<R>() {
              @Override
              public void onNext(R response) {
                reply.complete(response);
              }

              @Override
              public void onError(Throwable failure) {
                reply.completeExceptionally(failure);
              }

              @Override
              public void onCompleted() {}
            });
    stream.onNext(request);
    if (method.getType() == MethodDescriptor.MethodType.UNARY) {
      stream.onCompleted();
    }
    return reply;
  }

  private static boolean succeeds(CompletableFuture<?> reply) throws Exception {
    return result(reply.handle((_, failure) -> failure == null));
  }

  private static <R> R result(Future<R> future) throws Exception {
    return future.get(1, TimeUnit.MINUTES);
  }
}
