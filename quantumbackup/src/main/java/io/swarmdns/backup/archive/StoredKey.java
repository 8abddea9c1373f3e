package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.JoinedVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.EpochKey;
import io.swarmdns.proto.SignedPoint;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// An epoch key object that has been parsed, but not verified against a trusted signer.
record StoredKey(SignedPoint signed, EpochKey content) {
  static final String PREFIX = "keys/";
  private static final int BYTES_MAX = 1 << 20;
  private static final int ED25519_BYTES = 64;
  private static final int ML_DSA_BYTES = 3309;

  /// Reads all epoch keys of a vault. Keys that cannot be parsed are omitted.
  ///
  /// @param failures receives the error for each key that cannot be read
  /// @throws IOException if the vault cannot be listed
  static List<StoredKey> readAll(Vault vault, List<IOException> failures) throws IOException {
    var keys = new ArrayList<StoredKey>();
    for (var name : vault.list(PREFIX)) {
      read(vault, name, failures).ifPresent(keys::add);
    }
    return keys;
  }

  /// Reads one key, like [#readAll].
  static Optional<StoredKey> read(Vault vault, ObjectName name, List<IOException> failures) {
    // A versioned bucket may still have the original of an overwritten key.
    JoinedVault.Check isIntact =
        (_, bytes) -> parse(name, bytes).filter(StoredKey::looksIntact).isPresent();
    try {
      return parse(name, new JoinedVault(List.of(vault), isIntact).read(name, BYTES_MAX));
    } catch (NoSuchFileException _) {
      return Optional.empty(); // Retention has deleted the key since the listing.
    } catch (IOException e) {
      failures.add(e);
      return Optional.empty();
    }
  }

  private static Optional<StoredKey> parse(ObjectName name, byte[] bytes) {
    try {
      return of(SignedPoint.parseFrom(bytes)).filter(key -> key.name().equals(name));
    } catch (InvalidProtocolBufferException _) {
      return Optional.empty();
    }
  }

  static Optional<StoredKey> of(SignedPoint signed) {
    try {
      var content = EpochKey.parseFrom(signed.getPoint());
      boolean hasIds =
          content.getSwarm().size() == ClusterClaims.ID_BYTES
              && content.getEpoch().size() == Epoch.ID_BYTES;
      return hasIds ? Optional.of(new StoredKey(signed, content)) : Optional.empty();
    } catch (InvalidProtocolBufferException _) {
      return Optional.empty();
    }
  }

  ByteString cluster() {
    return content.getSwarm();
  }

  ObjectName name() {
    return ObjectName.ofKey(content.getEpoch());
  }

  boolean isSignedBy(SignerKeys signer) {
    return cluster().equals(signer.getSwarm())
        && PointSigner.isSignedBy(signer, PointSigner.Kind.KEY, signed);
  }

  boolean isWrappedFor(BackupIdentity identity) {
    var recipient = identity.recipient().id();
    return content.getKeysList().stream().anyMatch(key -> key.getRecipient().equals(recipient));
  }

  /// Returns the keys of the former clusters that the successions contain.
  List<StoredKey> formerKeys() {
    return content.getSuccessionsList().stream()
        .flatMap(succession -> of(succession.getFormer()).stream())
        .toList();
  }

  /// Returns whether the list of successions can be assumed to be undamaged. An heir's last
  /// succession contains the heir's own signer, which can verify the key. In any other key, damage
  /// that hides a succession leaves an unknown field or a short signature.
  boolean looksIntact() {
    if (content.getSuccessionsCount() == 0) {
      return content.getKeysCount() > 0
          && content.getUnknownFields().asMap().isEmpty()
          && signed.getEd25519().size() == ED25519_BYTES
          && signed.getMlDsa65().size() == ML_DSA_BYTES;
    }
    try {
      return isSignedBy(SignerKeys.parseFrom(content.getSuccessionsList().getLast().getNext()));
    } catch (InvalidProtocolBufferException _) {
      return false;
    }
  }
}
