package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.SignedPoint;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;

/// Locates a cluster's backups within a vault that can be shared by several clusters.
///
/// The rule of this class gives the top level to the first cluster, and a sub-vault (a part) to
/// every later one. It suits a node's own disk. In an external vault, two clusters could take the
/// top level at the same time, so nodes use the rule there only until all of them have feature
/// level 13.
public final class SwarmPart {

  private SwarmPart() {}

  /// Returns the vault or sub-vault to which a cluster writes.
  ///
  /// @param cluster the cluster's ID
  @SuppressWarnings("unchecked") // a sub-vault has the same type as its vault
  public static <V extends OwnVault> V of(V vault, ByteString cluster) throws IOException {
    String name = HexFormat.of().formatHex(cluster.toByteArray());
    var points = vault.list(ObjectName.POINTS);
    boolean isApart =
        vault.parts().contains(name)
            || (!points.isEmpty() && isOfOtherCluster(vault, points, cluster));
    return isApart ? (V) vault.part(name) : vault;
  }

  private static boolean isOfOtherCluster(Vault vault, List<ObjectName> points, ByteString cluster)
      throws IOException {
    // Check two restore points, because the cluster ID in one of them may be damaged.
    return isOfOtherCluster(cluster, read(vault, points.getFirst()))
        && isOfOtherCluster(cluster, read(vault, points.getLast()));
  }

  private static byte[] read(Vault vault, ObjectName point) throws IOException {
    return vault.read(point, ObjectName.POINT_BYTES_MAX);
  }

  /// Returns whether a restore point claims to belong to another cluster. Signatures are not
  /// verified. Returns false for an unparsable restore point, because its cluster is unknown.
  static boolean isOfOtherCluster(ByteString cluster, byte[] point) {
    try {
      var claimed = BackupPoint.parseFrom(SignedPoint.parseFrom(point).getPoint()).getSwarm();
      return isOtherCluster(claimed, cluster);
    } catch (InvalidProtocolBufferException e) {
      return false;
    }
  }

  /// Returns whether an object claims to belong to another cluster.
  ///
  /// @param claimed the cluster ID in the object. If the ID is empty, as in a file that was
  ///   truncated to zero bytes, the result is false
  static boolean isOtherCluster(ByteString claimed, ByteString cluster) {
    return !claimed.isEmpty() && !claimed.equals(cluster);
  }
}
