package io.swarmdns.peer.identity;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/// Encodes an administrator's identity in the format that swarmctl reads: one PEM file with the
/// private key, the administrator's certificate, the issuing certificate and the root certificate.
public final class AdminIdentityPem {
  private AdminIdentityPem() {}

  /// @param chain the administrator's certificate, the issuing certificate and the root certificate
  public static String encode(PrivateKey key, List<X509Certificate> chain)
      throws GeneralSecurityException {
    return Pem.key(key) + Pem.certificates(chain);
  }
}
