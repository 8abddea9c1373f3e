package io.swarmdns.backup.keys;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.WrappedKey;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.hpke.HPKE;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;

/// The public key of a party that can decrypt backups. The algorithm is X-Wing, a hybrid of X25519
/// and ML-KEM-768. The hybrid stays secure as long as at least one of those two algorithms is
/// unbroken.
public final class Recipient {
  static final int PUBLIC_KEY_BYTES = 1216;
  private static final int ID_BYTES = 16;
  private static final String PREFIX = "swarmdns-recipient-1:";

  private final ByteString publicKey;
  private final AsymmetricKeyParameter key;
  private final String name;

  Recipient(ByteString publicKey) {
    this(publicKey, "");
  }

  private Recipient(ByteString publicKey, String name) {
    if (publicKey.size() != PUBLIC_KEY_BYTES) {
      throw new IllegalArgumentException("a recipient's public key must be 1216 bytes long");
    }
    this.publicKey = publicKey;
    this.name = name;
    this.key = hpke().deserializePublicKey(publicKey.toByteArray());
  }

  /// Returns HPKE (RFC 9180) in base mode: only the recipient can decrypt, but the sender is not
  /// authenticated.
  static HPKE hpke() {
    return new HPKE(HPKE.mode_base, HPKE.kem_X_WING, HPKE.kdf_HKDF_SHA256, HPKE.aead_AES_GCM256);
  }

  /// Parses the format that [#toString] produces. Ignores white space, because email programs wrap
  /// the long line.
  ///
  /// @throws IllegalArgumentException if the text is not a valid recipient
  public static Recipient parse(String text) {
    String line = text.replaceAll("[\\h\\v]", "");
    if (!line.startsWith(PREFIX)) {
      throw new IllegalArgumentException("a recipient's public key must start with " + PREFIX);
    }
    try {
      return new Recipient(
          ByteString.copyFrom(Base64.getUrlDecoder().decode(line.substring(PREFIX.length()))));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the public key is incomplete or has been modified; copy the original .pub file again",
          e);
    }
  }

  /// Returns this recipient with a name, which is stored next to each key that is wrapped for the
  /// recipient.
  public Recipient named(String called) {
    return new Recipient(publicKey, called);
  }

  /// Returns the public key as one line of 1,643 characters.
  @Override
  public String toString() {
    return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(publicKey.toByteArray());
  }

  /// Returns the ID by which wrapped keys refer to this recipient: the first 16 bytes of the public
  /// key's SHA-256 hash.
  public ByteString id() {
    return ByteString.copyFrom(sha256(publicKey.toByteArray()), 0, ID_BYTES);
  }

  static byte[] sha256(byte[] bytes) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(bytes);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // the JDK always provides this algorithm
    }
  }

  /// Wraps a key so that only this recipient can unwrap it.
  ///
  /// @param context associated data that identifies the key's purpose; unwrapping requires the same
  ///   value
  public WrappedKey wrap(byte[] secret, byte[] context) {
    try {
      byte[][] sealed = hpke().seal(key, info(context), new byte[0], secret, null, null, null);
      return WrappedKey.newBuilder()
          .setRecipient(id())
          .setName(name)
          .setSealed(ByteString.copyFrom(sealed[0]))
          .setEncapsulation(ByteString.copyFrom(sealed[1]))
          .build();
    } catch (InvalidCipherTextException e) {
      throw new IllegalStateException("cannot wrap a key for a backup recipient", e);
    }
  }

  static byte[] info(byte[] context) {
    byte[] label = "swarmdns backup key 1".getBytes(StandardCharsets.US_ASCII);
    return ByteString.copyFrom(label).concat(ByteString.copyFrom(context)).toByteArray();
  }

  @Override
  public boolean equals(Object o) {
    return o instanceof Recipient other && publicKey.equals(other.publicKey);
  }

  @Override
  public int hashCode() {
    return publicKey.hashCode();
  }
}
