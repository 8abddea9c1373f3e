package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.EpochKey;
import io.swarmdns.proto.JournalSegment;
import io.swarmdns.proto.SignedPoint;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.Internal;
import java.util.Arrays;
import java.util.Optional;

/// Reads the cluster ID in restore points, journal segments and epoch keys. The ID is only a claim,
/// because the signatures of an unknown cluster cannot be verified.
@Internal
public final class ClusterClaims {
  static final int ID_BYTES = 16;

  /// Every signed object has the cluster ID within this many bytes of its start.
  private static final int HEADER_BYTES = 64;

  private ClusterClaims() {}

  /// Returns the cluster that an object names, or an empty result if the object is malformed.
  static Optional<ByteString> of(ObjectName name, byte[] bytes) {
    try {
      var content = SignedPoint.parseFrom(bytes).getPoint();
      ByteString cluster;
      if (name.isPoint()) {
        cluster = BackupPoint.parseFrom(content).getSwarm();
      } else if (name.span().isPresent()) {
        cluster = JournalSegment.parseFrom(content).getSwarm();
      } else {
        cluster = EpochKey.parseFrom(content).getSwarm();
      }
      return cluster.size() == ID_BYTES ? Optional.of(cluster) : Optional.empty();
    } catch (InvalidProtocolBufferException _) {
      return Optional.empty();
    }
  }

  /// Returns whether an object belongs to another cluster than the signer's. The result is false
  /// for a malformed object, and for an object of this signer in which the cluster ID is damaged.
  public static boolean isForeign(ObjectName name, byte[] bytes, SignerKeys signer) {
    if (name.hash().isPresent() || indexOf(signer.getSwarm(), bytes) >= 0) {
      return false;
    }
    var claimed = of(name, bytes);
    if (claimed.isEmpty()) {
      return false;
    }
    int index = indexOf(claimed.get(), bytes);
    if (index < 0) {
      return false;
    }
    // If only the ID is damaged, the signatures are valid again with the signer's ID.
    byte[] corrected = bytes.clone();
    signer.getSwarm().copyTo(corrected, index);
    return !new ObjectChecks(signer).isGood(name, corrected);
  }

  private static int indexOf(ByteString cluster, byte[] bytes) {
    byte[] id = cluster.toByteArray();
    for (int i = 0; i + id.length <= Math.min(bytes.length, HEADER_BYTES); i++) {
      if (Arrays.equals(bytes, i, i + id.length, id, 0, id.length)) {
        return i;
      }
    }
    return -1;
  }
}
