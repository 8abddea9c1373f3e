package io.swarmdns.authority.dnssec;

import io.swarmdns.system.LibCrypto;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.sign.ZoneKey;
import java.security.PrivateKey;
import java.util.Optional;

/// Signs with OpenSSL's library.
///
/// @param coordinateBytes of each number of a signature by ECDSA, which records have without DER
///   (RFC 6605 §4); 0 for other algorithms
record OpenSslSigner(LibCrypto.Key key, int coordinateBytes) implements ZoneKey.PrivateHalf {
  /// Empty where the system has no such library, or it does not take the key.
  static Optional<ZoneKey.PrivateHalf> of(SigningAlgorithm algorithm, PrivateKey key) {
    var hash =
        switch (algorithm) {
          case RSASHA256, ECDSAP256SHA256 -> "SHA256";
          case RSASHA512 -> "SHA512";
          case ECDSAP384SHA384 -> "SHA384";
          case ED25519, ED448 -> "";
        };
    int coordinateBytes =
        switch (algorithm) {
          case ECDSAP256SHA256 -> 32;
          case ECDSAP384SHA384 -> 48;
          default -> 0;
        };
    return LibCrypto.find()
        .flatMap(library -> library.key(key.getEncoded(), hash))
        .map(taken -> new OpenSslSigner(taken, coordinateBytes));
  }

  @Override
  public byte[] sign(byte[] message) {
    byte[] signature = key.sign(message);
    return coordinateBytes == 0 ? signature : derToRaw(signature);
  }

  /// SEQUENCE { INTEGER r, INTEGER s }, of fewer than 128 bytes.
  private byte[] derToRaw(byte[] der) {
    byte[] both = new byte[2 * coordinateBytes];
    int at = 2;
    for (int end = coordinateBytes; end <= both.length; end += coordinateBytes) {
      int length = der[at + 1];
      int count = Math.min(length, coordinateBytes); // the first byte may be a zero for the sign
      System.arraycopy(der, at + 2 + length - count, both, end - count, count);
      at += 2 + length;
    }
    return both;
  }
}
