package io.swarmdns.cluster.backup;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.gossip.identity.ClusterCa;
import io.swarmdns.gossip.identity.Identity;
import io.swarmdns.proto.SignerKeys;
import java.security.interfaces.ECPrivateKey;
import java.util.HexFormat;
import java.util.Optional;

/// The swarm as a signer of backups. Its keys are derived from that of the swarm's first issuer,
/// which the primaries have and nobody else: what a backup node or a vault makes up, nobody
/// believes. They stay when the issuer is replaced, since whoever can open backups knows them.
public final class BackupSigners {
  private BackupSigners() {}

  /// What it takes to check the swarm's signatures; empty before its first backup where this node
  /// has no issuing key.
  static Optional<SignerKeys> verificationKeys(ClusterContext context) {
    return of(context.trust().identity())
        .map(PointSigner::keys)
        .or(() -> context.state().settings().backupSigner());
  }

  /// The signer of a node's backups; empty if the node has no issuing key. A single node has one,
  /// although it issues no certificates, and keeps it after `swarmdnsd init`.
  public static Optional<PointSigner> of(Identity node) {
    return node.issuerKey().map(issuing -> of(node.subject().cluster(), issuing));
  }

  /// @param authority empty where this node has no issuing key
  public static Optional<PointSigner> of(Optional<ClusterCa> authority) {
    return authority.map(BackupSigners::of);
  }

  /// Signs the backups of a swarm.
  public static PointSigner of(ClusterCa issuer) {
    return of(issuer.cluster(), issuer.issuing());
  }

  private static PointSigner of(String cluster, Identity.IssuerKey issuing) {
    var key = (ECPrivateKey) issuing.signer();
    return new PointSigner(identity(cluster), key.getS().toByteArray());
  }

  /// A swarm's identity, as backups have it.
  public static ByteString identity(String cluster) {
    return ByteString.copyFrom(HexFormat.of().parseHex(cluster));
  }
}
