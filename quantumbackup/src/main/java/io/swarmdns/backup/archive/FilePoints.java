package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.keys.Recipient;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.SignedPoint;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.Optional;

/// The points of nodes' own files. A node that cannot sign makes one, and has a primary sign it: so
/// the keys of all that it names are in it, and it can pass for no other point.
public final class FilePoints {
  private static final int POINT_BYTES_MAX = 16 << 20;

  private FilePoints() {}

  /// A key for one archive.
  public static Epoch begin(ByteString cluster, SecureRandom random) {
    return Epoch.create(cluster, random);
  }

  /// What to have signed.
  ///
  /// @param sequence more than that of the point before
  /// @param recipients at least one
  public static BackupPoint describe(
      String node,
      long sequence,
      Epoch epoch,
      Collection<Recipient> recipients,
      ArchiveWriter.Archive archive) {
    return BackupPoint.newBuilder()
        .setFormat(Points.FORMAT)
        .setSwarm(epoch.swarm())
        .setNode(node)
        .setSequence(sequence)
        .setTimeMillis(sequence * 1000)
        .setEpoch(epoch.id())
        .addAllKeys(epoch.wrapFor(recipients))
        .addAllPacks(archive.packs())
        .setContents(archive.contents())
        .build();
  }

  /// Signs a node's point.
  ///
  /// @throws IllegalArgumentException when it is another's, or none
  public static SignedPoint sign(PointSigner signer, String node, BackupPoint point) {
    if (!point.getNode().equals(node) || !point.getSwarm().equals(signer.keys().getSwarm())) {
      throw new IllegalArgumentException("these are not the files of " + node);
    }
    return signer.sign(PointSigner.Kind.FILES, point.toByteArray());
  }

  /// Checks that something is the point of this name, and signed.
  ///
  /// @throws IOException when it is not
  static BackupPoint check(ObjectName name, byte[] bytes, SignerKeys signer) throws IOException {
    try {
      var point = BackupPoint.parseFrom(PointSigner.open(signer, PointSigner.Kind.FILES, bytes));
      if (!point.getSwarm().equals(signer.getSwarm())
          || !ObjectName.ofFiles(point.getNode(), point.getSequence()).equals(name)) {
        throw new IOException("it is another point than its name says");
      }
      return point;
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      throw new IOException("it is no point", e);
    }
  }

  /// The newest of a node's.
  ///
  /// @param untilMillis nothing newer is taken
  /// @throws IOException when a newer one is there, and not to be believed
  public static Optional<BackupPoint> newest(
      Vault vault, String node, long untilMillis, SignerKeys signer) throws IOException {
    for (var name : vault.list(ObjectName.files(node)).reversed()) {
      if (name.sequence() * 1000 <= untilMillis) {
        return Optional.of(check(name, vault.read(name, POINT_BYTES_MAX), signer));
      }
    }
    return Optional.empty();
  }

  /// Opens what a point names.
  ///
  /// @throws IOException when it is not there, damaged, or for others
  public static ArchiveReader open(Vault vault, BackupPoint point, BackupIdentity identity)
      throws IOException {
    var epoch = Epoch.open(point.getSwarm(), point.getEpoch(), point.getKeysList(), identity);
    return new ArchiveReader(vault, point, epoch);
  }
}
