package io.swarmdns.peer.identity;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/// Writes an administrator's identity in the format that swarmctl reads: one PEM file with the
/// private key, the administrator's certificate, the issuing certificate and the root certificate.
public final class AdminIdentityPem {
  private AdminIdentityPem() {}

  /// Creates the file with owner-only permissions. Fails if the file already exists.
  ///
  /// @param chain the administrator's certificate, the issuing certificate and the root certificate
  public static void write(Path file, PrivateKey key, List<X509Certificate> chain)
      throws IOException, GeneralSecurityException {
    PrivateFiles.create(file, Pem.key(key) + Pem.certificates(chain));
  }
}
