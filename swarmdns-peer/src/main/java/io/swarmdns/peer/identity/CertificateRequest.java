package io.swarmdns.peer.identity;

import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.NamedParameterSpec;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;

/// Validates a [Pkcs10Request] and extracts its public key. Ignores the subject and extensions.
public final class CertificateRequest {
  /// Larger signing requests are rejected without being parsed.
  public static final int SIZE_MAX_BYTES = 4096;

  private static final String P256 = "secp256r1";
  private static final int P256_BITS = 256;
  private static final int P384_BITS = 384;

  private CertificateRequest() {}

  /// Returns the public key of an untrusted certificate signing request.
  ///
  /// @throws IdentityException if the request is malformed, is not signed by its own key, or has an
  ///   unsupported key type
  public static PublicKey read(byte[] request) throws IdentityException {
    if (request.length > SIZE_MAX_BYTES) {
      throw new IdentityException(
          "the certificate signing request has "
              + request.length
              + " bytes, but the limit is "
              + SIZE_MAX_BYTES);
    }
    try {
      var parsed = new JcaPKCS10CertificationRequest(request);
      PublicKey key = parsed.getPublicKey();
      if (!isAccepted(key)) {
        throw new IdentityException(
            "the certificate signing request has an unsupported "
                + key.getAlgorithm()
                + " key: use EC P-256, EC P-384 or Ed25519");
      }
      if (!parsed.isSignatureValid(new JcaContentVerifierProviderBuilder().build(key))) {
        throw new IdentityException("the certificate signing request is not signed by its own key");
      }
      return key;
    } catch (IOException
        | GeneralSecurityException
        | OperatorCreationException
        | PKCSException
        | RuntimeException e) {
      if (e instanceof IdentityException known) {
        throw known;
      }
      // BouncyCastle's parsers throw RuntimeExceptions on some malformed inputs.
      throw new IdentityException("the certificate signing request is malformed", e);
    }
  }

  private static boolean isAccepted(PublicKey key) {
    return switch (key) {
      case ECPublicKey ec -> isNistCurve(ec);
      case EdECPublicKey ed ->
          ed.getParams().getName().equals(NamedParameterSpec.ED25519.getName());
      default -> false;
    };
  }

  private static boolean isNistCurve(ECPublicKey key) {
    try {
      int bits = key.getParams().getOrder().bitLength();
      if (bits != P256_BITS && bits != P384_BITS) {
        return false;
      }
      var known = AlgorithmParameters.getInstance("EC");
      known.init(new ECGenParameterSpec(bits == P256_BITS ? P256 : "secp384r1"));
      var curve = known.getParameterSpec(ECParameterSpec.class);
      // The bit length does not identify the curve: secp256k1 and Brainpool have the same sizes.
      return curve.getCurve().equals(key.getParams().getCurve())
          && curve.getGenerator().equals(key.getParams().getGenerator());
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
