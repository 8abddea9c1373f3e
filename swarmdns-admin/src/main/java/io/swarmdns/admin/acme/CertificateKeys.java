package io.swarmdns.admin.acme;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.dnssec.ZoneKeyGenerator;
import io.swarmdns.authority.dnssec.keys.ZoneKeySealer;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.ManagedCertificate;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/// Generates and decrypts the keys of the certificate and of the ACME account. Only primary nodes
/// can do so.
public record CertificateKeys(ZoneKeyGenerator keys, Optional<Setting> seal) {
  private static final ByteString BINDING_CONTEXT =
      ByteString.copyFromUtf8("swarmdns acme binding 1");

  public static CertificateKeys of(ZoneKeyGenerator keys) {
    return new CertificateKeys(
        keys, keys.cluster().get().get(SettingKey.Kind.KEY_SEAL, Settings.SINGLETON));
  }

  public boolean areReadable() {
    return keys.sealer().secret(seal).isPresent();
  }

  /// Returns whether a sealing secret decrypts all keys of a certificate.
  public static boolean canDecrypt(ManagedCertificate certificate, byte[] secret) {
    return canDecrypt(secret, BINDING_CONTEXT, certificate.getSealedEabKey())
        && Stream.of(
                certificate.getAccountKey(),
                certificate.getOrderKey(),
                certificate.getIssued().getKey())
            .allMatch(key -> canDecrypt(secret, key.getPublicKey(), key.getSealedPrivateKey()));
  }

  private static boolean canDecrypt(byte[] secret, ByteString context, ByteString sealed) {
    return sealed.isEmpty()
        || ZoneKeySealer.open(secret, context.toByteArray(), sealed.toByteArray()).isPresent();
  }

  ManagedCertificate.Key generate() throws GeneralSecurityException {
    var generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"), keys.random());
    var pair = generator.generateKeyPair();
    var publicKey = ByteString.copyFrom(pair.getPublic().getEncoded());
    return ManagedCertificate.Key.newBuilder()
        .setPublicKey(publicKey)
        .setSealedPrivateKey(
            keys.sealer().seal(keys.secret(seal), publicKey, pair.getPrivate().getEncoded()))
        .build();
  }

  public KeyPair open(ManagedCertificate.Key key) throws GeneralSecurityException {
    var factory = KeyFactory.getInstance("EC");
    return new KeyPair(
        factory.generatePublic(new X509EncodedKeySpec(key.getPublicKey().toByteArray())),
        factory.generatePrivate(
            new PKCS8EncodedKeySpec(decrypt(key.getPublicKey(), key.getSealedPrivateKey()))));
  }

  ByteString sealBinding(byte[] key) {
    return keys.sealer().seal(keys.secret(seal), BINDING_CONTEXT, key);
  }

  SecretKey openBinding(ByteString sealed) throws GeneralSecurityException {
    return new SecretKeySpec(decrypt(BINDING_CONTEXT, sealed), "HMAC");
  }

  private byte[] decrypt(ByteString context, ByteString sealed) throws GeneralSecurityException {
    return keys.sealer()
        .secret(seal)
        .flatMap(secret -> ZoneKeySealer.open(secret, context.toByteArray(), sealed.toByteArray()))
        .orElseThrow(
            () -> new GeneralSecurityException("this node cannot decrypt the certificate's keys"));
  }
}
