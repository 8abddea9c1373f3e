package io.swarmdns.raft.ratis;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/// The order in which followers become candidates after the loss of their leader. All followers
/// compute the same order, so that they do not split the vote.
final class CandidateOrder {
  private CandidateOrder() {}

  /// Returns the voters other than the lost leader. Witnesses come last. The order depends on the
  /// Raft group, so that the groups of a failed node do not all elect the same successor.
  static List<RaftPeerId> of(UUID group, Collection<RaftPeer> voters, RaftPeerId lostLeader) {
    var candidates = new ArrayList<>(voters);
    candidates.removeIf(voter -> voter.getId().equals(lostLeader));
    candidates.sort(Comparator.comparing(voter -> voter.getId().toString()));
    Collections.rotate(candidates, group.hashCode());
    candidates.sort(Comparator.comparingInt(RaftPeer::getPriority).reversed());
    return candidates.stream().map(RaftPeer::getId).toList();
  }
}
