package io.swarmdns.zone.canonical;

import java.util.Optional;
import java.util.stream.Stream;

/// The hash algorithms for ZONEMD records (RFC 8976 §2.2.3).
public enum ZonemdAlgorithm {
  SHA_384(1, 48),
  SHA_512(2, 64);

  private final int number;
  private final int digestBytes;

  ZonemdAlgorithm(int number, int digestBytes) {
    this.number = number;
    this.digestBytes = digestBytes;
  }

  static Optional<ZonemdAlgorithm> of(int number) {
    return Stream.of(values()).filter(each -> each.number == number).findFirst();
  }

  /// Returns the value of the Hash Algorithm field in a ZONEMD record.
  public int number() {
    return number;
  }

  int digestBytes() {
    return digestBytes;
  }
}
