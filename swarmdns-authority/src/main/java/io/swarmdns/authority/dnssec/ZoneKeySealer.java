package io.swarmdns.authority.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.dnssec.hsm.Hsm;
import io.swarmdns.authority.state.FeatureLevel;
import io.swarmdns.authority.state.Settings;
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
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// Seals the private keys of zones, which every node has in the swarm's settings, so that primaries
/// alone can read them. The secret for that is in the settings, too, sealed itself by what only
/// primaries have. Once the issuing key is replaced, there is another one, and the former are kept
/// for what they have sealed: so a secret is a row of them, the newest first. Thread-safe.
public final class ZoneKeySealer {
  /// What the secret of primaries is for.
  public static final String PURPOSE = "zone keys";

  private static final int SECRET_BYTES = 32;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;
  private static final byte[] SEAL =
      "swarmdns key seal 1".getBytes(java.nio.charset.StandardCharsets.US_ASCII);

  private final Supplier<Optional<byte[]>> primarySecret;
  private final SecureRandom random;
  private final Hsm hsm;

  /// @param primarySecret what primaries alone have, 32 bytes or a multiple, the newest first;
  ///   empty elsewhere
  public ZoneKeySealer(Supplier<Optional<byte[]>> primarySecret, SecureRandom random) {
    this(primarySecret, random, new Hsm(Optional.empty()));
  }

  /// @param hsm has the keys that are not in the settings
  public ZoneKeySealer(Supplier<Optional<byte[]>> primarySecret, SecureRandom random, Hsm hsm) {
    this.primarySecret = primarySecret;
    this.random = random;
    this.hsm = hsm;
  }

  /// What has the keys that are not in the settings.
  public Hsm hsm() {
    return hsm;
  }

  /// A new secret, as a setting, where all nodes know as much as this one; empty where it is no
  /// primary.
  public Optional<Setting> newSeal() {
    return newSeal(FeatureLevel.CURRENT);
  }

  /// The same in any swarm.
  ///
  /// @param featureLevel the swarm's: nodes of lower ones know the first issuing key's secret alone
  public Optional<Setting> newSeal(int featureLevel) {
    boolean isForAll = featureLevel < FeatureLevel.EXTERNAL_KEYS;
    return sealSecret(newSecret(), own -> isForAll ? split(own).getLast() : own);
  }

  private byte[] newSecret() {
    byte[] secret = new byte[SECRET_BYTES];
    random.nextBytes(secret);
    return secret;
  }

  /// The setting for a secret that another swarm had before.
  public Optional<Setting> sealSecret(byte[] secret) {
    return sealSecret(secret, own -> own);
  }

  /// Whether somebody may read a seal who had the issuing key before it was replaced.
  public boolean isOutdated(Setting seal) {
    return primarySecret
        .get()
        .filter(own ->
            open(split(own).getFirst(), SEAL, seal.getKeySeal().getForPrimaries().toByteArray())
                .isEmpty())
        .isPresent();
  }

  /// Another secret from now on, beside those that there are; empty where these do not open.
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

  private Optional<Setting> sealSecret(byte[] secret, UnaryOperator<byte[]> choice) {
    return primarySecret
        .get()
        .map(choice)
        .map(own ->
            Setting.newBuilder()
                .setKey(Settings.key(Kind.KEY_SEAL, Settings.SINGLETON))
                .setKeySeal(
                    KeySeal.newBuilder()
                        .setForPrimaries(ByteString.copyFrom(seal(own, SEAL, secret))))
                .build());
  }

  /// The secret of a swarm; empty where this node is no primary, or before there is one.
  public Optional<byte[]> secret(Optional<Setting> seal) {
    return seal.map(Setting::getKeySeal)
        .flatMap(known ->
            primarySecret
                .get()
                .flatMap(own -> open(own, SEAL, known.getForPrimaries().toByteArray()))
                .map(newest -> withPrevious(newest, known)));
  }

  /// Its newest part, which opens the others, too.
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

  /// @param context without which it does not open
  ByteString seal(byte[] secret, ByteString context, byte[] key) {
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
      throw new IllegalStateException("every Java has AES-GCM", e);
    }
  }

  /// What was sealed; empty when it was by another secret, or is damaged.
  static Optional<byte[]> open(byte[] secrets, byte[] context, byte[] sealed) {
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
