package io.swarmdns.authority.sim;

import io.swarmdns.authority.placement.GossipNode;
import io.swarmdns.authority.placement.LogNode;
import io.swarmdns.authority.placement.MemberStep;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.placement.VoterPlacement;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.Role;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.log.MemberChange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A reference model of the requests that a [MembershipReconciler] may make to its log, given all
/// its observations since it started.
final class MembershipModel {
  private static final long LAG_MAX = 1_000;

  private final String self;
  private final List<Observation> observations = new ArrayList<>();

  /// The reconciler's inputs at one point in time.
  ///
  /// @param decides whether this node was the leader and had no request in flight
  /// @param alive the live nodes, by name
  record Observation(
      long millis,
      boolean isLeader,
      boolean decides,
      Map<String, GossipNode> alive,
      Map<String, EnrolledNode> enrolled,
      int wanted,
      LogStatus status) {}

  MembershipModel(String self) {
    this.self = self;
  }

  /// Records an observation.
  ///
  /// @return the allowed requests, each a [MemberChange] or the peer ID for a leadership transfer;
  ///   empty if no request is allowed
  Set<Object> observe(Observation now) {
    observations.add(now);
    if (!now.decides()) {
      return Set.of();
    }
    Set<Object> allowed = new HashSet<>();
    if (now.status().members().size() == 1) {
      allowed.addAll(addressChanges(now));
    }
    var nodes = now.enrolled().keySet().stream().map(name -> node(name, now)).toList();
    if (allowed.isEmpty()) {
      placement(now, nodes).allowed().forEach(step -> allowed.add(change(step, now)));
    }
    if (allowed.isEmpty()) {
      allowed.addAll(voteChanges(now, nodes));
    }
    if (allowed.isEmpty()) {
      allowed.addAll(successors(now, nodes));
    }
    return allowed;
  }

  private LogNode node(String name, Observation now) {
    var last = lastSeen(name);
    boolean isAlive = now.alive().containsKey(name);
    String peer = last.map(GossipNode::peerId).orElseGet(() -> newestMember(name, now));
    long alive = last.map(node -> now.millis() - node.aliveSinceMillis()).orElse(0L);
    return new LogNode(
        name,
        peer,
        enrolment(name, now).getRole(),
        last.map(GossipNode::region).orElse(""),
        isAlive ? Math.max(1, alive) : 0,
        isAlive ? 0 : silentMillis(name, now),
        isCaughtUp(peer, now),
        isResponsive(peer, now),
        enrolment(name, now).getDraining());
  }

  private static EnrolledNode enrolment(String name, Observation now) {
    return now.enrolled().getOrDefault(name, EnrolledNode.getDefaultInstance());
  }

  /// Returns the latest gossip information about a node since it was enrolled.
  private Optional<GossipNode> lastSeen(String name) {
    for (var observation : observations.reversed()) {
      if (!observation.enrolled().containsKey(name)) {
        return Optional.empty();
      }
      var heard = observation.alive().get(name);
      if (heard != null) {
        return Optional.of(heard);
      }
    }
    return Optional.empty();
  }

  /// Returns how long this leader has continuously observed the node as dead.
  private long silentMillis(String name, Observation now) {
    long since = now.millis();
    for (var observation : observations.reversed()) {
      boolean isDead =
          observation.enrolled().containsKey(name) && !observation.alive().containsKey(name);
      if (!observation.isLeader() || observation.decides() && !isDead) {
        break;
      }
      if (observation.decides()) {
        since = observation.millis();
      }
    }
    return Math.max(1, now.millis() - since);
  }

  private boolean isCaughtUp(String peer, Observation now) {
    var follower = now.status().followers().get(peer);
    long matched = follower == null ? -1 : follower.matchIndex();
    return peer.equals(self)
        || (matched >= 0 && now.status().committedIndex() - matched <= LAG_MAX);
  }

  /// Whether the peer has responded to this leader recently.
  private boolean isResponsive(String peer, Observation now) {
    var follower = now.status().followers().get(peer);
    return peer.equals(self)
        || (follower != null
            && follower.matchIndex() != -1
            && follower.lastContactMillis() <= VoterPlacement.ANSWERED_WITHIN_MILLIS);
  }

