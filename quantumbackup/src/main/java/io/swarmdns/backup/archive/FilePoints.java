package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.keys.Recipient;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.SignedPoint;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Creates and reads the restore points for backups of a node's own files.
///
/// A node that cannot sign backups creates the restore point and has a primary node sign it. The
/// restore point therefore contains its own wrapped keys, and its signature is not valid for any
/// other kind of restore point.
public final class FilePoints {

  private FilePoints() {}

  /// Creates a new epoch key for a single archive.
  public static Epoch begin(ByteString cluster, SecureRandom random) {
    return Epoch.create(cluster, random);
  }

  /// Builds the unsigned restore point for an archive of a node's files.
  ///
  /// @param sequence the time in seconds since 1970; must exceed that of the previous restore point
  /// @param recipients at least one recipient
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

  /// Signs a restore point of a node's files.
  ///
  /// @throws IllegalArgumentException if the restore point is not for this node and cluster
  public static SignedPoint sign(PointSigner signer, String node, BackupPoint point) {
    if (!point.getNode().equals(node) || !point.getSwarm().equals(signer.keys().getSwarm())) {
      throw new IllegalArgumentException(
          "the restore point is not a file backup of node " + node + " in this cluster");
    }
    return signer.sign(PointSigner.Kind.FILES, point.toByteArray());
  }

  /// Verifies that the bytes are the restore point with this name, signed by this signer.
  ///
  /// @throws IOException if the verification fails
  static BackupPoint check(ObjectName name, byte[] bytes, SignerKeys signer) throws IOException {
    try {
      var point = BackupPoint.parseFrom(PointSigner.open(signer, PointSigner.Kind.FILES, bytes));
      if (!point.getSwarm().equals(signer.getSwarm())
          || !ObjectName.ofFiles(point.getNode(), point.getSequence()).equals(name)) {
        throw new IOException("the restore point's content does not match its name");
      }
      return point;
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      throw new IOException("the object is not a valid restore point", e);
    }
  }

  /// Returns the newest intact restore point of a node's files.
  ///
  /// @param untilMillis restore points after this time are ignored
  /// @param refused receives a message for each newer restore point that is damaged or unreadable
  public static Optional<BackupPoint> newest(
      Vault vault, String node, long untilMillis, SignerKeys signer, List<String> refused)
      throws IOException {
    for (var name : vault.list(ObjectName.files(node)).reversed()) {
      try {
        var point = read(vault, name, signer);
        if (point.isPresent() && PointDates.of(point.get()).calendarMillis(name) <= untilMillis) {
          return point;
        }
      } catch (IOException e) {
        if (PointDates.NONE.calendarMillis(name) <= untilMillis) {
          refused.add(name + ": " + ExceptionText.of(e));
        }
      }
    }
    return Optional.empty();
  }

  /// Reads and verifies a restore point. The result is empty if it belongs to another cluster.
  static Optional<BackupPoint> read(Vault vault, ObjectName name, SignerKeys signer)
      throws IOException {
    byte[] bytes = vault.read(name, ObjectName.POINT_BYTES_MAX);
    return ObjectOwner.isForeign(name, bytes, signer)
        ? Optional.empty()
        : Optional.of(check(name, bytes, signer));
  }

  /// Opens the archive of a restore point.
  ///
  /// @throws IOException if the archive is missing, damaged, or encrypted for other recipients
  public static ArchiveReader open(Vault vault, BackupPoint point, BackupIdentity identity)
      throws IOException {
    var epoch = Epoch.open(point.getSwarm(), point.getEpoch(), point.getKeysList(), identity);
    return new ArchiveReader(vault, point, epoch);
  }
}
