package io.swarmdns.cluster.node;

import io.swarmdns.authority.dnssec.ClusterSigner;
import io.swarmdns.authority.dnssec.ZoneKeyGenerator;
import io.swarmdns.authority.dnssec.hsm.Hsm;
import io.swarmdns.authority.dnssec.keys.HsmMonitor;
import io.swarmdns.authority.dnssec.keys.ZoneKeySealer;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.replica.GroupReplica;
import io.swarmdns.cluster.replica.LocalGroups;
import io.swarmdns.cluster.replica.Peers;
import io.swarmdns.cluster.storage.ClusterOptions;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.zone.store.ServedZones;
import java.util.Optional;
import java.util.function.Supplier;

/// The components of a node that generate DNSSEC keys and sign zones.
///
/// @param hsmMonitor tracks the placement groups for which this node can use the HSM
/// @param settings supplies the cluster's settings
record NodeSigning(
    ZoneKeyGenerator keys,
    ClusterSigner signer,
    HsmMonitor hsmMonitor,
    Supplier<Settings> settings) {

  static NodeSigning create(
      ClusterOptions options,
      ClusterTrust trust,
      ServedZones served,
      Supplier<Settings> settings,
      GroupReplica.SharedContext shared) {
    var sealer =
        new ZoneKeySealer(
            () ->
                trust.identity().issuerKey().map(issuing -> issuing.secret(ZoneKeySealer.PURPOSE)),
            shared.random(),
            new Hsm(options.hsm()));
    return new NodeSigning(
        new ZoneKeyGenerator(settings, sealer, shared.clock().notBehind(), shared.random()),
        new ClusterSigner(settings, sealer, served.hasher(), shared.clock()),
        new HsmMonitor(settings, sealer.hsm(), shared.timer(), shared.workers()),
        settings);
  }

  /// Returns whether the HSM works, or empty if no HSM is configured.
  Optional<Boolean> isHsmAvailable() {
    var hsm = keys.sealer().hsm();
    return hsm.isConfigured() ? Optional.of(hsm.warning().isEmpty()) : Optional.empty();
  }

  /// Transfers the leadership of each placement group for which this node cannot use the HSM keys.
  /// If no other node can use the keys either, this node remains the leader and rejects changes to
  /// the affected zones. Blocks.
  void transferLeadershipWithoutHsm(LocalGroups groups, Peers peers) {
    groups.all().stream()
        .filter(held -> hsmMonitor.isUnavailable(held.number()) && held.waits().isPresent())
        .forEach(
            held -> held.group().transferLeadership(node -> canLead(peers, node, held.number())));
  }

  /// Returns whether a node can lead a group. Nodes that would immediately transfer the leadership
  /// again are excluded.
  private boolean canLead(Peers peers, String node, int group) {
    var enrolled = settings.get().nodes().get(node);
    return peers.hasHsmAccess(node, group)
        && peers.hasFreeSpace(node)
        && enrolled != null
        && !enrolled.getDraining();
  }
}
