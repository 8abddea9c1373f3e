package io.swarmdns.authority.placement;

import io.swarmdns.proto.Role;

/// The leader's view of one enrolled node, as input for choosing the voters.
///
/// @param node the node's name
/// @param peerId the node's current ID in the replicated log; empty if the node is not a member and
///   has not been seen in gossip since the leader's process started
/// @param role the role in elections; a non-voting primary node counts as a backup node
/// @param region the node's region; empty if the node has not been seen in gossip since the
///   leader's process started
/// @param aliveForMillis how long the node has been continuously alive according to gossip; 0 if it
///   is not alive
/// @param silentForMillis how long the node has not been alive; 0 if it is alive
/// @param caughtUp whether the node has nearly all committed entries
/// @param responsive whether the node has replied to the leader within
///   [VoterPlacement#ANSWERED_WITHIN_MILLIS]; always true for the leader itself
/// @param draining whether the node has been instructed to hand over its duties
public record LogNode(
    String node,
    String peerId,
    Role role,
    String region,
    long aliveForMillis,
    long silentForMillis,
    boolean caughtUp,
    boolean responsive,
    boolean draining) {

  boolean isAlive() {
    return silentForMillis == 0 && !peerId.isEmpty();
  }
}
