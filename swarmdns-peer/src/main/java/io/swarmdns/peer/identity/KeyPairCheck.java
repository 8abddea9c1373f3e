package io.swarmdns.peer.identity;

import io.swarmdns.system.pki.Pkcs10Request;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;

/// Checks that a private key matches a public key, by signing a test message and verifying the
/// signature.
final class KeyPairCheck {
  private static final byte[] PROBE = "swarmdns key match".getBytes(StandardCharsets.US_ASCII);

  private KeyPairCheck() {}

  /// @throws GeneralSecurityException if the keys do not match
  static void check(PublicKey publicKey, PrivateKey privateKey) throws GeneralSecurityException {
    Signature signer = Signature.getInstance(Pkcs10Request.signatureAlgorithm(publicKey));
    signer.initSign(privateKey);
    signer.update(PROBE);
    byte[] signature = signer.sign();
    signer.initVerify(publicKey);
    signer.update(PROBE);
    if (!signer.verify(signature)) {
      throw new GeneralSecurityException("the private key does not match the certificate");
    }
  }

  static boolean matches(PublicKey publicKey, PrivateKey privateKey) {
    try {
      check(publicKey, privateKey);
      return true;
    } catch (GeneralSecurityException _) {
      return false;
    }
  }
}
