package io.swarmdns.authority.dnssec.keys;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.dnssec.hsm.Hsm;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.KeySeal;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// Encrypts (seals) private DNSSEC keys, so that only primary nodes can read the keys although
/// every node stores the cluster's settings. Thread-safe.
///
/// The keys are encrypted with a sealing secret. The sealing secret is also stored in the settings,
/// encrypted in turn with a secret that only primary nodes have. When the cluster's issuing key is
/// replaced, a new sealing secret is created, and the old sealing secrets are kept to decrypt
/// existing keys. A `secret` array is therefore a concatenation of 32-byte secrets, newest first.
public final class ZoneKeySealer {
  /// The key derivation label for the primary nodes' secret.
  public static final String PURPOSE = "zone keys";

  private static final int SECRET_BYTES = 32;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;
  private static final byte[] SEAL =
      "swarmdns key seal 1".getBytes(java.nio.charset.StandardCharsets.US_ASCII);

  private final Supplier<Optional<byte[]>> primarySecret;
  private final SecureRandom random;
  private final Hsm hsm;

  /// @param primarySecret supplies the secrets that only primary nodes have, 32 bytes each and
  ///   newest first; empty on other nodes
  public ZoneKeySealer(Supplier<Optional<byte[]>> primarySecret, SecureRandom random) {
    this(primarySecret, random, new Hsm(Optional.empty()));
  }

  /// @param hsm stores the private keys that are not in the settings
  public ZoneKeySealer(Supplier<Optional<byte[]>> primarySecret, SecureRandom random, Hsm hsm) {
    this.primarySecret = primarySecret;
    this.random = random;
    this.hsm = hsm;
  }

  /// The HSM that stores the private keys that are not in the settings.
  public Hsm hsm() {
    return hsm;
  }

  /// Explains why [#secret] has no result.
  public String failure() {
    return primarySecret.get().isEmpty()
        ? "only primary nodes can access private DNSSEC keys; connect to a primary node"
        : "this node lacks the issuing key that encrypts the private keys; see swarmctl status";
  }

  /// Encrypts a recovered sealing secret for the current issuing key, and keeps the rest of the
  /// seal. Empty if this node is not a primary node.
  public Optional<Setting> reseal(Setting seal, byte[] secret) {
    return sealSecret(secret)
        .map(next ->
            seal.toBuilder()
                .setKeySeal(
                    seal.getKeySeal().toBuilder()
                        .setForPrimaries(next.getKeySeal().getForPrimaries()))
                .build());
  }

  /// Creates the setting for a new sealing secret. Returns empty if this node is not a primary
  /// node.
  public Optional<Setting> newSeal() {
    return sealSecret(newSecret());
  }

  private byte[] newSecret() {
    byte[] secret = new byte[SECRET_BYTES];
    random.nextBytes(secret);
    return secret;
  }

  /// Whether the sealing secret is still encrypted under an issuing key that has been replaced.
  /// Anyone who holds that old key might be able to read the secret.
  public boolean isOutdated(Setting seal) {
    return primarySecret
        .get()
        .filter(own ->
            open(split(own).getFirst(), SEAL, seal.getKeySeal().getForPrimaries().toByteArray())
                .isEmpty())
        .isPresent();
  }

  /// Returns a setting with a new sealing secret that also retains the previous secrets. Empty if
  /// the previous secrets cannot be decrypted.
  public Optional<Setting> rotate(Setting seal) {
    return secret(Optional.of(seal))
        .flatMap(former -> {
          byte[] secret = newSecret();
          return sealSecret(secret)
              .map(next -> {
                var both = next.toBuilder();
                split(former)
                    .forEach(old ->
                        both.getKeySealBuilder()
                            .addFormer(ByteString.copyFrom(seal(secret, SEAL, old))));
                return both.build();
              });
        });
  }

  private static List<byte[]> split(byte[] secrets) {
    return IntStream.range(0, secrets.length / SECRET_BYTES)
        .mapToObj(i -> Arrays.copyOfRange(secrets, i * SECRET_BYTES, (i + 1) * SECRET_BYTES))
        .toList();
  }

  /// Creates the setting that stores a sealing secret, which may come from another cluster.
  public Optional<Setting> sealSecret(byte[] secret) {
    return primarySecret
        .get()
        .map(own ->
            Setting.newBuilder()
                .setKey(Settings.key(Kind.KEY_SEAL, Settings.SINGLETON))
                .setKeySeal(
                    KeySeal.newBuilder()
                        .setForPrimaries(ByteString.copyFrom(seal(own, SEAL, secret))))
                .build());
  }

  /// Decrypts the cluster's sealing secrets. Empty if this node is not a primary node or no secret
  /// exists yet.
  public Optional<byte[]> secret(Optional<Setting> seal) {
    return seal.map(Setting::getKeySeal)
        .flatMap(known ->
            primarySecret
                .get()
                .flatMap(own -> open(own, SEAL, known.getForPrimaries().toByteArray()))
                .map(newest -> withPrevious(newest, known)));
  }

  /// Returns only the newest sealing secret, which also decrypts the older ones.
  public Optional<byte[]> newestSecret(Optional<Setting> seal) {
    return secret(seal).map(all -> split(all).getFirst());
  }

  private static byte[] withPrevious(byte[] newest, KeySeal seal) {
    var all = new ByteArrayOutputStream();
    all.writeBytes(newest);
    for (var former : seal.getFormerList()) {
      open(newest, SEAL, former.toByteArray()).ifPresent(all::writeBytes);
    }
    return all.toByteArray();
  }

  /// Encrypts a private key with the newest sealing secret.
  ///
  /// @param context the AES-GCM associated data; decryption requires the same value
  public ByteString seal(byte[] secret, ByteString context, byte[] key) {
    return ByteString.copyFrom(seal(secret, context.toByteArray(), key));
  }

  private byte[] seal(byte[] secret, byte[] context, byte[] plain) {
    byte[] nonce = new byte[NONCE_BYTES];
    random.nextBytes(nonce);
    try {
      byte[] sealed =
          cipher(Cipher.ENCRYPT_MODE, split(secret).getFirst(), nonce, context).doFinal(plain);
      byte[] both = Arrays.copyOf(nonce, nonce.length + sealed.length);
      System.arraycopy(sealed, 0, both, nonce.length, sealed.length);
      return both;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support AES-GCM", e);
    }
  }

  /// Decrypts sealed data. Empty if the data is corrupt or was sealed with none of the given
  /// secrets.
  public static Optional<byte[]> open(byte[] secrets, byte[] context, byte[] sealed) {
    return split(secrets).stream()
        .flatMap(secret -> openWith(secret, context, sealed).stream())
        .findFirst();
  }

  private static Optional<byte[]> openWith(byte[] secret, byte[] context, byte[] sealed) {
    try {
      return Optional.of(
          cipher(Cipher.DECRYPT_MODE, secret, Arrays.copyOf(sealed, NONCE_BYTES), context)
              .doFinal(sealed, NONCE_BYTES, Math.max(0, sealed.length - NONCE_BYTES)));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Cipher cipher(int mode, byte[] secret, byte[] nonce, byte[] context)
      throws GeneralSecurityException {
    var cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, new SecretKeySpec(secret, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
    cipher.updateAAD(context);
    return cipher;
  }
}
