package io.swarmdns.peer.identity;

import com.google.protobuf.ByteString;
import java.security.PublicKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;

/// The fields of a cluster certificate that are needed to check whether the certificate is revoked.
///
/// @param subject the certificate's subject
/// @param issuer the distinguished name of the issuing certificate. Each issuing key has a unique
///   name and cannot issue valid certificates under another name
/// @param key the SHA-256 hash of the public key (SubjectPublicKeyInfo)
public record CertifiedKey(CertifiedSubject subject, String issuer, ByteString key) {
  /// @throws CertificateParsingException if the certificate is not a SwarmDNS cluster certificate
  public static CertifiedKey of(X509Certificate certificate) throws CertificateParsingException {
    return new CertifiedKey(
        CertifiedSubject.of(certificate),
        certificate.getIssuerX500Principal().getName(),
        hash(certificate.getPublicKey()));
  }

  /// Returns the SHA-256 hash that identifies a public key in the cluster's settings.
  public static ByteString hash(PublicKey key) {
    return ByteString.copyFrom(ClusterId.sha256(key.getEncoded()));
  }
}
