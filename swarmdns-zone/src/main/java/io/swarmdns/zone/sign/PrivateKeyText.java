package io.swarmdns.zone.sign;

import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.text.TextFiles;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.KeySpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Parses DNSSEC private keys in BIND's `K*.private` format, which PowerDNS also exports, and in
/// the PEM format of Knot DNS.
public final class PrivateKeyText {
  private static final String PEM_BEGIN = "-----BEGIN PRIVATE KEY-----";
  private static final String PEM_END = "-----END PRIVATE KEY-----";
  private static final Pattern ALGORITHM = Pattern.compile("(?im)^\\h*Algorithm:\\h*(\\d{1,3})");

  private final String name;
  private final Map<String, String> fields = new HashMap<>();

  private PrivateKeyText(String name) {
    this.name = name;
  }

  /// Returns the key in PKCS #8 format.
  ///
  /// @param name the file's name in messages
  /// @throws IllegalArgumentException if the text is not a key of a supported algorithm
  public static byte[] read(String name, String text) {
    int begin = text.indexOf(PEM_BEGIN);
    int end = text.indexOf(PEM_END);
    if (begin >= 0 && end > begin) {
      return decoded(name, text.substring(begin + PEM_BEGIN.length(), end));
    }
    var key = new PrivateKeyText(name);
    // Text that was copied from a terminal or a web page can have tabs and no-break spaces.
    text.replaceAll("\\h", " ").lines().forEach(key::line);
    return key.privateKey().getEncoded();
  }

  /// Returns the algorithm that a key file names, or empty if it names none that is supported.
  public static Optional<SigningAlgorithm> algorithm(String text) {
    var algorithm = ALGORITHM.matcher(text);
    return algorithm.find()
        ? SigningAlgorithm.of(Integer.parseInt(algorithm.group(1)))
        : Optional.empty();
  }

  /// Returns whether the text is a key file of an algorithm that cannot be used for signing.
  public static boolean hasUnsupportedAlgorithm(String text) {
    return ALGORITHM.matcher(text).find() && algorithm(text).isEmpty();
  }

  private void line(String line) {
    int colon = line.indexOf(':');
    if (colon > 0) {
      fields.put(
          line.substring(0, colon).strip().toLowerCase(Locale.ROOT),
          line.substring(colon + 1).strip());
    }
  }

  private static byte[] decoded(String name, String text) {
    // The MIME decoder would skip invalid bytes, and return another key.
    if (TextFiles.hasInvalidBytes(text)) {
      throw new IllegalArgumentException(name + ": the private key " + TextFiles.INVALID_BYTES);
    }
    try {
      return Base64.getMimeDecoder().decode(text.strip());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          name + ": the private key is not valid base64: " + e.getMessage());
    }
  }

  private byte[] bytes(String field) {
    var text = fields.get(field);
    if (text == null) {
      throw new IllegalArgumentException(
          name
              + " contains no private key in a supported format; use a BIND K*.private file,"
              + " the output of pdnsutil export-zone-key, or a Knot DNS PEM file");
    }
    return decoded(name, text);
  }

  private BigInteger number(String field) {
    return new BigInteger(1, bytes(field));
  }

  private PrivateKey privateKey() {
    var algorithm = fields.getOrDefault("algorithm", "").split(" ", 2)[0];
    try {
      return switch (algorithm) {
        case "8", "10" -> key("RSA", rsa());
        case "13" -> key("EC", new ECPrivateKeySpec(number("privatekey"), curve("secp256r1")));
        case "14" -> key("EC", new ECPrivateKeySpec(number("privatekey"), curve("secp384r1")));
        case "15" -> key("Ed25519", edwards("Ed25519"));
        case "16" -> key("Ed448", edwards("Ed448"));
        case "" -> throw new IllegalArgumentException(name + " is not a private key file");
        default ->
            throw new IllegalArgumentException(
                name
                    + ": DNSSEC algorithm "
                    + algorithm
                    + " is not supported; first roll the zone over to algorithm 13 on the old server");
      };
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(
          name + ": the private key is invalid: " + ExceptionText.of(e));
    }
  }

  private static PrivateKey key(String algorithm, KeySpec spec) throws GeneralSecurityException {
    return KeyFactory.getInstance(algorithm).generatePrivate(spec);
  }

  private KeySpec rsa() {
    return new RSAPrivateCrtKeySpec(
        number("modulus"),
        number("publicexponent"),
        number("privateexponent"),
        number("prime1"),
        number("prime2"),
        number("exponent1"),
        number("exponent2"),
        number("coefficient"));
  }

  private static ECParameterSpec curve(String curve) throws GeneralSecurityException {
    var parameters = AlgorithmParameters.getInstance("EC");
    parameters.init(new ECGenParameterSpec(curve));
    return parameters.getParameterSpec(ECParameterSpec.class);
  }

  private KeySpec edwards(String curve) {
    return new EdECPrivateKeySpec(new NamedParameterSpec(curve), bytes("privatekey"));
  }
}
