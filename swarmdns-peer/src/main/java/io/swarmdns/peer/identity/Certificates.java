package io.swarmdns.peer.identity;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.Issuer;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Converts X.509 certificates to and from the DER encoding used in protobuf messages.
public final class Certificates {
  /// The maximum size of an encoded certificate. The cluster's certificates have about 500 bytes.
  static final int BYTES_MAX = 8192;

  private Certificates() {}

  public static ByteString encoded(X509Certificate certificate) {
    try {
      return ByteString.copyFrom(certificate.getEncoded());
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException("cannot encode a parsed certificate as DER", e);
    }
  }

  public static List<ByteString> encoded(List<X509Certificate> chain) {
    return chain.stream().map(Certificates::encoded).toList();
  }

  public static X509Certificate read(ByteString der) throws CertificateException {
    if (der.size() > BYTES_MAX) {
      throw new CertificateException("the certificate is too large: " + der.size() + " bytes");
    }
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(der.toByteArray()));
  }

  /// Parses a certificate chain, and ignores any certificates beyond the maximum chain length.
  public static List<X509Certificate> read(List<ByteString> chain) throws CertificateException {
    var certificates = new ArrayList<X509Certificate>();
    for (var der : chain.subList(0, Math.min(chain.size(), ClusterCertChain.LENGTH_MAX))) {
      certificates.add(read(der));
    }
    return certificates;
  }

  public static boolean isValidAt(X509Certificate certificate, Instant time) {
    return !time.isBefore(certificate.getNotBefore().toInstant())
        && time.isBefore(certificate.getNotAfter().toInstant());
  }

  /// Returns the time at which a certificate of the cluster was created.
  public static Instant created(X509Certificate certificate) {
    return certificate.getNotBefore().toInstant().plus(ClusterCa.BACKDATED);
  }

  /// Returns the issuing certificate in the cluster's settings.
  public static X509Certificate of(Issuer issuer) {
    try {
      return read(issuer.getCertificate());
    } catch (CertificateException e) {
      throw new IllegalStateException(
          "cannot parse the stored issuing certificate, although it was validated earlier", e);
    }
  }
}
