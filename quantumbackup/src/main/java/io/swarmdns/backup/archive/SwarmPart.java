package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.backup.vault.JoinedVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.SignedPoint;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/// Where in a vault a swarm keeps its backups. Whoever comes first has the vault itself, and each
/// other swarm a part of its own: else it would delete what another one needs, and take another's
/// journal for its own. So it is with a swarm that was restored from the vault.
public final class SwarmPart {
  private static final int POINT_BYTES_MAX = 16 << 20;

  private SwarmPart() {}

  /// The part of a vault that a swarm writes to.
  ///
  /// @param cluster its identity
  @SuppressWarnings("unchecked") // a part is of the kind that the whole is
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
    // Both: one may be damaged just there.
    return isOfOtherCluster(cluster, read(vault, points.getFirst()))
        && isOfOtherCluster(cluster, read(vault, points.getLast()));
  }

  private static byte[] read(Vault vault, ObjectName point) throws IOException {
    return vault.read(point, POINT_BYTES_MAX);
  }

  /// Whether a point says that it is of another swarm. What is damaged may be anybody's. Its
  /// signatures are not checked.
  static boolean isOfOtherCluster(ByteString cluster, byte[] point) {
    try {
      var claimed = BackupPoint.parseFrom(SignedPoint.parseFrom(point).getPoint()).getSwarm();
      return isOtherCluster(claimed, cluster);
    } catch (InvalidProtocolBufferException e) {
      return false;
    }
  }

  /// @param claimed by an object of itself; what has been emptied says nothing
  static boolean isOtherCluster(ByteString claimed, ByteString cluster) {
    return !claimed.isEmpty() && !claimed.equals(cluster);
  }

  /// Those of some vaults that have backups of a swarm, read as one.
  ///
  /// @param signer of the swarm
  public static JoinedVault of(List<Vault> vaults, SignerKeys signer) throws IOException {
    var having = new ArrayList<Vault>();
    for (var vault : vaults) {
      if (has(vault, signer.getSwarm())) {
        having.add(vault);
      }
    }
    return new JoinedVault(having.isEmpty() ? vaults : having, new ObjectChecks(signer));
  }

  private static boolean has(Vault vault, ByteString cluster) throws IOException {
    var points = vault.list(ObjectName.POINTS);
    return !points.isEmpty() && !isOfOtherCluster(vault, points, cluster);
  }

  /// What there is to read where people say that backups are: the vaults, and all parts of them.
  ///
  /// @throws IOException when one is not there, or has none: a disk may not be mounted
  static List<Vault> all(List<VaultPlace> places) throws IOException {
    var all = new ArrayList<Vault>();
    for (var place : places) {
      if (!place.isThere()) {
        throw new IOException(place + ": there is no such directory");
      }
      var vault = place.openForReading();
      all.add(vault);
      var parts = vault.parts();
      parts.forEach(name -> all.add(vault.part(name)));
      if (parts.isEmpty() && vault.list(ObjectName.POINTS).isEmpty()) {
        throw new IOException(
            place + ": no backups are found there. Name a node's data directory, or a vault");
      }
    }
    return all;
  }
}
