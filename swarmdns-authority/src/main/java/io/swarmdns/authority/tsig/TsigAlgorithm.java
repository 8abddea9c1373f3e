package io.swarmdns.authority.tsig;

import io.swarmdns.zone.name.DomainName;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// How messages are signed: what RFC 8945 §6 asks for, without MD5.
public enum TsigAlgorithm {
  HMAC_SHA1("HmacSHA1", 20),
  HMAC_SHA224("HmacSHA224", 28),
  HMAC_SHA256("HmacSHA256", 32),
  HMAC_SHA384("HmacSHA384", 48),
  HMAC_SHA512("HmacSHA512", 64);

  private final String javaName;
  private final int macBytes;

  TsigAlgorithm(String javaName, int macBytes) {
    this.javaName = javaName;
    this.macBytes = macBytes;
  }

  /// From `hmac-sha256`, in any case, with or without a final dot.
  public static Optional<TsigAlgorithm> named(String name) {
    String plain = name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    return Arrays.stream(values()).filter(each -> each.toString().equals(plain)).findFirst();
  }

  /// As Java's cryptography calls it.
  String javaName() {
    return javaName;
  }

  /// Length of a whole signature, and of a good secret.
  public int macBytes() {
    return macBytes;
  }

  DomainName wireName() {
    return DomainName.parse(toString());
  }

  /// As messages and configurations have it: `hmac-sha256`.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
