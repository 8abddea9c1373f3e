package io.swarmdns.authority.dnssec.keys;

import io.swarmdns.system.LibCrypto;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.sign.ZoneKey;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.util.Optional;

/// Creates signatures with OpenSSL's libcrypto.
///
/// @param coordinateBytes the length of each of the two integers in an ECDSA signature, which RRSIG
///   records store without DER encoding (RFC 6605 §4); 0 for other algorithms
public record OpenSslSigner(LibCrypto.Key key, int coordinateBytes) implements ZoneKey.PrivateHalf {
  /// Returns a signer for the key; empty if libcrypto is not installed or does not accept the key.
  public static Optional<ZoneKey.PrivateHalf> of(SigningAlgorithm algorithm, PrivateKey key) {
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
        .flatMap(library ->
            key instanceof ECPrivateKey ec && coordinateBytes > 0
                ? library.ecdsaKey("P-" + Byte.SIZE * coordinateBytes, ec.getS(), hash)
                : library.key(key.getEncoded(), hash))
        .map(taken -> new OpenSslSigner(taken, coordinateBytes));
  }

  @Override
  public byte[] sign(byte[] message) {
    byte[] signature = key.sign(message);
    return coordinateBytes == 0 ? signature : derToRaw(signature);
  }

  /// Converts an ECDSA signature from DER to the RRSIG format. The input is `SEQUENCE { INTEGER r,
  /// INTEGER s }` and is shorter than 128 bytes.
  private byte[] derToRaw(byte[] der) {
    byte[] both = new byte[2 * coordinateBytes];
    int at = 2;
    for (int end = coordinateBytes; end <= both.length; end += coordinateBytes) {
      int length = der[at + 1];
      // DER may prepend a zero byte to keep the integer positive.
      int count = Math.min(length, coordinateBytes);
      System.arraycopy(der, at + 2 + length - count, both, end - count, count);
      at += 2 + length;
    }
    return both;
  }
}
