package io.swarmdns.backup.vault;

import java.util.List;
import java.util.stream.Stream;

/// What a store can do of what not all can that speak S3.
///
/// @param conditions whether it can be told not to replace an object (`If-None-Match`)
/// @param sha256 whether it checks objects by their SHA-256; all know MD5
record S3Features(boolean conditions, boolean sha256) {
  static final S3Features ALL = new S3Features(true, true);

  /// What to try when a store has refused a request that made use of these. The same comes first:
  /// the reason may have been another, and a passing one.
  List<S3Features> alternatives() {
    return Stream.of(
            this,
            new S3Features(false, sha256),
            new S3Features(conditions, false),
            new S3Features(false, false))
        .distinct()
        .toList();
  }

  /// For the log.
  @Override
  public String toString() {
    return (conditions ? "it can" : "it cannot")
        + " be told not to replace objects, and "
        + (sha256 ? "checks them by SHA-256" : "checks them by MD5 alone");
  }
}
