package io.swarmdns.gossip.identity;

import com.google.protobuf.ByteString;
import java.security.PublicKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;

/// A certificate that leads to the swarm's root, as far as it matters whether it still counts.
///
/// @param subject whom it is about
/// @param issuer the name of the issuing certificate: each has another, and none can issue under
///   another's
/// @param key SHA-256 of the public key (SubjectPublicKeyInfo)
public record CertifiedKey(CertifiedSubject subject, String issuer, ByteString key) {
  /// @throws CertificateParsingException when it is no certificate of a swarm
  public static CertifiedKey of(X509Certificate certificate) throws CertificateParsingException {
    return new CertifiedKey(
        CertifiedSubject.of(certificate),
        certificate.getIssuerX500Principal().getName(),
        hash(certificate.getPublicKey()));
  }

  /// As which the swarm's settings know a key.
  public static ByteString hash(PublicKey key) {
    return ByteString.copyFrom(ClusterId.sha256(key.getEncoded()));
  }
}
