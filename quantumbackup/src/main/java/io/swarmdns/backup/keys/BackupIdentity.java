package io.swarmdns.backup.keys;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.RecipientSecret;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.proto.WrappedKey;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.pqc.crypto.xwing.XWingPrivateKeyParameters;

/// The private key of a [Recipient], together with the public signing keys of the cluster whose
/// backups are trusted. Nodes do not store this private key; a node has it only during a restore.
public final class BackupIdentity {
  private static final int SEED_BYTES = 32;

  private final ByteString seed;
  private final SignerKeys signer;
  private final AsymmetricCipherKeyPair keys;

  private BackupIdentity(ByteString seed, SignerKeys signer) {
    if (seed.size() != SEED_BYTES) {
      throw new IllegalArgumentException("the seed of a backup identity must be 32 bytes long");
    }
    this.seed = seed;
    this.signer = signer;
    // The library also derives the public key from the seed.
    var secret = new XWingPrivateKeyParameters(seed.toByteArray());
    keys = Recipient.hpke().deserializePrivateKey(secret.getEncoded(), null);
  }

  /// Generates a new identity.
  ///
  /// @param signer the public signing keys of the cluster whose backups the identity trusts
  public static BackupIdentity create(SignerKeys signer, SecureRandom random) {
    byte[] seed = new byte[SEED_BYTES];
    random.nextBytes(seed);
    return new BackupIdentity(ByteString.copyFrom(seed), signer);
  }

  /// Returns an identity with the same private key that trusts another cluster's backups.
  public BackupIdentity believing(SignerKeys other) {
    return new BackupIdentity(seed, other);
  }

  /// Returns an identity that also trusts the signers with these fingerprints.
  ///
  /// @throws IOException if a fingerprint is malformed
  public BackupIdentity alsoTrusting(List<String> fingerprints) throws IOException {
    var trusted = signer.toBuilder();
    for (var fingerprint : fingerprints) {
      if (!fingerprint.strip().matches("[0-9a-fA-F]{64}")) {
        throw new IOException(
            "the fingerprint of a backup signer has 64 hexadecimal digits; see swarmctl issuer show");
      }
      trusted.addOtherSigners(ByteString.fromHex(fingerprint.strip()));
    }
    return believing(trusted.build());
  }

  static BackupIdentity of(RecipientSecret secret) {
    return new BackupIdentity(secret.getSeed(), secret.getSigner());
  }

  RecipientSecret secret() {
    return RecipientSecret.newBuilder().setSeed(seed).setSigner(signer).build();
  }

  /// Returns the public key, which nodes need to encrypt backups for this identity.
  public Recipient recipient() {
    return new Recipient(
        ByteString.copyFrom(Recipient.hpke().serializePublicKey(keys.getPublic())));
  }

  public SignerKeys signer() {
    return signer;
  }

  /// Finds the key that was wrapped for this recipient and unwraps it. The result is empty if there
  /// is no such key or it cannot be decrypted.
  ///
  /// @param context the value that was passed to [Recipient#wrap]
  public Optional<byte[]> unwrap(Collection<WrappedKey> wrapped, byte[] context) {
    var id = recipient().id();
    for (var each : wrapped) {
      if (each.getRecipient().equals(id)) {
        try {
          return Optional.of(
              Recipient.hpke()
                  .open(
                      each.getEncapsulation().toByteArray(),
                      keys,
                      Recipient.info(context),
                      new byte[0],
                      each.getSealed().toByteArray(),
                      null,
                      null,
                      null));
        } catch (InvalidCipherTextException | RuntimeException e) {
          return Optional.empty(); // malformed input can cause any runtime exception
        }
      }
    }
    return Optional.empty();
  }
}
