package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;

/// The points in a vault: those states that can be restored. Each names the hash of the one before
/// it, and both signatures of it are checked before anything in it is believed.
public final class Points {
  /// What this build writes, and the highest that it understands.
  static final int FORMAT = 1;

  private static final int POINT_BYTES_MAX = 16 << 20;

  private Points() {}

  /// What is to be said of a group's state.
  ///
  /// @param sequence more than that of the point before
  /// @param previous hash of the point before, as [#add] returned it; empty for the first
  /// @param index of the last log entry that is in
  /// @param timeMillis the leader's clock at that entry
  /// @param groups all that the swarm saves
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

    /// Of a swarm with this group alone.
    public State(
        int group, long sequence, ByteString previous, long index, long term, long timeMillis) {
      this(group, sequence, previous, index, term, timeMillis, List.of(group));
    }
  }

  /// Signs a point and puts it into the vault: from then on the archive can be restored.
  ///
  /// @return the hash of the signed point, for the next one
  public static ByteString add(
      Vault vault, Epoch epoch, State state, ArchiveWriter.Archive archive, PointSigner signer)
      throws IOException {
    var point =
        BackupPoint.newBuilder()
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
            .addAllGroups(state.groups)
            .build();
    byte[] signed = signer.sign(PointSigner.Kind.POINT, point.toByteArray()).toByteArray();
    vault.put(ObjectName.ofPoint(state.group, state.sequence), signed);
    return hash(signed);
  }

  private static ByteString hash(byte[] signed) {
    try {
      return ByteString.copyFrom(MessageDigest.getInstance("SHA-256").digest(signed));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // every Java has it
    }
  }

  /// The points of a vault that this signer made, of all placement groups, in order. Those of other
  /// swarms are not among them, nor what somebody has made up.
  ///
  /// @param refused gets a sentence for each that was made up, or is damaged
  public static List<BackupPoint> signedBy(SignerKeys signer, Vault vault, List<String> refused)
      throws IOException {
    var points = new ArrayList<BackupPoint>();
    for (ObjectName name : vault.list(ObjectName.POINTS)) {
      if (name.isOfFiles()) {
        continue;
      }
      try {
        byte[] bytes = vault.read(name, POINT_BYTES_MAX);
        if (!SwarmPart.isOfOtherCluster(signer.getSwarm(), bytes)) {
          points.add(check(name, bytes, signer));
        }
      } catch (IOException e) {
        refused.add(name + ": " + e.getMessage());
      }
    }
    return points;
  }

  /// Checks that something is the point of this name, and made by this signer.
  ///
  /// @throws IOException when it is not
  public static BackupPoint check(ObjectName name, byte[] bytes, SignerKeys signer)
      throws IOException {
    try {
      var point = BackupPoint.parseFrom(PointSigner.open(signer, PointSigner.Kind.POINT, bytes));
      if (!point.getSwarm().equals(signer.getSwarm())
          || !ObjectName.ofPoint(point.getGroup(), point.getSequence()).equals(name)) {
        throw new IOException("it is another point than its name says");
      }
      if (point.getFormat() > FORMAT) {
        throw new IOException("format " + point.getFormat() + " takes a newer swarmdnsd");
      }
      return point;
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      throw new IOException("it is no point", e);
    }
  }

  /// Opens what a point names.
  ///
  /// @throws IOException when it is not there, damaged, or for others
  public static ArchiveReader open(Vault vault, BackupPoint point, EpochKeys keys)
      throws IOException {
    return new ArchiveReader(vault, point, keys.open(point.getEpoch()));
  }
}
