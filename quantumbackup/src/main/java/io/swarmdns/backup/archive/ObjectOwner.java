package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.proto.SignerKeys;

/// The owner of a stored object, at a top level that clusters of earlier releases can share. The
/// verifier and every restore use this one rule, so both skip the same objects.
public enum ObjectOwner {
  /// Nothing in the object indicates another cluster. The object may be damaged.
  OWN,

  /// The object is well-formed and has another cluster's ID. It is skipped, and never changed.
  FOREIGN,

  /// The object is malformed and has another cluster's ID, which could be part of the damage. It is
  /// reported as damaged, but never changed.
  UNCERTAIN;

  public static ObjectOwner of(ObjectName name, byte[] bytes, SignerKeys signer) {
    if (name.hash().isPresent()) {
      return OWN; // The owner of a pack follows from the restore points.
    }
    var own = signer.getSwarm();
    var offset = StoredContents.offsetOfClusterId(name, bytes, own.size());
    if (offset.isEmpty()
        || resembles(ByteString.copyFrom(bytes, offset.getAsInt(), own.size()), own)) {
      return OWN;
    }
    byte[] corrected = bytes.clone();
    own.copyTo(corrected, offset.getAsInt());
    if (new ObjectChecks(signer).isGood(name, corrected)) {
      return OWN; // Only the cluster ID is damaged.
    }
    return ClusterClaims.of(name, bytes).isPresent() ? FOREIGN : UNCERTAIN;
  }

  /// Returns whether a reader skips the object as another cluster's.
  public static boolean isForeign(ObjectName name, byte[] bytes, SignerKeys signer) {
    return of(name, bytes, signer) == FOREIGN;
  }

  /// Cluster IDs are hashes, so no other cluster has an ID that matches in most of its bytes.
  private static boolean resembles(ByteString claimed, ByteString own) {
    int equalBytes = 0;
    for (int i = 0; i < own.size(); i++) {
      if (claimed.byteAt(i) == own.byteAt(i)) {
        equalBytes++;
      }
    }
    return equalBytes > own.size() / 2;
  }
}
