package io.swarmdns.authority.dnssec.keys;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.dnssec.hsm.Hsm;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.ZoneKeyPair;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.JavaSignatures;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.sign.ZoneKey;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.util.List;
import java.util.Set;

/// Operations on DNSSEC keys in the form in which the cluster's settings store them. Stateless.
public final class ZoneKeys {
  private static final Set<Stage> PUBLISHED =
      Set.of(Stage.COMING, Stage.WANTED, Stage.ACTIVE, Stage.REPLACED);
  private static final Set<Stage> SIGNING = Set.of(Stage.EARLY, Stage.ACTIVE, Stage.LATE);

  private static final int TAG_COUNT = 1 << 16;

  private ZoneKeys() {}

  /// Creates a stored key with an encrypted private key. The key has no role yet.
  public static SigningKey seal(
      ZoneId zone,
      SigningAlgorithm algorithm,
      byte[] publicKey,
      PrivateKey privateKey,
      ZoneKeySealer sealer,
      byte[] secret,
      long nowMillis) {
    var data = ByteString.copyFrom(publicKey);
    return SigningKey.newBuilder()
        .setAlgorithm(algorithm.number())
        .setPublicKey(data)
        .setSealed(sealer.seal(secret, context(zone, data), privateKey.getEncoded()))
        .setCreatedMillis(nowMillis)
        .build();
  }

  /// Converts an externally generated key pair to a stored key.
  ///
  /// @throws IllegalArgumentException if the algorithm is unsupported or the private key is invalid
  public static SigningKey importKey(
      ZoneId zone, ZoneKeyPair pair, ZoneKeySealer sealer, byte[] secret, long nowMillis) {
    var algorithm =
        SigningAlgorithm.of(pair.getAlgorithm())
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "DNSSEC algorithm " + pair.getAlgorithm() + " is not supported for signing"));
    if (!pair.getDeviceKey().isEmpty()) {
      return HsmZoneKeys.reference(
          pair.getDeviceKey(), algorithm, pair.getPublicKey().toByteArray(), nowMillis);
    }
    try {
      var privateKey = algorithm.privateKey(pair.getPrivateKey().toByteArray());
      return seal(
          zone,
          algorithm,
          pair.getPublicKey().toByteArray(),
          privateKey,
          sealer,
          secret,
          nowMillis);
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException("cannot parse a private key: " + e.getMessage(), e);
    }
  }

  /// Returns the associated data that binds an encrypted private key to its zone and public key.
  /// These bytes are part of the stored format: if they change, existing keys cannot be decrypted.
  private static ByteString context(ZoneId zone, ByteString publicKey) {
    return ByteString.copyFrom(zone.encode()).concat(publicKey);
  }

  /// Decrypts the private key.
  ///
  /// @throws IllegalStateException if the key cannot be decrypted or parsed
  public static PrivateKey open(ZoneId zone, SigningKey key, byte[] secret) {
    byte[] encoded =
        ZoneKeySealer.open(
                secret,
                context(zone, key.getPublicKey()).toByteArray(),
                key.getSealed().toByteArray())
            .orElseThrow(() ->
                new IllegalStateException(
                    "cannot decrypt private key " + tag(key) + " of zone " + zone));
    try {
      return algorithm(key).privateKey(encoded);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(
          "private key " + tag(key) + " of zone " + zone + " is corrupt", e);
    }
  }

  /// Returns false if the key has an encrypted private key that the secret does not decrypt.
  public static boolean isReadable(ZoneId zone, SigningKey key, byte[] secret) {
    return key.getSealed().isEmpty()
        || ZoneKeySealer.open(
                secret,
                context(zone, key.getPublicKey()).toByteArray(),
                key.getSealed().toByteArray())
            .isPresent();
  }

  /// Returns an object that signs with the key, either in the HSM or with the decrypted private
  /// key.
  public static ZoneKey signer(ZoneId zone, SigningKey key, byte[] secret, Hsm hsm) {
    return new ZoneKey(
        dnskeyRdata(key),
        HsmZoneKeys.isInHsm(key)
            ? HsmZoneKeys.signer(key, hsm)
            : privateSigner(algorithm(key), open(zone, key, secret)));
  }

  /// Returns the fastest available signer for a private key: OpenSSL if possible, otherwise the
  /// Java implementation.
  public static ZoneKey.PrivateHalf privateSigner(SigningAlgorithm algorithm, PrivateKey key) {
    return OpenSslSigner.of(algorithm, key).orElseGet(() -> new JavaSignatures(algorithm, key));
  }

  static SigningAlgorithm algorithm(SigningKey key) {
    return SigningAlgorithm.of(key.getAlgorithm())
        .orElseThrow(() ->
            new IllegalStateException(
                "DNSSEC algorithm " + key.getAlgorithm() + " is not supported for signing"));
  }

  public static byte[] dnskeyRdata(SigningKey key) {
    return KeyData.of(flags(key), key.getAlgorithm(), key.getPublicKey().toByteArray());
  }

  /// Returns the flags of the key's DNSKEY record. They follow from the key's role, unless the key
  /// was imported with other flags.
  public static int flags(SigningKey key) {
    return key.getFlags() != 0
        ? key.getFlags()
        : KeyData.ZONE_KEY | (key.hasEntry() ? KeyData.ENTRY_POINT : 0);
  }

  public static boolean isRevoked(SigningKey key) {
    return (key.getFlags() & KeyData.REVOKE) != 0;
  }

  public static int tag(SigningKey key) {
    return KeyData.tag(dnskeyRdata(key));
  }

  /// Returns the number by which API clients refer to the key. It is never 0.
  public static int id(SigningKey key) {
    int id = key.getId() != 0 ? key.getId() : tag(key);
    return id != 0 ? id : TAG_COUNT;
  }

  /// Returns the key with an ID that none of the other keys has.
  public static SigningKey withFreeId(SigningKey key, List<SigningKey> others) {
    var taken = others.stream().map(ZoneKeys::id).toList();
    var next = key;
    while (taken.contains(id(next))) {
      next = next.toBuilder().setId(id(next) + TAG_COUNT).build();
    }
    return next;
  }

  /// Whether the key is in the zone's DNSKEY RRset.
  public static boolean isPublished(SigningKey key) {
    return PUBLISHED.contains(key.getZone().getStage())
        || PUBLISHED.contains(key.getEntry().getStage());
  }

  public static boolean signsZone(SigningKey key) {
    return SIGNING.contains(key.getZone().getStage());
  }

  /// Whether the key signs the DNSKEY RRset. A revoked key has no KSK role, so it is never offered
  /// to the parent zone, but it must sign its own revocation (RFC 5011 §2.1).
  public static boolean signsKeys(SigningKey key) {
    return isRevoked(key) ? isPublished(key) : PUBLISHED.contains(key.getEntry().getStage());
  }

  /// Whether the parent zone should have a DS record for the key.
  public static boolean needsDs(SigningKey key) {
    return Set.of(Stage.WANTED, Stage.ACTIVE).contains(key.getEntry().getStage());
  }
}
