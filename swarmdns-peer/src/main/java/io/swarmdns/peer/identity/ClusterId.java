package io.swarmdns.peer.identity;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.HexFormat;

/// Derives a cluster's ID and fingerprint from its root certificate.
public final class ClusterId {
  private static final int ID_BYTES = 16;

  private ClusterId() {}

  /// Returns the cluster ID: the first 16 bytes of the SHA-256 hash of the root's public key
  /// (SubjectPublicKeyInfo), as 32 hexadecimal digits. The ID does not change if the root
  /// certificate is reissued with the same key.
  public static String of(X509Certificate root) {
    byte[] digest = sha256(root.getPublicKey().getEncoded());
    return HexFormat.of().formatHex(Arrays.copyOf(digest, ID_BYTES));
  }

  /// Returns the 32-byte SHA-256 fingerprint of the root certificate. Join tokens pin this value.
  public static byte[] fingerprint(X509Certificate root) {
    return sha256(Certificates.encoded(root).toByteArray());
  }

  public static byte[] sha256(byte[] bytes) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(bytes);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java runtime does not support SHA-256", e);
    }
  }
}
