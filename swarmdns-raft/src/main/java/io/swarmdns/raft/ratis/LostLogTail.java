package io.swarmdns.raft.ratis;

import io.swarmdns.system.ProblemMarkers;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Restricts voting after the disk has lost synced entries at the end of this node's log.
///
/// The node may have acknowledged the lost entries, and the leader may have committed them because
/// of that acknowledgement. The node therefore votes as if it still had the entries: it rejects
/// every candidate that lacks them, and does not become a candidate itself. The restriction ends
/// once a leader has replicated the log to this node up to the lost position.
///
/// If no voter has the entries, for example after a power failure of all machines, a candidate
/// needs only the most up-to-date log that any voter still has. Thread-safe.
final class LostLogTail {
  private static final Logger LOG = LoggerFactory.getLogger(LostLogTail.class);

  private final Map<RaftPeerId, TermIndex> voterEnds = new HashMap<>();
  private TermIndex last;

  /// The marker for a log that has lost no entries.
  static final TermIndex NONE = TermIndex.valueOf(0, -1);

  /// @param last the log's last entry before the loss, or [#NONE]
  LostLogTail(TermIndex last) {
    this.last = last;
  }

  /// Returns whether the log had lost entries when it was opened.
  synchronized boolean exists() {
    return !last.equals(NONE);
  }

  /// Sends this node's RequestVote RPC to another voter. While this node lacks the lost entries,
  /// only pre-votes are sent. Each reply is then used to record the end of that voter's log, and is
  /// treated as a denial.
  ///
  /// @param voters supplies the other voters
  RequestVoteReplyProto requestVote(
      RequestVoteRequestProto request, ElectionGuard.VoteRpc rpc, Supplier<Set<RaftPeerId>> voters)
      throws IOException {
    var own = TermIndex.valueOf(request.getCandidateLastEntry());
    if (!isBehind(own)) {
      return rpc.requestVote(request);
    }
    if (!request.getPreVote()) {
      throw new IOException(
          "this node cannot be a candidate until it has recovered its lost log entries");
    }
    var reply = rpc.requestVote(request);
    recordVoterEnd(
        RaftPeerId.valueOf(reply.getServerReply().getReplyId()),
        TermIndex.valueOf(reply.getLastEntry()),
        own,
        voters.get());
    return reply.toBuilder()
        .setServerReply(reply.getServerReply().toBuilder().setSuccess(false))
        .build();
  }

  private synchronized boolean isBehind(TermIndex end) {
    return end.compareTo(last) < 0;
  }

  private synchronized void recordVoterEnd(
      RaftPeerId voter, TermIndex end, TermIndex own, Set<RaftPeerId> voters) {
    voterEnds.put(voter, end);
    if (!voters.isEmpty() && voterEnds.keySet().containsAll(voters)) {
      var longest = voterEnds.values().stream().max(Comparator.naturalOrder()).orElse(own);
      longest = longest.compareTo(own) > 0 ? longest : own;
      if (longest.compareTo(last) < 0) {
        LOG.error(
            ProblemMarkers.UNTIL_RESTART,
            "entries {} to {} of the replicated log are permanently lost: no voter has them",
            longest.getIndex() + 1,
            last.getIndex());
        last = longest;
      }
    }
  }

  /// Returns a denial if both this node and the candidate lack the lost entries, otherwise empty.
  ///
  /// @param own the last entry in this node's log
  /// @param term this node's current term
  synchronized Optional<RequestVoteReplyProto> refusal(
      RequestVoteRequestProto request, TermIndex own, long term) {
    if (!isBehind(own) || !isBehind(TermIndex.valueOf(request.getCandidateLastEntry()))) {
      return Optional.empty();
    }
    var header = request.getServerRequest();
    return Optional.of(
        RequestVoteReplyProto.newBuilder()
            .setServerReply(
                RaftRpcReplyProto.newBuilder()
                    .setRequestorId(header.getRequestorId())
                    .setReplyId(header.getReplyId())
                    .setRaftGroupId(header.getRaftGroupId())
                    .setCallId(header.getCallId())
                    .setSuccess(false))
            .setTerm(term)
            .setLastEntry(own.toProto())
            .build());
  }
}
