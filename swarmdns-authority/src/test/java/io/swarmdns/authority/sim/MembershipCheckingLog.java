package io.swarmdns.authority.sim;

import io.swarmdns.authority.placement.GossipNode;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.placement.VoterPlacement;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.gossip.log.ForwardingLog;
import io.swarmdns.gossip.log.LogMember;
import io.swarmdns.gossip.log.MemberChange;
import io.swarmdns.gossip.log.ReplicatedLog;
import io.swarmdns.proto.Role;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// The log as the keeper of its members sees it: each change that the keeper decides is judged by
/// what its node knows at that moment. A change may be slow to come, but must not be wrong.
///
/// @param startMillis when the node that decides began: nobody has been silent to it for longer
record MembershipCheckingLog(
    ReplicatedLog log,
    String self,
    Supplier<Settings> settings,
    GossipView gossip,
    InstantSource clock,
    long startMillis)
    implements ForwardingLog {

  @Override
  public CompletableFuture<Void> changeMembers(MemberChange change) {
    switch (change) {
      case MemberChange.Add(var listener) -> {
        require(isEnrolled(listener.peerId()), "adds one that is not enrolled", change);
        require(aliveNode(listener.peerId()).isPresent(), "adds one that it does not hear", change);
      }
      case MemberChange.Promote(String peer, var _) -> {
        requireEligible(peer, change);
        boolean leaves = !isEnrolled(self) || isDraining(self);
        require(
            voters().size() < settings.get().wantedVoters() || leaves,
            "promotes more than wanted",
            change);
      }
      case MemberChange.Replace(String voter, String successor, var _) -> {
        requireEligible(successor, change);
        require(isGone(voter), "replaces one that is not gone", change);
      }
      case MemberChange.Swap(String voter, String listener, var _) -> {
        requireEligible(listener, change);
        require(
            isDraining(voter) || isSilent(voter) || improvesSpread(voter, listener),
            "swaps without a reason",
            change);
      }
      case MemberChange.SetVote(String peer, var vote) ->
          require(
              vote == LogMember.Vote.VOTER || isDraining(peer) || isWitness(peer),
              "keeps one from leading that does not drain",
              change);
      case MemberChange.Demote(String peer) -> {
        require(
            voters().size() > settings.get().wantedVoters()
                || (isDraining(peer) && !hasQuorumWithoutLeavers()),
            "demotes one that is wanted",
            change);
        require(majorityWithout(peer), "leaves the decision to the dead", change);
      }
      case MemberChange.Remove(String peer) -> {
        require(isGone(peer), "removes one that is not gone", change);
        require(
            !voters().contains(peer) || majorityWithout(peer),
            "leaves the decision to the dead",
            change);
      }
      case MemberChange.Move(String peer, String host, int port) ->
          require(
              aliveNode(peer)
                  .filter(node -> node.host().equals(host) && node.logPort() == port)
                  .isPresent(),
              "moves one to where it is not",
              change);
    }
    // A leader whose draining was taken back gives itself the right to lead again.
    boolean mayBeOwn =
        change instanceof MemberChange.Move
            || change instanceof MemberChange.SetVote(var _, var vote)
                && vote == LogMember.Vote.VOTER;
    require(!change.peerId().equals(self) || mayBeOwn, "is it", change);
    return log.changeMembers(change);
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String peerId) {
    require(isEnrolled(peerId) && !isDraining(peerId), "hands over to one that leaves", peerId);
    require(aliveNode(peerId).isPresent(), "hands over to one that is dead", peerId);
    require(
        log.status().members().stream()
            .anyMatch(
                member -> member.peerId().equals(peerId) && member.vote() == LogMember.Vote.VOTER),
        "hands over to one that may not lead",
        peerId);
    require(!isEnrolled(self) || isDraining(self), "hands over though it may stay", peerId);
    return log.transferLeadership(peerId);
  }

  private void require(boolean holds, String wrong, Object what) {
    if (!holds) {
      throw new InvariantViolation(
          self + " " + wrong + ": " + what + " of " + log.status().members());
    }
  }

  private void requireEligible(String peer, Object change) {
    var node = Optional.ofNullable(settings.get().nodes().get(PeerIds.node(peer)));
    require(node.isPresent() && !isDraining(peer), "gives a vote to one that leaves", change);
    require(node.get().getRole() != Role.BACKUP, "gives a vote to a backup", change);
    long since = aliveNode(peer).map(GossipNode::aliveSinceMillis).orElse(Long.MAX_VALUE);
    require(
        since <= clock.millis() - VoterPlacement.PROMOTE_AFTER_MILLIS,
        "gives a vote to one that has just come or is dead",
        change);
  }

  private List<String> voters() {
    return new ArrayList<>(RaftPeer.voters(log.status().members()));
  }

  private boolean isEnrolled(String peer) {
    return settings.get().nodes().containsKey(PeerIds.node(peer));
  }

  private boolean isDraining(String peer) {
    var node = settings.get().nodes().get(PeerIds.node(peer));
    return node != null && node.getDraining();
  }

  private boolean isWitness(String peer) {
    var node = settings.get().nodes().get(PeerIds.node(peer));
    return node != null && node.getRole() == Role.WITNESS;
  }

  private Optional<GossipNode> aliveNode(String peer) {
    return gossip.aliveNodes().stream().filter(node -> node.peerId().equals(peer)).findFirst();
  }

  /// Whether its node was removed, or is another peer now, by gossip or by the log.
  private boolean isGone(String peer) {
    String node = PeerIds.node(peer);
    return !isEnrolled(peer)
        || gossip.lastPeerId(node).filter(now -> !now.equals(peer)).isPresent()
        || log.status().members().stream()
            .map(LogMember::peerId)
            .anyMatch(member ->
                PeerIds.node(member).equals(node) && incarnation(member) > incarnation(peer));
  }

  private static int incarnation(String peer) {
    return Integer.parseInt(peer.substring(peer.lastIndexOf('.') + 1));
  }

  private boolean isSilent(String peer) {
    return aliveNode(peer).isEmpty()
        && clock.millis() - startMillis >= VoterPlacement.REPLACE_AFTER_MILLIS;
  }

  /// A voter whose node is another peer now does not count for its region.
  private boolean improvesSpread(String voter, String listener) {
    var regions =
        voters().stream()
            .filter(peer -> gossip.lastPeerId(PeerIds.node(peer)).filter(peer::equals).isPresent())
            .map(this::region)
            .toList();
    return regions.stream().filter(region(voter)::equals).count() > 1
        && !regions.contains(region(listener));
  }

  private String region(String peer) {
    return gossip.region(PeerIds.node(peer)).orElse("");
  }

  /// Draining nodes may stop at any moment, and those that are gone will not help.
  private boolean hasQuorumWithoutLeavers() {
    long staying =
        voters().stream()
            .filter(voter -> voter.equals(self) || !(isDraining(voter) || isGone(voter)))
            .count();
    return staying > voters().size() / 2;
  }

  private boolean majorityWithout(String peer) {
    var left = voters().stream().filter(voter -> !voter.equals(peer)).toList();
    long alive =
        left.stream().filter(voter -> voter.equals(self) || aliveNode(voter).isPresent()).count();
    return alive > left.size() / 2;
  }
}
