package io.swarmdns.cluster.backup.keys;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.peer.identity.Identity;
import io.swarmdns.peer.identity.IssuerKey;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignerKeys;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Provides the keys with which the cluster signs its backups. The keys are derived from the
/// cluster's first issuing key, which only primary nodes have, so a backup node or a vault cannot
/// forge a backup. The signing keys do not change when the issuing key is replaced, because the
/// recipients of backups rely on them for verification.
public final class BackupSigners {
  private BackupSigners() {}

  /// Returns the keys that verify the cluster's backup signatures. On a node without the issuing
  /// key, the result is empty until the cluster's first backup.
  public static Optional<SignerKeys> verificationKeys(ClusterContext context) {
    return verificationKeys(
        of(context.trust().identity()).map(PointSigner::keys), context.state().settings());
  }

  /// Combines this node's signer with the published ones, so that a node with a wrong signer does
  /// not reject good backups.
  public static Optional<SignerKeys> verificationKeys(Optional<SignerKeys> own, Settings now) {
    return own.map(keys -> withOthers(keys, published(now))).or(now.backups()::backupSigner);
  }

  /// Returns the fingerprints of the published signers, starting with the current one.
  public static List<ByteString> published(Settings now) {
    return now.backups().backupSigner().stream()
        .flatMap(keys ->
            Stream.concat(Stream.of(keys.getEd25519()), keys.getOtherSignersList().stream()))
        .toList();
  }

  private static SignerKeys withOthers(SignerKeys signer, List<ByteString> fingerprints) {
    var others = new LinkedHashSet<>(fingerprints);
    others.remove(signer.getEd25519());
    return signer.toBuilder().clearOtherSigners().addAllOtherSigners(others).build();
  }

  /// Returns the change that publishes a signer, or empty if none is needed. The signers that were
  /// published or `used` before stay trusted.
  public static Optional<SettingsChange.Builder> publication(
      Settings now, SignerKeys signer, List<ByteString> used) {
    var key = Settings.key(Kind.BACKUP_SIGNER, Settings.SINGLETON);
    var next = withOthers(signer, Stream.concat(published(now).stream(), used.stream()).toList());
    var change =
        SettingsChange.newBuilder().addSet(Setting.newBuilder().setKey(key).setBackupSigner(next));
    now.get(key.getKind(), key.getName())
        .ifPresentOrElse(change::addExpected, () -> change.addAbsent(key));
    return change.getExpectedList().equals(change.getSetList())
        ? Optional.empty()
        : Optional.of(change);
  }

  /// Returns whether a key has replaced another issuing key, and is therefore not the first one.
  public static boolean isReplacement(Settings now, IssuerKey current, PrivateKey key) {
    return now.issuer().isPresent() && current.key().equals(key);
  }

  public static ByteString fingerprint(PrivateKey key) {
    return PointSigner.fingerprint(((ECPrivateKey) key).getS().toByteArray());
  }

  public static String text(ByteString fingerprint) {
    return HexFormat.of().formatHex(fingerprint.toByteArray());
  }

  /// Returns the issuing key from which the signer with this fingerprint is derived.
  public static Optional<PrivateKey> find(IssuerKey keys, ByteString fingerprint) {
    return keys.all().stream().filter(key -> fingerprint(key).equals(fingerprint)).findFirst();
  }

  /// Returns the signer of a node's backups, or empty if the node has no issuing key. A standalone
  /// node has an issuing key although it issues no certificates, and keeps that key after
  /// `swarmdnsd init`.
  public static Optional<PointSigner> of(Identity node) {
    return node.issuerKey().map(issuing -> of(node.subject().cluster(), issuing.signer()));
  }

  /// @param authority the cluster's CA, or empty if this node has no issuing key
  public static Optional<PointSigner> of(Optional<ClusterCa> authority) {
    return authority.map(BackupSigners::of);
  }

  /// Returns the signer of a cluster's backups.
  public static PointSigner of(ClusterCa issuer) {
    return of(issuer.cluster(), issuer.issuing().signer());
  }

  public static PointSigner of(String cluster, PrivateKey key) {
    return new PointSigner(identity(cluster), ((ECPrivateKey) key).getS().toByteArray());
  }

  /// Converts a cluster's hexadecimal ID to the binary form that backups use.
  public static ByteString identity(String cluster) {
    return ByteString.copyFrom(HexFormat.of().parseHex(cluster));
  }
}
