package io.swarmdns.gossip.identity;

import com.google.protobuf.ByteString;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

/// Certificates as they stand in messages: X.509, in DER.
public final class Certificates {
  /// A certificate of the swarm has about 500 bytes.
  static final int BYTES_MAX = 8192;

  private Certificates() {}

  public static ByteString encoded(X509Certificate certificate) {
    try {
      return ByteString.copyFrom(certificate.getEncoded());
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException("a certificate that was read cannot be written", e);
    }
  }

  public static List<ByteString> encoded(List<X509Certificate> chain) {
    return chain.stream().map(Certificates::encoded).toList();
  }

  public static X509Certificate read(ByteString der) throws CertificateException {
    if (der.size() > BYTES_MAX) {
      throw new CertificateException("a certificate of " + der.size() + " bytes is too large");
    }
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(der.toByteArray()));
  }

  /// Reads no more of a chain than one can have.
  public static List<X509Certificate> read(List<ByteString> chain) throws CertificateException {
    var certificates = new ArrayList<X509Certificate>();
    for (var der : chain.subList(0, Math.min(chain.size(), ClusterCertChain.LENGTH_MAX))) {
      certificates.add(read(der));
    }
    return certificates;
  }
}
