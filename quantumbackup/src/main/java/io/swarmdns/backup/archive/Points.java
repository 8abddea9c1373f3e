package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.Lineage;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Writes and reads restore points: the signed records that describe a restorable state of a
/// placement group. Each restore point contains the hash of its predecessor. A restore point is
/// trusted only after both of its signatures (Ed25519 and ML-DSA) have been verified.
public final class Points {
  /// The format version that this build writes, and the highest that it can read.
  static final int FORMAT = 1;

  private Points() {}

  /// The metadata of a placement group's restore point.
  ///
  /// @param sequence the restore point's number; must exceed that of the previous restore point
  /// @param previous the hash of the previous restore point, as returned by [#add]; empty for the
  ///   first
  /// @param index the index of the last log entry that the backup includes
  /// @param timeMillis the leader's clock at that entry
  /// @param groups all placement groups that the cluster backs up
  public record State(
      int group,
      long sequence,
      ByteString previous,
      long index,
      long term,
      long timeMillis,
      List<Integer> groups) {
    public State {
      groups = List.copyOf(groups);
    }
  }

  /// Signs a restore point and stores it in the vault, which makes the archive restorable.
  ///
  /// @param lineage ends at the index of `state`; empty for an unlinked restore point
  /// @return the hash of the signed restore point, to be recorded in the next one
  public static ByteString add(
      Vault vault,
      Epoch epoch,
      State state,
      Lineage lineage,
      PointDates dates,
      ArchiveWriter.Archive archive,
      PointSigner signer)
      throws IOException {
    var point =
        dates
            .addTo(BackupPoint.newBuilder())
            .setFormat(FORMAT)
            .setSwarm(epoch.swarm())
            .setGroup(state.group)
            .setSequence(state.sequence)
            .setPrevious(state.previous)
            .setIndex(state.index)
            .setTerm(state.term)
            .setTimeMillis(state.timeMillis)
            .setEpoch(epoch.id())
            .addAllPacks(archive.packs())
            .setContents(archive.contents())
            .addAllGroups(state.groups);
    if (lineage.getSpansCount() > 0) {
      point.setLineage(lineage);
    }
    byte[] signed = signer.sign(PointSigner.Kind.POINT, point.build().toByteArray()).toByteArray();
    vault.put(ObjectName.ofPoint(state.group, state.sequence), signed);
    return hash(signed);
  }

  static ObjectName name(BackupPoint point) {
    return ObjectName.ofPoint(point.getGroup(), point.getSequence());
  }

  private static ByteString hash(byte[] signed) {
    try {
      return ByteString.copyFrom(MessageDigest.getInstance("SHA-256").digest(signed));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // the JDK always provides this algorithm
    }
  }

  /// Returns the restore points of all placement groups that this signer has signed, in name order.
  /// Forged restore points and those of other clusters are omitted.
  ///
  /// @param refused receives a message for each forged or damaged restore point
  public static List<BackupPoint> signedBy(SignerKeys signer, Vault vault, List<String> refused)
      throws IOException {
    var unusable = new TreeMap<ObjectName, String>();
    var points = signedBy(signer, vault, ObjectName.POINTS, unusable);
    refused.addAll(unusable.values());
    return points;
  }

  /// @param unusable receives a message for each forged, damaged or unreadable restore point
  static List<BackupPoint> signedBy(
      SignerKeys signer, Vault vault, String prefix, Map<ObjectName, String> unusable)
      throws IOException {
    var points = new ArrayList<BackupPoint>();
    for (ObjectName name : vault.list(prefix)) {
      if (name.isOfFiles()) {
        continue;
      }
      try {
        byte[] bytes = vault.read(name, ObjectName.POINT_BYTES_MAX);
        if (!ObjectOwner.isForeign(name, bytes, signer)) {
          points.add(check(name, bytes, signer));
        }
      } catch (IOException e) {
        unusable.put(name, name + ": " + ExceptionText.of(e));
      }
    }
    return points;
  }

  /// Verifies that the bytes are the restore point with this name, signed by this signer.
  ///
  /// @throws IOException if the verification fails
  public static BackupPoint check(ObjectName name, byte[] bytes, SignerKeys signer)
      throws IOException {
    try {
      var point = BackupPoint.parseFrom(PointSigner.open(signer, PointSigner.Kind.POINT, bytes));
      if (!point.getSwarm().equals(signer.getSwarm()) || !name(point).equals(name)) {
        throw new IOException("the restore point's content does not match its name");
      }
      if (point.getFormat() > FORMAT) {
        throw new IOException(
            "backup format " + point.getFormat() + " requires a newer version of swarmdnsd");
      }
      return point;
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      throw new IOException("the object is not a valid restore point", e);
    }
  }

  /// Opens the archive of a restore point.
  ///
  /// @throws IOException if the archive is missing, damaged, or encrypted for other recipients
  public static ArchiveReader open(Vault vault, BackupPoint point, EpochKeys keys)
      throws IOException {
    return new ArchiveReader(vault, point, keys.open(point.getEpoch()));
  }
}
