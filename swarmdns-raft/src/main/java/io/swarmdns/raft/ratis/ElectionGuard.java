package io.swarmdns.raft.ratis;

import java.io.IOException;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.UnpromotedVotes;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/// Intercepts this node's incoming and outgoing vote requests, to handle cases that Ratis does not.
/// Persists each vote in the [HardState], and restricts voting if the disk has lost log entries
/// ([LostLogTail]). Thread-safe.
final class ElectionGuard {
  private final LostLogTail lostTail;
  private final HardStateFile hardState;
  private final LeaderMonitor leader;
  private final BooleanSupplier isWithdrawn;
  private final Predicate<String> mayLead;
  private final Supplier<RaftServer.@Nullable Division> division;
  private volatile boolean isAppending;

  /// Passes a RequestVote RPC to its recipient and returns the response.
  @FunctionalInterface
  interface VoteRpc {
    RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException;
  }

  /// @param isWithdrawn see [WriteMonitor#isWithdrawn]
  /// @param division supplies this log's Raft group in the Ratis server, or null until the group
  ///   has been created
  ElectionGuard(
      LostLogTail lostTail,
      HardStateFile hardState,
      LeaderMonitor leader,
      BooleanSupplier isWithdrawn,
      Predicate<String> mayLead,
      Supplier<RaftServer.@Nullable Division> division) {
    this.lostTail = lostTail;
    this.hardState = hardState;
    this.leader = leader;
    this.isWithdrawn = isWithdrawn;
    this.mayLead = mayLead;
    this.division = division;
  }

  /// Responds to another node's vote request. A granted vote is persisted first.
  RequestVoteReplyProto vote(RequestVoteRequestProto request, VoteRpc ratis) throws IOException {
    requireParticipation();
    if (!mayLead.test(request.getServerRequest().getRequestorId().toStringUtf8())) {
      throw new IOException("the candidate runs a version that is too old to lead");
    }
    if (request.getPreVote()) {
      leader.awaitDecision();
    }
    var own = answer(request);
    var reply = own.isPresent() ? own.get() : ratis.requestVote(request);
    if (reply.getServerReply().getSuccess()) {
      hardState.persistVote();
    } else if (request.getPreVote()) {
      leader.onPreVoteDenied(RaftPeerId.valueOf(request.getServerRequest().getRequestorId()));
    }
    return reply;
  }

  /// Persists the current term and vote, unless they are unchanged.
  void persistVote() throws IOException {
    hardState.persistVote();
  }

  /// Passes entries to Ratis, and sends no vote request until they are in the log (RATIS-2644). If
  /// this node were elected first, the late append would overwrite its own entries. Calls must not
  /// overlap.
  CompletableFuture<AppendEntriesReplyProto> appendWithoutCandidacy(
      AppendEntriesRequestProto request, RaftServer ratis) throws IOException {
    isAppending = true;
    try {
      return ratis.appendEntriesAsync(request);
    } finally {
      isAppending = false;
    }
  }

  private void requireParticipation() throws IOException {
    if (isWithdrawn.getAsBoolean()) {
      throw new IOException("this node takes no part in the election, because its disk is slow");
    }
  }

  /// Responds to a request that Ratis would handle incorrectly, and otherwise returns empty.
  private Optional<RequestVoteReplyProto> answer(RequestVoteRequestProto request)
      throws IOException {
    var current = division.get();
    if (current == null) {
      if (lostTail.exists()) {
        throw new IOException("this node is starting");
      }
      return Optional.empty();
    }
    var refusal = lostTail.refusal(request, lastEntry(current), current.getInfo().getCurrentTerm());
    return refusal.isPresent() ? refusal : UnpromotedVotes.answer(current, request);
  }

  private static TermIndex lastEntry(RaftServer.Division current) {
    var last = current.getRaftLog().getLastEntryTermIndex();
    var snapshot = current.getStateMachine().getLatestSnapshot();
    return last != null
        ? last
        : snapshot != null ? snapshot.getTermIndex() : TermIndex.INITIAL_VALUE;
  }

  /// Sends this node's vote request.
  RequestVoteReplyProto requestVote(RequestVoteRequestProto request, VoteRpc rpc)
      throws IOException {
    requireParticipation();
    if (isAppending) {
      throw new IOException("this node is appending the entries of a leader");
    }
    if (leader.isUnresponsiveLeader(RaftPeerId.valueOf(request.getServerRequest().getReplyId()))) {
      // Ratis would wait for this response before it ends a lost election, or elects a witness.
      throw new IOException("the former leader does not respond");
    }
    if (!request.getPreVote()) {
      hardState.persistVote(); // A candidate votes for itself.
    }
    return lostTail.requestVote(request, rpc, this::otherVoters);
  }

  /// Returns whether this leader's log has stopped growing at the given index during a leadership
  /// transfer. Ratis appends a metadata entry after each commit. A successor that starts its
  /// election without that entry loses, because its log is shorter.
  boolean isLogComplete(long lastIndex) throws IOException {
    var log = Objects.requireNonNull(division.get()).getRaftLog();
    long recordedCommit = RaftLog.INVALID_LOG_INDEX;
    var entry = log.get(lastIndex);
    while (entry != null && entry.hasMetadataEntry()) {
      recordedCommit = Math.max(recordedCommit, entry.getMetadataEntry().getCommitIndex());
      entry = log.get(entry.getIndex() - 1);
    }
    return log.getNextIndex() == lastIndex + 1
        && (entry == null || entry.getIndex() <= recordedCommit);
  }

  /// Returns all voters except this node. During a membership change, the result includes the
  /// voters of both the old and the new configuration.
  private Set<RaftPeerId> otherVoters() {
    var others = new HashSet<RaftPeerId>();
    var current = division.get();
    if (current != null) {
      var members = current.getRaftConf();
      members.getCurrentPeers(RaftPeerRole.FOLLOWER).forEach(peer -> others.add(peer.getId()));
      members.getPreviousPeers(RaftPeerRole.FOLLOWER).forEach(peer -> others.add(peer.getId()));
      others.remove(current.getId());
    }
    return others;
  }
}
