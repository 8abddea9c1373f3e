package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.EpochKey;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.JournalSegment;
import io.swarmdns.proto.SignedPoint;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Decrypts the objects of a cluster that fail verification. Anyone who can write to the vault
/// could have created them, so their content may only be shown to an operator.
public record UnverifiedBackups(Vault vault, BackupIdentity identity) {

  /// Returns the cluster's objects with this prefix that no trusted signer has signed. Malformed
  /// and unreadable objects are omitted, because they reveal no signer.
  public List<ObjectName> list(String prefix) throws IOException {
    var signer = identity.signer();
    var names = new ArrayList<ObjectName>();
    for (var name : vault.list(prefix)) {
      var bytes = read(name);
      if (bytes
              .flatMap(content -> ClusterClaims.of(name, content))
              .equals(Optional.of(signer.getSwarm()))
          && !new ObjectChecks(signer).isGood(name, bytes.orElseThrow())) {
        names.add(name);
      }
    }
    return names;
  }

  /// Returns whether an object is known to have a signer's signature.
  public boolean isSignedBy(ObjectName name, SignerKeys signer) {
    return read(name).filter(bytes -> new ObjectChecks(signer).isGood(name, bytes)).isPresent();
  }

  private Optional<byte[]> read(ObjectName name) {
    try {
      return Optional.of(vault.read(name, Journal.SEGMENT_BYTES_MAX));
    } catch (IOException _) {
      return Optional.empty(); // A restore that needs the object reports the error and stops.
    }
  }

  public ArchiveReader openPoint(ObjectName name) throws IOException {
    var point = BackupPoint.parseFrom(content(name));
    return Points.open(vault, point, keys(point.getEpoch()));
  }

  public List<JournalEntry> openSegment(ObjectName name) throws IOException {
    var segment = JournalSegment.parseFrom(content(name));
    return Journal.decrypt(segment, keys(segment.getEpoch()));
  }

  private EpochKeys keys(ByteString id) throws IOException {
    var cluster = identity.signer().getSwarm();
    var wrapped = EpochKey.parseFrom(content(ObjectName.ofKey(id))).getKeysList();
    return EpochKeys.of(cluster, Map.of(id, Epoch.open(cluster, id, wrapped, identity).key()));
  }

  private ByteString content(ObjectName name) throws IOException {
    return SignedPoint.parseFrom(vault.read(name, Journal.SEGMENT_BYTES_MAX)).getPoint();
  }
}