  private static String newestMember(String name, Observation now) {
    return now.status().members().stream()
        .map(LogMember::peerId)
        .filter(peer -> PeerIds.of(name, VoterPlacementModel.incarnation(peer)).equals(peer))
        .reduce("", (one, other) -> VoterPlacementModel.isLater(one, other) ? one : other);
  }

  private VoterPlacementModel placement(Observation now, List<LogNode> nodes) {
    Set<String> voters = new HashSet<>();
    Set<String> listeners = new HashSet<>();
    for (var member : now.status().members()) {
      (member.vote() == Vote.LISTENER ? listeners : voters).add(member.peerId());
    }
    return new VoterPlacementModel(nodes, voters, listeners, self, now.wanted());
  }

  private MemberChange change(MemberStep step, Observation now) {
    return switch (step) {
      case MemberStep.AddListener(String peer) ->
          now.alive().values().stream()
              .filter(node -> node.peerId().equals(peer))
              .map(node -> new LogMember(peer, node.host(), node.logPort(), Vote.LISTENER))
              .map(MemberChange.Add::new)
              .findFirst()
              .orElseThrow(() -> new InvariantViolation("the model adds a dead node: " + peer));
      case MemberStep.Promote(String peer) -> new MemberChange.Promote(peer, vote(peer, now));
      case MemberStep.Replace(String voter, String peer) ->
          new MemberChange.Replace(voter, peer, vote(peer, now));
      case MemberStep.Swap(String voter, String peer) ->
          new MemberChange.Swap(voter, peer, vote(peer, now));
      case MemberStep.Demote(String peer) -> new MemberChange.Demote(peer);
      case MemberStep.Remove(String peer) -> new MemberChange.Remove(peer);
    };
  }

  private static Vote vote(String peer, Observation now) {
    var enrolment = enrolment(PeerIds.node(peer), now);
    boolean leads = enrolment.getRole() == Role.PRIMARY && !enrolment.getDraining();
    return leads ? Vote.VOTER : Vote.WITNESS;
  }

  private static Set<Object> addressChanges(Observation now) {
    Set<Object> moves = new HashSet<>();
    for (var node : now.alive().values()) {
      for (var member : now.status().members()) {
        if (member.peerId().equals(node.peerId())
            && !member.equals(member.at(node.host(), node.logPort()))) {
          moves.add(new MemberChange.Move(node.peerId(), node.host(), node.logPort()));
        }
      }
    }
    return moves;
  }

  /// Returns the changes for voters whose eligibility for leadership is wrong. A draining leader
  /// does not change its own eligibility.
  private Set<Object> voteChanges(Observation now, List<LogNode> nodes) {
    Set<Object> weighings = new HashSet<>();
    for (var member : now.status().members()) {
      boolean isKnown = nodes.stream().anyMatch(node -> node.peerId().equals(member.peerId()));
      var vote = vote(member.peerId(), now);
      if (isKnown
          && member.vote() != Vote.LISTENER
          && member.vote() != vote
          && !(member.peerId().equals(self) && vote == Vote.WITNESS)) {
        weighings.add(new MemberChange.SetVote(member.peerId(), vote));
      }
    }
    return weighings;
  }

  /// Returns the peers to which a draining or removed leader may transfer leadership.
  private Set<Object> successors(Observation now, List<LogNode> nodes) {
    Set<Object> heirs = new HashSet<>();
    var enrolment = now.enrolled().get(PeerIds.node(self));
    if (enrolment != null && !enrolment.getDraining()) {
      return heirs;
    }
    for (var node : nodes) {
      boolean mayLead =
          now.status().members().stream()
              .anyMatch(
                  member -> member.peerId().equals(node.peerId()) && member.vote() == Vote.VOTER);
      if (mayLead
          && !node.peerId().equals(self)
          && now.alive().containsKey(node.node())
          && !node.draining()
          && isCaughtUp(node.peerId(), now)) {
        heirs.add(node.peerId());
      }
    }
    return heirs;
  }
}
