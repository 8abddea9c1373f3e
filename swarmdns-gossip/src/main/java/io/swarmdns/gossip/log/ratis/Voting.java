package io.swarmdns.gossip.log.ratis;

import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ListenerTimer;
import org.apache.ratis.server.impl.UnpromotedVotes;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/// This node's part in elections, as far as Ratis alone would do it wrong. Thread-safe.
final class Voting implements ServiceAccess.Votes, Candidacy {
  private final LostEnd lostEnd;
  private final PromisesFile promises;
  private final Supplier<RaftServer.@Nullable Division> division;

  /// @param division empty until the engine has our group
  Voting(LostEnd lostEnd, PromisesFile promises, Supplier<RaftServer.@Nullable Division> division) {
    this.lostEnd = lostEnd;
    this.promises = promises;
    this.division = division;
  }

  @Override
  public Optional<RequestVoteReplyProto> answer(RequestVoteRequestProto request)
      throws IOException {
    var here = division.get();
    if (here == null) {
      if (lostEnd.exists()) {
        throw new IOException("this node is starting");
      }
      return Optional.empty();
    }
    var refusal = lostEnd.refusal(request, end(here), here.getInfo().getCurrentTerm());
    return refusal.isPresent() ? refusal : UnpromotedVotes.answer(here, request);
  }

  private static TermIndex end(RaftServer.Division here) {
    var last = here.getRaftLog().getLastEntryTermIndex();
    var snapshot = here.getStateMachine().getLatestSnapshot();
    return last != null
        ? last
        : snapshot != null ? snapshot.getTermIndex() : TermIndex.INITIAL_VALUE;
  }

  @Override
  public void given() throws IOException {
    promises.voted();
  }

  @Override
  public void membersComing() {
    var here = division.get();
    if (here != null) {
      ListenerTimer.end(here);
    }
  }

  @Override
  public RequestVoteReplyProto ask(RequestVoteRequestProto request, Ballot ballot)
      throws IOException {
    if (!request.getPreVote()) {
      promises.voted(); // for itself
    }
    return lostEnd.ask(request, ballot, this::others);
  }

  /// Who has a vote beside this node.
  private Set<RaftPeerId> others() {
    var others = new HashSet<RaftPeerId>();
    var here = division.get();
    if (here != null) {
      var members = here.getRaftConf();
      members.getCurrentPeers(RaftPeerRole.FOLLOWER).forEach(peer -> others.add(peer.getId()));
      members.getPreviousPeers(RaftPeerRole.FOLLOWER).forEach(peer -> others.add(peer.getId()));
      others.remove(here.getId());
    }
    return others;
  }
}
