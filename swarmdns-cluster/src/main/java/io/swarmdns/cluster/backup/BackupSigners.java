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

/// Provides the keys with which the cluster signs its backups. The keys are derived from the
/// cluster's first issuing key, which only primary nodes have, so a backup node or a vault cannot
/// forge a backup. The signing keys do not change when the issuing key is replaced, because the
/// recipients of backups rely on them for verification.
public final class BackupSigners {
  private BackupSigners() {}

  /// Returns the keys that verify the cluster's backup signatures. On a node without the issuing
  /// key, the result is empty until the cluster's first backup.
  static Optional<SignerKeys> verificationKeys(ClusterContext context) {
    return of(context.trust().identity())
        .map(PointSigner::keys)
        .or(() -> context.state().settings().backups().backupSigner());
  }

  /// Returns the signer of a node's backups, or empty if the node has no issuing key. A standalone
  /// node has an issuing key although it issues no certificates, and keeps that key after
  /// `swarmdnsd init`.
  public static Optional<PointSigner> of(Identity node) {
    return node.issuerKey().map(issuing -> of(node.subject().cluster(), issuing));
  }

  /// @param authority the cluster's CA, or empty if this node has no issuing key
  public static Optional<PointSigner> of(Optional<ClusterCa> authority) {
    return authority.map(BackupSigners::of);
  }

  /// Returns the signer of a cluster's backups.
  public static PointSigner of(ClusterCa issuer) {
    return of(issuer.cluster(), issuer.issuing());
  }

  private static PointSigner of(String cluster, Identity.IssuerKey issuing) {
    var key = (ECPrivateKey) issuing.signer();
    return new PointSigner(identity(cluster), key.getS().toByteArray());
  }

  /// Converts a cluster's hexadecimal ID to the binary form that backups use.
  public static ByteString identity(String cluster) {
    return ByteString.copyFrom(HexFormat.of().parseHex(cluster));
  }
}
