package io.swarmdns.peer.identity;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// An issuing certificate with its private key, and the node's other issuing keys. No method
/// discards a key, because secrets that are derived from it may still protect data.
///
/// @param signer the cluster's first issuing key, from which the key that signs backups is derived
/// @param inactive the keys that issue no certificates, newest first: former keys, and pending keys
///   whose replacement has not been committed
public record IssuerKey(
    X509Certificate certificate, PrivateKey key, PrivateKey signer, List<PrivateKey> inactive) {
  /// Keeps the key file and the enrolment response within their size limits. Each replacement
  /// encrypts the data again, so only the newest keys are needed.
  static final int INACTIVE_MAX = 200;

  private static final String HMAC = "HmacSHA256";

  public IssuerKey {
    var others = new LinkedHashSet<>(inactive);
    others.remove(key);
    others.remove(signer);
    inactive = others.stream().limit(INACTIVE_MAX).toList();
  }

  /// Creates the keys of a CA that knows no other issuing key.
  public IssuerKey(X509Certificate certificate, PrivateKey key) {
    this(certificate, key, key, List.of());
  }

  /// Parses a DER-encoded certificate and keys in PKCS #8.
  ///
  /// @param signer empty if it is the same as `key`
  public static IssuerKey of(
      ByteString certificate, ByteString key, ByteString signer, List<ByteString> inactive)
      throws GeneralSecurityException {
    var others = new ArrayList<PrivateKey>();
    for (var encoded : inactive) {
      others.add(parse(encoded));
    }
    return new IssuerKey(
        Certificates.read(certificate), parse(key), parse(signer.isEmpty() ? key : signer), others);
  }

  private static PrivateKey parse(ByteString encoded) throws GeneralSecurityException {
    if (Pem.key(encoded.toByteArray()) instanceof ECPrivateKey key) {
      return key;
    }
    throw new GeneralSecurityException("an issuing key must be an ECDSA key");
  }

  public List<ByteString> encodedInactive() {
    return inactive.stream().map(each -> ByteString.copyFrom(each.getEncoded())).toList();
  }

  /// Returns all keys, from the active one to the signer. These two can be the same key.
  public List<PrivateKey> all() {
    var all = new ArrayList<>(List.of(key));
    all.addAll(inactive);
    all.add(signer);
    return List.copyOf(all);
  }

  /// Adds keys without activating them.
  public IssuerKey keeping(List<PrivateKey> keys) {
    var added = new ArrayList<>(keys);
    added.removeAll(inactive);
    added.addAll(inactive);
    return new IssuerKey(certificate, key, signer, added);
  }

  /// Returns whether a certificate is for the active key. The root may have certified that key more
  /// than once.
  public boolean isActive(X509Certificate issuer) {
    return issuer.getPublicKey().equals(certificate.getPublicKey());
  }

  /// Activates the key of a certificate. The result is empty if that key is unknown.
  public Optional<IssuerKey> activate(X509Certificate issuer) {
    return all().stream()
        .filter(each -> KeyPairCheck.matches(issuer.getPublicKey(), each))
        .findFirst()
        .map(found -> new IssuerKey(issuer, found, signer, all()));
  }

  public IssuerKey withSigner(PrivateKey other) {
    return new IssuerKey(certificate, key, other, all());
  }

  /// Derives a 32-byte secret from each of [#all] keys, and concatenates the secrets. Only the
  /// first secret encrypts, so the holder of a former key cannot read new data.
  ///
  /// @param purpose a label; different labels yield independent secrets
  public byte[] secret(String purpose) {
    var secrets = new ByteArrayOutputStream();
    all().forEach(each -> secrets.writeBytes(secret(each, purpose)));
    return secrets.toByteArray();
  }

  private static byte[] secret(PrivateKey from, String purpose) {
    try {
      var mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(((ECPrivateKey) from).getS().toByteArray(), HMAC));
      return mac.doFinal(("swarmdns secret 1 " + purpose).getBytes(StandardCharsets.US_ASCII));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support " + HMAC, e);
    }
  }

  @Override
  public String toString() {
    return "Issuing[key hidden]";
  }
}
