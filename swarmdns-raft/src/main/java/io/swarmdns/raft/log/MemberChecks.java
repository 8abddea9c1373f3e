package io.swarmdns.raft.log;

import java.util.Map;

/// Precondition checks that several kinds of [MemberChange] share.
final class MemberChecks {
  private MemberChecks() {}

  /// Returns the member with the given peer ID. The member must exist, and must have a vote if
  /// `withVote` is true and no vote otherwise.
  static LogMember require(Map<String, LogMember> members, String peerId, boolean withVote) {
    var member = members.get(peerId);
    if (member == null) {
      throw new MemberChangeRefusedException(peerId + " is not a member of the replicated log");
    }
    if (member.vote().isVoting() != withVote) {
      throw new MemberChangeRefusedException(
          peerId
              + " has the role "
              + member.vote()
              + " and "
              + (withVote ? "has no vote" : "already has a vote"));
    }
    return member;
  }

  /// Returns a member after checking that it has a vote and is not the leader.
  static LogMember requireOtherVoter(Map<String, LogMember> members, String peerId, String leader) {
    requireNotLeader(peerId, leader);
    return require(members, peerId, true);
  }

  static void requireNotLeader(String peerId, String leader) {
    if (peerId.equals(leader)) {
      throw new MemberChangeRefusedException(
          peerId + " is the leader: transfer leadership to another voter first");
    }
  }
}
