package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.EpochKey;
import io.swarmdns.proto.JournalSegment;
import io.swarmdns.proto.SignedPoint;
import java.util.Optional;

/// Reads the cluster ID in restore points, journal segments and epoch keys. The ID is only a claim,
/// because the signatures of an unknown cluster cannot be verified.
final class ClusterClaims {
  static final int ID_BYTES = 16;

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
}
