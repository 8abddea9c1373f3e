package io.swarmdns.system.pki;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.spec.ECGenParameterSpec;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/// Creates key pairs and certificate signing requests (PKCS #10, RFC 2986).
///
/// A request carries only a public key and the proof that the sender has the private key. The
/// cluster's CA ignores the subject and chooses the certificate's names itself.
public final class Pkcs10Request {
  private Pkcs10Request() {}

  /// Generates a P-256 key pair, the kind that nodes and administrators use.
  public static KeyPair newKeys() {
    try {
      var generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the Java runtime does not support the P-256 curve", e);
    }
  }

  /// Returns the DER encoding of a request for an EC or Ed25519 key.
  public static byte[] of(KeyPair keys) {
    var request =
        new JcaPKCS10CertificationRequestBuilder(
            new X500Principal("CN=swarmdns"), keys.getPublic());
    var signer = new JcaContentSignerBuilder(signatureAlgorithm(keys.getPublic()));
    try {
      return request.build(signer.build(keys.getPrivate())).getEncoded();
    } catch (OperatorCreationException | IOException e) {
      throw new IllegalArgumentException("cannot sign the certificate request with this key", e);
    }
  }

  /// Returns the JCA name of the signature algorithm for an EC or Ed25519 key.
  public static String signatureAlgorithm(PublicKey key) {
    return key instanceof EdECPublicKey ? "Ed25519" : "SHA256withECDSA";
  }
}
