package io.swarmdns.peer.identity;

import com.google.protobuf.ByteString;
import io.swarmdns.system.pki.PemBlocks;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;

/// Converts the certificates and PKCS #8 keys of an identity to and from [PemBlocks].
final class Pem {
  private static final String CERTIFICATE = "CERTIFICATE";
  private static final String PRIVATE_KEY = "PRIVATE KEY";

  private static final List<String> KEY_ALGORITHMS = List.of("EC", "Ed25519");

  private Pem() {}

  static String certificates(List<X509Certificate> chain) throws CertificateException {
    StringBuilder text = new StringBuilder();
    for (X509Certificate certificate : chain) {
      text.append(PemBlocks.write(CERTIFICATE, certificate.getEncoded()));
    }
    return text.toString();
  }

  static String key(PrivateKey key) {
    return PemBlocks.write(PRIVATE_KEY, key.getEncoded());
  }

  /// @throws GeneralSecurityException if the text has no certificates, more than `limit`
  ///   certificates, or a malformed certificate
  static List<X509Certificate> readCertificates(String text, int limit)
      throws GeneralSecurityException {
    List<X509Certificate> certificates = new ArrayList<>();
    for (byte[] der : blocks(CERTIFICATE, text, limit)) {
      certificates.add(Certificates.read(ByteString.copyFrom(der)));
    }
    return List.copyOf(certificates);
  }

  static PrivateKey readKey(String text) throws GeneralSecurityException {
    return readKeys(text, 1).getFirst();
  }

  /// @throws GeneralSecurityException if the text has no keys, more than `limit` keys, or a
  ///   malformed key
  static List<PrivateKey> readKeys(String text, int limit) throws GeneralSecurityException {
    List<PrivateKey> keys = new ArrayList<>();
    for (byte[] pkcs8 : blocks(PRIVATE_KEY, text, limit)) {
      keys.add(key(pkcs8));
    }
    return keys;
  }

  /// Returns the offset of the first private key block in the text, or -1 if there is none.
  static int indexOfKeys(String text) {
    return text.indexOf("-----BEGIN " + PRIVATE_KEY);
  }

  static PrivateKey key(byte[] pkcs8) throws GeneralSecurityException {
    for (String algorithm : KEY_ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      } catch (GeneralSecurityException e) {
        // Try the next algorithm. The PKCS #8 data names its algorithm, but the JDK requires the
        // algorithm to be chosen before parsing.
      }
    }
    throw new GeneralSecurityException("not an EC or Ed25519 private key in PKCS #8 format");
  }

  private static List<byte[]> blocks(String label, String text, int limit)
      throws GeneralSecurityException {
    List<PemBlocks.Block> blocks;
    try {
      blocks = PemBlocks.read(text);
    } catch (IllegalArgumentException e) {
      throw new GeneralSecurityException("invalid base64 in a PEM block", e);
    }
    for (var block : blocks) {
      if (!block.label().equals(label)) {
        throw new GeneralSecurityException(
            "expected a PEM block of type '" + label + "', but found '" + block.label() + "'");
      }
    }
    if (blocks.isEmpty() || blocks.size() > limit) {
      throw new GeneralSecurityException(
          "expected 1 to "
              + limit
              + " PEM blocks of type '"
              + label
              + "', but found "
              + blocks.size());
    }
    return blocks.stream().map(PemBlocks.Block::bytes).toList();
  }
}
