package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.keys.Recipient;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.EpochKey;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.proto.Succession;
import io.swarmdns.proto.WrappedKey;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;

/// An encryption key for backups, with the ID of the period (epoch) in which the key is used. The
/// plaintext key exists only in memory; the stored copies can be decrypted only by the recipients.
///
/// @param swarm the ID of the cluster that makes the backups
/// @param id the epoch's ID, 16 bytes
/// @param key the encryption key, 32 bytes
public record Epoch(ByteString swarm, ByteString id, ByteString key) {
  static final int ID_BYTES = 16;
  private static final int KEY_BYTES = 32;
  private static final int STORED_BYTES_MAX = 1 << 20;

  /// Starts an epoch. The new key is wrapped for the recipients and stored in the vault before
  /// anything is encrypted with it.
  ///
  /// @param signer the signer of the cluster that makes the backups
  /// @param recipients at least one recipient
  /// @param successions the proofs that link this cluster to the clusters from which it was
  ///   restored; see [Heirs]
  public static Epoch begin(
      Vault vault,
      PointSigner signer,
      Collection<Recipient> recipients,
      List<Succession> successions,
      SecureRandom random)
      throws IOException {
    var swarm = signer.keys().getSwarm();
    var epoch = create(swarm, random);
    var stored =
        EpochKey.newBuilder()
            .setSwarm(swarm)
            .setEpoch(epoch.id)
            .addAllKeys(epoch.wrapFor(recipients))
            .addAllSuccessions(successions);
    var signed = signer.sign(PointSigner.Kind.KEY, stored.build().toByteArray());
    vault.put(ObjectName.ofKey(epoch.id), signed.toByteArray());
    return epoch;
  }

  /// Creates an epoch with a random ID and key, without storing the key.
  static Epoch create(ByteString swarm, SecureRandom random) {
    return new Epoch(swarm, bytes(ID_BYTES, random), bytes(KEY_BYTES, random));
  }

  /// Wraps the key for each recipient.
  ///
  /// @param recipients at least one recipient
  List<WrappedKey> wrapFor(Collection<Recipient> recipients) {
    if (recipients.isEmpty()) {
      throw new IllegalArgumentException(
          "a backup needs at least one recipient, or it could never be decrypted");
    }
    return recipients.stream()
        .map(recipient -> recipient.wrap(key.toByteArray(), context()))
        .toList();
  }

  private static ByteString bytes(int count, SecureRandom random) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return ByteString.copyFrom(bytes);
  }

  /// Reads an epoch's key from the vault and unwraps it.
  ///
  /// @throws IOException if the key is missing, invalid, or not wrapped for this identity
  static Epoch open(Vault vault, ByteString id, BackupIdentity identity) throws IOException {
    var name = ObjectName.ofKey(id);
    var swarm = identity.signer().getSwarm();
    var stored = check(name, vault.read(name, STORED_BYTES_MAX), identity.signer());
    return open(swarm, id, stored.getKeysList(), identity);
  }

  /// Unwraps an epoch's key from the given wrapped keys.
  ///
  /// @throws IOException if none of the wrapped keys is for this identity
  static Epoch open(ByteString swarm, ByteString id, List<WrappedKey> keys, BackupIdentity identity)
      throws IOException {
    var sealed = new Epoch(swarm, id, ByteString.EMPTY);
    return identity
        .unwrap(keys, sealed.context())
        .filter(key -> key.length == KEY_BYTES)
        .map(key -> new Epoch(swarm, id, ByteString.copyFrom(key)))
        .orElseThrow(OtherRecipientsException::new);
  }

  /// Verifies that the bytes are the epoch key object with this name, signed by this signer.
  ///
  /// @throws IOException if the verification fails
  static EpochKey check(ObjectName name, byte[] bytes, SignerKeys signer) throws IOException {
    var stored = EpochKey.parseFrom(PointSigner.open(signer, PointSigner.Kind.KEY, bytes));
    if (!stored.getSwarm().equals(signer.getSwarm())
        || !name.text().equals(ObjectName.ofKey(stored.getEpoch()).text())) {
      throw new IOException(name + " contains the key of a different epoch or cluster");
    }
    return stored;
  }

  /// Returns the associated data that binds the wrapped key and all encrypted objects to this
  /// cluster and epoch.
  byte[] context() {
    return swarm.concat(id).toByteArray();
  }

  @Override
  public String toString() {
    return "epoch " + id; // must never include the key
  }
}
