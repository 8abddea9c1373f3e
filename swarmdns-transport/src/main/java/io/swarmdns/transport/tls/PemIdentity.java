package io.swarmdns.transport.tls;

import io.swarmdns.system.text.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/// Reads a certificate chain and its private key from PEM files.
final class PemIdentity {
  private PemIdentity() {}

  /// Reads the certificate chain and the private key.
  ///
  /// @throws IOException if a file is missing or malformed, or the key does not match the
  ///   certificate (which happens briefly while both files are being replaced)
  static ServerKey read(Path chainFile, Path keyFile) throws IOException {
    try {
      List<X509Certificate> chain = certificates(chainFile);
      PrivateKey key = privateKey(keyFile);
      if (!keyMatches(key, chain.getFirst())) {
        throw new IOException(
            "the private key in "
                + keyFile
                + " does not match the first certificate in "
                + chainFile);
      }
      return new ServerKey(key, chain);
    } catch (NoSuchFileException e) {
      throw new IOException(
          "the TLS certificate or key file " + e.getFile() + " does not exist", e);
    }
  }

  private static List<X509Certificate> certificates(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    String text = TextFiles.decode(bytes);
    boolean isPem = text.contains("-----BEGIN "); // DER is also accepted.
    try (var in = new ByteArrayInputStream(isPem ? text.getBytes(StandardCharsets.UTF_8) : bytes)) {
      var certificates = CertificateFactory.getInstance("X.509").generateCertificates(in);
      if (certificates.isEmpty()) {
        throw new IOException(file + " contains no certificate");
      }
      return certificates.stream().map(X509Certificate.class::cast).toList();
    } catch (GeneralSecurityException e) {
      throw new IOException("invalid certificate in " + file + ": " + e.getMessage(), e);
    }
  }

  static PrivateKey privateKey(Path file) throws IOException {
    String text = TextFiles.read(file);
    try (PEMParser parser = new PEMParser(new StringReader(text))) {
      JcaPEMKeyConverter converter = new JcaPEMKeyConverter();
      for (Object block = parser.readObject(); block != null; block = parser.readObject()) {
        switch (block) {
          case PrivateKeyInfo pkcs8 -> {
            return converter.getPrivateKey(pkcs8);
          }
          case PEMKeyPair traditional -> {
            return converter.getPrivateKey(traditional.getPrivateKeyInfo());
          }
          default -> {} // skip other blocks, such as certificates and curve parameters
        }
      }
    } catch (IOException e) {
      throw new IOException(file + ": " + e.getMessage(), e);
    }
    throw new IOException(file + " contains no unencrypted private key in PEM format");
  }

  private static boolean keyMatches(PrivateKey key, X509Certificate certificate)
      throws IOException {
    String algorithm =
        switch (key.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC", "ECDSA" -> "SHA256withECDSA";
          default -> key.getAlgorithm();
        };
    try {
      byte[] probe = {1};
      Signature signer = Signature.getInstance(algorithm);
      signer.initSign(key);
      signer.update(probe);
      byte[] signature = signer.sign();
      Signature verifier = Signature.getInstance(algorithm);
      verifier.initVerify(certificate);
      verifier.update(probe);
      return verifier.verify(signature);
    } catch (InvalidKeyException | SignatureException e) {
      return false; // the key and the certificate use different algorithms
    } catch (GeneralSecurityException e) {
      throw new IOException("TLS keys of type " + key.getAlgorithm() + " are not supported", e);
    }
  }
}
