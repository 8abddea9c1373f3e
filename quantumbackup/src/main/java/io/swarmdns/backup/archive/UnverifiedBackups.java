package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.EpochKey;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.JournalSegment;
import io.swarmdns.proto.SignedPoint;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.Internal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Decrypts the objects of a cluster that fail verification. Anyone who can write to the vault
/// could have created them, so their content may only be shown to an operator.
@Internal
public record UnverifiedBackups(Vault vault, BackupIdentity identity) {

  public static UnverifiedBackups in(List<VaultPlace> places, BackupIdentity identity)
      throws IOException {
    return new UnverifiedBackups(SwarmPart.of(SwarmPart.all(places), identity.signer()), identity);
  }

  /// Returns the objects with this prefix that no trusted signer has signed.
  public List<ObjectName> list(String prefix) throws IOException {
    var names = new ArrayList<ObjectName>();
    for (var name : vault.list(prefix)) {
      if (!isSignedBy(name, identity.signer())) {
        names.add(name);
      }
    }
    return names;
  }

  public boolean isSignedBy(ObjectName name, SignerKeys signer) {
    try {
      return new ObjectChecks(signer).isGood(name, vault.read(name, Journal.SEGMENT_BYTES_MAX));
    } catch (IOException _) {
      return false;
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
