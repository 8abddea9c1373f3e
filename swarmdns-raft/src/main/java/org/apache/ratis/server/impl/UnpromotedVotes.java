package org.apache.ratis.server.impl;

import java.io.IOException;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.LeaderElection.Phase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;

/// Lets a Ratis server vote before it has learned of its own promotion to voter.
///
/// Ratis does not let a server vote if the server considers itself a listener (a non-voting
/// member), or was restarted before its membership change completed. However, a promoted listener
/// learns of its promotion after the leader does. If that leader then loses its leadership, it
/// needs the listener's vote. When a group grows from one voter to two, neither node could ever be
/// elected again. In Raft, a server votes regardless of its own configuration, and the candidate
/// decides which votes count (Ongaro 2014, §4.1).
///
/// This class is in a Ratis package so that it can use the persistent term and vote of Ratis. A
/// vote granted here therefore remains binding after a promotion or restart. The class is specific
/// to the Ratis version in the root POM. Thread-safe.
public final class UnpromotedVotes {
  private UnpromotedVotes() {}

  /// Responds to a RequestVote RPC in place of Ratis. Returns empty if Ratis handles the request
  /// correctly itself.
  ///
  /// @throws IOException if the vote cannot be persisted, in which case it is not granted
  public static Optional<RequestVoteReplyProto> answer(
      RaftServer.Division division, RequestVoteRequestProto request) throws IOException {
    if (!(division instanceof RaftServerImpl server)) {
      return Optional.empty();
    }
    synchronized (server) { // Ratis holds this lock while voting.
      return isUnpromoted(server) ? Optional.of(vote(server, request)) : Optional.empty();
    }
  }

  private static boolean isUnpromoted(RaftServerImpl server) {
    var state = server.getInfo().getLifeCycleState();
    var role = server.getInfo().getCurrentRole();
    return (state == LifeCycle.State.RUNNING && role == RaftPeerRole.LISTENER)
        || (state == LifeCycle.State.STARTING && role == RaftPeerRole.FOLLOWER);
  }

  private static RequestVoteReplyProto vote(RaftServerImpl server, RequestVoteRequestProto request)
      throws IOException {
    var envelope = request.getServerRequest();
    var id = RaftPeerId.valueOf(envelope.getRequestorId());
    var phase = request.getPreVote() ? Phase.PRE_VOTE : Phase.ELECTION;
    long term = request.getCandidateTerm();
    var state = server.getState();
    var last = state.getLastEntry();
    var candidate = new VoteContext(server, phase, id).recognizeCandidate(term);
    boolean granted =
        candidate != null
            && !hasOtherLeader(server, id, term)
            && ServerState.compareLog(last, TermIndex.valueOf(request.getCandidateLastEntry()))
                <= 0;
    if (candidate != null && phase == Phase.ELECTION) {
      boolean newer = state.updateCurrentTerm(term);
      if (granted) {
        state.grantVote(id);
      }
      if (newer || granted) {
        state.persistMetadata();
      }
    }
    return ServerProtoUtils.toRequestVoteReplyProto(
        id,
        server.getMemberId(),
        granted,
        state.getCurrentTerm(),
        false,
        last,
        envelope.getCallId());
  }

  /// Returns whether this server has a live leader other than the candidate. The vote is then
  /// denied, so that a partitioned node cannot depose that leader (Ongaro 2014, §9.6). A candidate
  /// with a higher term has already passed this check in its pre-vote.
  private static boolean hasOtherLeader(RaftServerImpl server, RaftPeerId candidate, long term) {
    var leader = server.getState().getLeaderId();
    return term <= server.getState().getCurrentTerm()
        && leader != null
        && !leader.equals(candidate)
        && server
            .getRole()
            .getFollowerState()
            .map(FollowerState::isCurrentLeaderValid)
            .orElse(false);
  }
}
