package io.swarmdns.authority.sim;

import io.swarmdns.authority.placement.GossipNode;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.placement.VoterPlacement;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Role;
import io.swarmdns.raft.log.ForwardingLog;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.MemberChange;
import io.swarmdns.raft.log.ReplicatedLog;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// A log wrapper that validates each membership change that the reconciler requests, based on the
/// information that its node has at that moment. It detects wrong changes, but not late ones.
///
/// @param startMillis the start time of this node, which cannot have observed another node's
///   silence for longer than it has been running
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
        require(isEnrolled(listener.peerId()), "adds a node that is not enrolled", change);
        require(
            aliveNode(listener.peerId()).isPresent(),
            "adds a node that is not alive in gossip",
            change);
      }
      case MemberChange.Promote(String peer, var _) -> {
        requireEligible(peer, change);
        boolean leaves = !isEnrolled(self) || isDraining(self);
        require(
            voters().size() < settings.get().wantedVoters() || leaves || replacesOneOfTwoVoters(),
            "promotes a node beyond the target number of voters",
            change);
      }
      case MemberChange.Replace(String voter, String successor, var _) -> {
        requireEligible(successor, change);
        require(isGone(voter), "replaces a voter that was neither removed nor superseded", change);
      }
      case MemberChange.Swap(String voter, String listener, var _) -> {
        requireEligible(listener, change);
        require(
            isDraining(voter) || isSilent(voter) || improvesSpread(voter, listener),
            "swaps a voter without a reason",
            change);
      }
      case MemberChange.SetVote(String peer, var vote) ->
          require(
              vote == LogMember.Vote.VOTER || isDraining(peer) || isWitness(peer),
              "bars a primary node from leadership although it is not draining",
              change);
      case MemberChange.Demote(String peer) -> {
        require(
            voters().size() > settings.get().wantedVoters()
                || (isDraining(peer) && !hasQuorumWithoutLeavers()),
            "demotes a voter that is still needed",
            change);
        require(majorityWithout(peer), "leaves no majority of live voters", change);
      }
      case MemberChange.Remove(String peer) -> {
        require(
            isGone(peer),
            "removes a member that was neither removed from the cluster nor superseded",
            change);
        require(
            !voters().contains(peer) || majorityWithout(peer),
            "leaves no majority of live voters",
            change);
      }
      case MemberChange.Move(String peer, String host, int port) ->
          require(
              aliveNode(peer)
                  .filter(node -> node.host().equals(host) && node.logPort() == port)
                  .isPresent(),
              "sets an address that the member does not advertise",
              change);
    }
    // After its draining is cancelled, a leader makes itself eligible for leadership again.
    boolean mayBeOwn =
        change instanceof MemberChange.Move
            || change instanceof MemberChange.SetVote(var _, var vote)
                && vote == LogMember.Vote.VOTER;
    require(!change.peerId().equals(self) || mayBeOwn, "changes its own membership", change);
    return log.changeMembers(change);
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String peerId) {
    require(
        isEnrolled(peerId) && !isDraining(peerId),
        "transfers leadership to a node that is leaving",
        peerId);
    require(aliveNode(peerId).isPresent(), "transfers leadership to a dead node", peerId);
    require(
        log.status().members().stream()
            .anyMatch(
                member -> member.peerId().equals(peerId) && member.vote() == LogMember.Vote.VOTER),
        "transfers leadership to a member that is not eligible",
        peerId);
    require(
        !isEnrolled(self) || isDraining(self),
        "transfers leadership although it is not leaving",
        peerId);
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
    require(
        node.isPresent() && !isDraining(peer), "gives a vote to a node that is leaving", change);
    require(node.get().getRole() != Role.BACKUP, "gives a vote to a backup node", change);
    long since = aliveNode(peer).map(GossipNode::aliveSinceMillis).orElse(Long.MAX_VALUE);
    require(
        since <= clock.millis() - VoterPlacement.PROMOTE_AFTER_MILLIS,
        "gives a vote to a node that is dead or has only just started",
        change);
  }

  /// Whether the other of two voters must be replaced. No step may replace half of the voters, so
  /// the successor is promoted first, even if the target is one voter.
  private boolean replacesOneOfTwoVoters() {
    return voters().size() == 2
        && voters().stream()
            .filter(voter -> !voter.equals(self))
            .anyMatch(voter -> isGone(voter) || isDraining(voter) || isSilent(voter));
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

  /// Whether the peer's node was removed, or has a different peer ID according to gossip or the
  /// log.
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

  /// Whether the swap spreads the voters more evenly over the regions. A voter does not count for
  /// its region if its node now has a different peer ID.
  private boolean improvesSpread(String voter, String listener) {
    var regions =
        voters().stream()
            .filter(peer -> gossip.lastPeerId(PeerIds.node(peer)).filter(peer::equals).isPresent())
            .map(this::region)
            .toList();
    return Collections.frequency(regions, region(voter))
        > Collections.frequency(regions, region(listener)) + 1;
  }

  private String region(String peer) {
    return gossip.region(PeerIds.node(peer)).orElse("");
  }

  /// Whether a majority remains without the voters that are draining, which may stop at any time,
  /// and those that are gone.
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
