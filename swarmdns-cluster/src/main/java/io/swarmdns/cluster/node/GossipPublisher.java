package io.swarmdns.cluster.node;

import io.swarmdns.authority.dnssec.keys.HsmMonitor;
import io.swarmdns.cluster.replica.LocalGroup;
import io.swarmdns.cluster.replica.LocalGroups;
import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.gossip.membership.Membership;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.raft.log.LogHealth;

/// Updates the parts of this node's gossip metadata that change while the node runs.
/// [GossipAnnouncement] provides the initial values.
record GossipPublisher(
    Membership membership,
    LocalGroup rootGroup,
    LocalGroups groups,
    HsmMonitor hsm,
    ClusterTrust trust) {

  void publishState(NodeState state) {
    membership.update(
        metadata -> metadata.toBuilder().setPhase(GossipAnnouncement.phase(state)).build());
  }

  /// Publishes this node's role in each log, and whether it is able to lead.
  void publishGroups() {
    var root = rootGroup.group();
    var states = groups.gossipStates();
    var stalled =
        groups.all().stream().filter(LocalGroup::isStalled).map(LocalGroup::number).toList();
    membership.update(metadata ->
        metadata.toBuilder()
            .setLogPeerId(root.peerId())
            .setFenced(root.isFenced())
            .clearGroups()
            .addAllGroups(states)
            .clearStalledGroups()
            .addAllStalledGroups(stalled)
            .clearDeviceGroups()
            .addAllDeviceGroups(hsm.usableGroups())
            .setDiskFull(root.status().health() instanceof LogHealth.DiskShortage)
            .setIssuer(trust.identity().certificate().getIssuerX500Principal().getName())
            .build());
  }
}
