package io.swarmdns.cluster.node;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.cluster.storage.ClusterOptions;
import io.swarmdns.gossip.membership.DetectionProfile;
import io.swarmdns.gossip.membership.MembershipSettings;
import io.swarmdns.gossip.membership.SwimMembership;
import io.swarmdns.peer.enrolment.BootstrapPlan;
import io.swarmdns.peer.identity.Admission;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.Phase;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Builds the initial gossip metadata of a node, and the list of seeds that the node contacts
/// first.
record GossipAnnouncement(
    String name, ClusterOptions options, Admission admission, Path memberFile) {
  /// @param peerId the node's peer ID in the log of group 0
  MembershipSettings settings(String peerId) {
    return new MembershipSettings(
        metadata(peerId),
        new HostPort(options.host(), options.peerPort()),
        options.wan() ? DetectionProfile.WAN : DetectionProfile.LAN,
        seeds(),
        memberFile);
  }

  /// Returns the peer addresses of the nodes that existed when this node joined, of the bootstrap
  /// founders, and of the configured seeds. The founders' host names stay valid even if all nodes
  /// have new addresses.
  List<HostPort> seeds() {
    var founders =
        options.bootstrap().stream()
            .flatMap(plan -> plan.founders().stream())
            .filter(peer -> !peer.id().equals(name))
            .map(peer -> new HostPort(peer.address().host(), peer.address().port() + 1));
    // An orchestrator soon reassigns the addresses from the time of joining to other programs.
    boolean isOrchestrated = options.bootstrap().flatMap(BootstrapPlan::sizeFile).isPresent();
    var atJoin =
        isOrchestrated && !SwimMembership.lastKnown(memberFile).isEmpty()
            ? Stream.<HostPort>empty()
            : admission.peers().stream();
    return Stream.of(atJoin, founders, options.seeds().stream())
        .flatMap(each -> each)
        .distinct()
        .toList();
  }

  private NodeMetadata metadata(String peerId) {
    var runtime = Runtime.getRuntime();
    return NodeMetadata.newBuilder()
        .setName(name)
        .setRole(admission.role())
        .setRegion(options.region())
        .setZoneLabel(options.zoneLabel())
        .setSwarmHost(options.host())
        .setControlPort(options.controlPort())
        .setPeerPort(options.peerPort())
        .setLogPort(options.logPort(0))
        .addAllDnsAddresses(options.dnsAddresses())
        .setCores(runtime.availableProcessors())
        .setMemoryMib((int) (runtime.maxMemory() >> 20))
        .setVersion(options.version())
        .setPhase(Phase.CONFIGURE)
        .setLogPeerId(peerId)
        .setFeatureLevel(FeatureLevel.CURRENT)
        .setFollowsFiles(options.followsFiles())
        .build();
  }

  /// Converts a node state to the corresponding phase in gossip metadata.
  static Phase phase(NodeState state) {
    return switch (state) {
      case SETUP -> Phase.SETUP;
      case CONFIGURE -> Phase.CONFIGURE;
      case INITIALIZE -> Phase.INITIALIZE;
      case READY -> Phase.READY;
      case DRAINING -> Phase.DRAINING;
    };
  }
}
