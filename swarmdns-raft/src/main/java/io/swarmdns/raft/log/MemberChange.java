package io.swarmdns.raft.log;

import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// A change to the log's membership. Each is applied as one Raft configuration change.
public sealed interface MemberChange {
  /// Returns the affected member. For a replacement or swap, this is the member that loses its
  /// vote.
  String peerId();

  /// Adds a node as a non-voting member. The node must already be running and waiting to be added
  /// to the Raft group.
  record Add(LogMember listener) implements MemberChange {
    public Add {
      if (listener.vote() != LogMember.Vote.LISTENER) {
        throw new IllegalArgumentException(
            listener.peerId()
                + " must be added as a non-voting member, and promoted once it has caught up");
      }
    }

    @Override
    public String peerId() {
      return listener.peerId();
    }
  }

  /// Promotes a non-voting member to a voter or a witness.
  record Promote(String peerId, LogMember.Vote vote) implements MemberChange {
    public Promote {
      requireVote(peerId, vote);
    }
  }

  /// Demotes a voter or a witness to a non-voting member. The leader cannot be demoted.
  record Demote(String peerId) implements MemberChange {}

  /// Removes a member other than the leader. If the removed member is reachable, that member
  /// deletes its copy of the log.
  record Remove(String peerId) implements MemberChange {}

  /// Atomically removes a voter or witness and promotes a non-voting member, so the number of votes
  /// does not change. The leader cannot be replaced.
  ///
  /// @param vote the successor's new role. The successor does not inherit the removed member's
  ///   role, because a witness node that replaces a voter must not become eligible to lead
  record Replace(String peerId, String successor, LogMember.Vote vote) implements MemberChange {
    public Replace {
      requireVote(successor, vote);
    }
  }

  /// Atomically demotes a voter or witness and promotes a non-voting member, so the number of votes
  /// does not change. The leader cannot be demoted.
  ///
  /// @param vote the successor's new role, as in [Replace]
  record Swap(String peerId, String successor, LogMember.Vote vote) implements MemberChange {
    public Swap {
      requireVote(successor, vote);
    }
  }

  private static void requireVote(String peerId, LogMember.Vote vote) {
    if (!vote.isVoting()) {
      throw new IllegalArgumentException(peerId + " cannot be promoted to " + vote);
    }
  }

  /// Changes a voter to a witness, or a witness to a voter. The set of voting members does not
  /// change.
  record SetVote(String peerId, LogMember.Vote vote) implements MemberChange {
    public SetVote {
      requireVote(peerId, vote);
    }
  }

  /// Changes the network address of the leader.
  record Move(String peerId, String host, int port) implements MemberChange {}

  /// Describes this change for log messages.
  default String describe() {
    return peerId()
        + switch (this) {
          case Add _ -> " is added as a non-voting member";
          case Promote _ -> " is promoted to a voting member";
          case Demote _ -> " is demoted to a non-voting member";
          case Remove _ -> " is removed";
          case Replace replace ->
              " is removed, and " + replace.successor() + " replaces it as a voting member";
          case Swap swap ->
              " is demoted, and " + swap.successor() + " replaces it as a voting member";
          case SetVote weigh ->
              weigh.vote() == LogMember.Vote.WITNESS
                  ? " keeps its vote, but is no longer eligible to lead"
                  : " becomes eligible to lead";
          case Move move -> " moves to " + move.host() + " port " + move.port();
        };
  }

  /// Returns the members that result from this change.
  ///
  /// @param leader the peer ID of the leader, which cannot be demoted or removed
  /// @throws MemberChangeRefusedException if the change is invalid for the given members
  default Set<LogMember> apply(Set<LogMember> members, String leader) {
    var byId = new TreeMap<String, LogMember>();
    members.forEach(member -> byId.put(member.peerId(), member));
    switch (this) {
      case Add(var listener) -> {
        if (byId.containsKey(listener.peerId())) {
          throw new MemberChangeRefusedException(
              listener.peerId() + " is already a member of the replicated log");
        }
        byId.put(listener.peerId(), listener);
      }
      case Promote(var peerId, var vote) -> {
        var listener = MemberChecks.require(byId, peerId, false);
        byId.put(peerId, listener.with(vote));
      }
      case SetVote(var peerId, var vote) -> {
        var member = MemberChecks.require(byId, peerId, true);
        byId.put(peerId, member.with(vote));
      }
      case Demote(var peerId) -> {
        var voter = MemberChecks.requireOtherVoter(byId, peerId, leader);
        byId.put(peerId, voter.with(LogMember.Vote.LISTENER));
      }
      case Remove(var peerId) -> {
        MemberChecks.requireNotLeader(peerId, leader);
        if (byId.remove(peerId) == null) {
          throw new MemberChangeRefusedException(peerId + " is not a member of the replicated log");
        }
      }
      case Replace(var peerId, var successor, var vote) -> {
        MemberChecks.requireOtherVoter(byId, peerId, leader);
        var listener = MemberChecks.require(byId, successor, false);
        byId.remove(peerId);
        byId.put(successor, listener.with(vote));
      }
      case Swap(var peerId, var successor, var vote) -> {
        var voter = MemberChecks.requireOtherVoter(byId, peerId, leader);
        var listener = MemberChecks.require(byId, successor, false);
        byId.put(peerId, voter.with(LogMember.Vote.LISTENER));
        byId.put(successor, listener.with(vote));
      }
      case Move(var peerId, var host, var port) -> {
        var member = byId.get(peerId);
        if (member == null || !peerId.equals(leader)) {
          throw new MemberChangeRefusedException(
              peerId + " is not the leader of the replicated log");
        }
        byId.put(peerId, member.at(host, port));
      }
    }
    return new TreeSet<>(byId.values());
  }
}
